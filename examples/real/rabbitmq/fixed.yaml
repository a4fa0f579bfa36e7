extends: scenario.yaml
name: rabbitmq-fixed
summary: An API publishes to a quorum queue, and waits for each confirm.
programs:
  api: {command: [python3, rabbit_shop.py, api, --confirm]}
