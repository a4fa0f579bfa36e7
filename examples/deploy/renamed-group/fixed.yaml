# Adds the field, and keeps the group.
extends: previous.yaml
workers: {command: [python3, invoices.py, billing, --currency]}
