version: 1
name: outbox
system: application
services:
  postgres: {command: [sh, ../postgres-http/postgres.sh], port: 5432, ready: ready to accept connections}
  mariadb: {command: [sh, ../stores/mariadb.sh], port: 3306, ready: ready for connections}
setup: {command: [python3, outbox.py, setup]}
programs:
  api: {command: [python3, outbox.py, api]}
  relay: {command: [python3, outbox.py, relay]}
  billing: {command: [python3, outbox.py, billing]}
inputs:
  checkout: {file: ../postgres-http/orders.jsonl, records: 900, unique: id, http: "http://api:8080/orders"}
outputs:
  orders: {database: "postgresql://shop@localhost:5432/postgres", guarantee: exactly_once}
  placed: {partitions: 2, guarantee: none}
  invoices:
    command: [mariadb, --no-defaults, -h, 127.0.0.1, shop, -e, SELECT * FROM invoices]
    format: tsv
    guarantee: exactly_once
