-- Counts each customer's orders. The addresses and the checkpoint folder are production's.
SET 'execution.checkpointing.interval' = '10s';
SET 'execution.checkpointing.dir' = 's3://shop/checkpoints';

CREATE TABLE orders (id STRING, customer STRING) WITH (
  'connector' = 'kafka',
  'topic' = 'orders',
  'properties.bootstrap.servers' = 'shop-kafka.example.com:9093',
  'scan.startup.mode' = 'earliest-offset',
  'format' = 'json'
);

CREATE TABLE totals (customer STRING, orders BIGINT, PRIMARY KEY (customer) NOT ENFORCED) WITH (
  'connector' = 'upsert-kafka',
  'topic' = 'totals',
  'properties.bootstrap.servers' = 'shop-kafka.example.com:9093',
  'key.format' = 'json',
  'value.format' = 'json'
);

INSERT INTO totals SELECT customer, COUNT(*) FROM orders GROUP BY customer;
