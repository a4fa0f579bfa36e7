"""Labels each order with a Python function, and writes it to files on S3."""
from pyflink.table import DataTypes, EnvironmentSettings, TableEnvironment  # type: ignore[import-not-found]
from pyflink.table.udf import udf  # type: ignore[import-not-found]


@udf(result_type=DataTypes.STRING())  # type: ignore[untyped-decorator]
def label(customer: str, cents: int) -> str:
    return f"{customer.title()} paid {cents / 100:.2f}"


tables = TableEnvironment.create(EnvironmentSettings.in_streaming_mode())
tables.create_temporary_function("label", label)
tables.execute_sql("""
    CREATE TABLE orders (id STRING, customer STRING, cents INT) WITH (
      'connector' = 'kafka', 'topic' = 'orders', 'properties.bootstrap.servers' = 'broker:29092',
      'scan.startup.mode' = 'earliest-offset', 'format' = 'json')""")
tables.execute_sql("""
    CREATE TABLE labels (id STRING, label STRING) WITH (
      'connector' = 'filesystem', 'path' = 's3://shop/labels', 'format' = 'json',
      'sink.rolling-policy.rollover-interval' = '5 s', 'sink.rolling-policy.check-interval' = '5 s')""")
tables.execute_sql("INSERT INTO labels SELECT id, label(customer, cents) FROM orders")
