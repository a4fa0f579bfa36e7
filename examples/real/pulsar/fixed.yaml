extends: scenario.yaml
name: pulsar-fixed
summary: A consumer writes idempotently, and then acknowledges the message.
programs:
  billing: {command: [python3, pulsar_shop.py, consumer, --write-first]}
