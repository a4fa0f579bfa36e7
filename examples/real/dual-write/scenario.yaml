version: 1
name: dual-write
system: application
services:
  postgres: {command: [sh, ../postgres-http/postgres.sh], port: 5432, ready: ready to accept connections}
workers: {command: [python3, order_service.py]}
inputs:
  checkout: {file: ../postgres-http/orders.jsonl, records: 900, unique: id, http: "http://localhost:8080/orders"}
outputs:
  orders: {database: "postgresql://shop@localhost:5432/postgres", guarantee: exactly_once}
  placed: {partitions: 2}
