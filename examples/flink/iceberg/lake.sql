-- Copies the orders into an Iceberg table, whose catalog is a Hive metastore in production.
SET 'execution.checkpointing.interval' = '10s';
SET 'execution.checkpointing.dir' = 's3://shop/checkpoints';

CREATE TABLE orders (id STRING, customer STRING) WITH (
  'connector' = 'kafka',
  'topic' = 'orders',
  'properties.bootstrap.servers' = 'kafka:9092',
  'scan.startup.mode' = 'earliest-offset',
  'format' = 'json'
);

CREATE CATALOG lake WITH (
  'type' = 'iceberg',
  'catalog-type' = 'hive',
  'uri' = 'thrift://metastore:9083',
  'warehouse' = 's3a://lake'
);
CREATE DATABASE IF NOT EXISTS lake.shop;
CREATE TABLE IF NOT EXISTS lake.shop.orders (id STRING, customer STRING);

INSERT INTO lake.shop.orders SELECT * FROM orders;
