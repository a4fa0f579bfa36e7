<?xml version="1.0" encoding="UTF-8"?>
<!-- A Kafka broker from its Maven packages. After `mvn dependency:copy-dependencies -DoutputDirectory=FOLDER/libs`,
     FOLDER serves as KAFKA_HOME. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>wavetank</groupId>
  <artifactId>kafka</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <!-- The stored measurements were taken on this Kafka, and the logger matches its SLF4J. -->
  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka_2.13</artifactId>
      <version>4.0.2</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <version>1.7.36</version>
    </dependency>
  </dependencies>
</project>
