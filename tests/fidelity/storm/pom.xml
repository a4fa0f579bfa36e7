<?xml version="1.0" encoding="UTF-8"?>
<!-- Storm and the topology that is measured on it. `mvn compile dependency:copy-dependencies` fills build/real-storm. -->
<!-- The versions are those of the stored measurements. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>wavetank</groupId>
  <artifactId>real-storm</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.source>17</maven.compiler.source>
    <maven.compiler.target>17</maven.compiler.target>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <storm>2.8.0</storm>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.storm</groupId>
      <artifactId>storm-server</artifactId>
      <version>${storm}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.storm</groupId>
      <artifactId>storm-client</artifactId>
      <version>${storm}</version>
    </dependency>
  </dependencies>

  <build>
    <directory>${project.basedir}/../../../build/real-storm</directory>
  </build>
</project>
