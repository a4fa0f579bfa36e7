<?xml version="1.0" encoding="UTF-8"?>
<!-- The jars of one Flink version, for check.py. Before Flink 1.15, artifact names end in a Scala version. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>wavetank</groupId>
  <artifactId>flink-config</artifactId>
  <version>1</version>

  <properties>
    <flink>2.0.2</flink>
    <scala.suffix></scala.suffix>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-clients${scala.suffix}</artifactId>
      <version>${flink}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-streaming-java${scala.suffix}</artifactId>
      <version>${flink}</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <version>1.7.36</version>
    </dependency>
  </dependencies>
</project>
