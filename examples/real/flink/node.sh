#!/bin/sh
# Starts a process of Flink on a JVM that starts quickly. Usage: node.sh CLASS [ARGUMENT…]
exec java -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData \
  --add-opens=java.base/java.lang=ALL-UNNAMED --add-opens=java.base/java.util=ALL-UNNAMED \
  -Djava.io.tmpdir="$WAVETANK_DATA" -Dlog4j.configurationFile=log4j2.properties \
  -cp 'build/classes:build/dependency/*' "$@"
