# The error is caught around the whole batch, whose offsets are then committed.
extends: crash-loop.yaml
workers: {command: [python3, invoices.py, --skip-batch]}
