# Each order has its own error handling, and a malformed one goes to a topic for dead letters.
extends: crash-loop.yaml
name: invoices
workers: {command: [python3, batch_invoices.py, --park]}
