# Renames the group, and copies its offsets while no instance runs. In a rolling deploy, both groups would read every
# order, and a rollback would need the offsets copied back.
extends: previous.yaml
name: invoices
workers: {command: [python3, invoices.py, invoicing, --currency]}
deploy:
  migration: {command: [python3, copy_offsets.py, orders, billing, invoicing]}
  skip: [rolling, rollback]
