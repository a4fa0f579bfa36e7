extends: foreach-batch.yaml
name: spark-foreach-batch-fixed
summary: A foreachBatch skips a batch whose id it has stored.
workers: {command: [java, "@jvm.options", -cp, "build/classes:build/dependency/*", Invoices, --by-batch-id]}
