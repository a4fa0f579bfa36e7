extends: scenario.yaml
name: celery-fixed
summary: A task is acknowledged after it has run.
programs:
  tasks: {command: [python3, celery_shop.py, worker, --acks-late]}
