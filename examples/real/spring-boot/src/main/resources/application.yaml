spring.kafka:
  bootstrap-servers: kafka:9092
  consumer:
    group-id: payments
    auto-offset-reset: earliest
    key-deserializer: org.apache.kafka.common.serialization.LongDeserializer
    value-deserializer: org.springframework.kafka.support.serializer.JacksonJsonDeserializer
    heartbeat-interval: 1s
    properties:
      session.timeout.ms: 6000
      spring.json.value.default.type: payments.Payments$Order
  producer:
    key-serializer: org.apache.kafka.common.serialization.LongSerializer
    value-serializer: org.springframework.kafka.support.serializer.JacksonJsonSerializer
