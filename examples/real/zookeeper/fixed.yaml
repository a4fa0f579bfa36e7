extends: scenario.yaml
name: zookeeper-fixed
summary: A client looks for its node before it retries a sequential create.
workers: {command: [python3, zookeeper_queue.py, --look-first]}
