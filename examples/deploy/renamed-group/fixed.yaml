# Adds the field, and keeps the group.
extends: previous.yaml
name: invoices
workers: {command: [python3, invoices.py, billing, --currency]}
