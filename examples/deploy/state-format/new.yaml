# Stores its state in a new format. It finds nothing in the previous one, and silently counts from 0 again.
extends: previous.yaml
name: numbering
workers: {command: [python3, numbering.py, --formats, customers]}
