# The error is caught around the whole batch, whose offsets are then committed.
extends: crash-loop.yaml
name: invoices
workers: {command: [python3, batch_invoices.py, --skip-batch]}
