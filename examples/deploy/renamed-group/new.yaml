# Adds a field, and renames the consumer group. The new group has no offsets, so every order gets a second invoice.
extends: previous.yaml
name: invoices
workers: {command: [python3, invoices.py, invoicing, --currency]}
