# Reads either format, and writes both, so that a rollback finds its state too. A later version can drop the old one.
extends: previous.yaml
name: numbering
workers: {command: [python3, numbering.py, --formats, customers, counts]}
