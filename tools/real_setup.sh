# Installs Kafka, its clients and the examples' dependencies, for `./dev real` and `./dev fidelity`.
# shellcheck disable=SC2154 # ./dev and the other files of tools/ set the shared variables

maven_version=3.10.3
# The makers' packages on PyPI.
real_python_clients=('confluent-kafka[avro]==2.16.2' psycopg2-binary==2.9.13 pymysql==1.2.4 pymongo==4.21.0 redis==8.2.1)

# Neither Debian nor conda-forge has the Maven that the examples require, but an older one can download it.
with_maven() {
  local archive=$toolchain/apache-maven-$maven_version-bin.tar.gz
  with_java || return
  PATH=${archive%-bin.tar.gz}/bin:$PATH
  is_at_least "${maven_version%.*}" "$(mvn --batch-mode --version 2>/dev/null | awk 'NR == 1 {print $3}')" && return
  need maven && step "installing Maven $maven_version" mvn --batch-mode dependency:copy -DoutputDirectory="$toolchain" \
    -Dartifact="org.apache.maven:apache-maven:$maven_version:tar.gz:bin" && tar -xzf "$archive" -C "$toolchain" && hash -r
}

# Installs what `--real` needs, and exports KAFKA_HOME.
with_kafka() {
  need iproute2 && with_maven || return
  export KAFKA_HOME=$PWD/build/real/kafka KAFKA_OPTS=${KAFKA_OPTS--XX:TieredStopAtLevel=1 -XX:+UseSerialGC}
  [[ $KAFKA_HOME/installed -nt examples/real/kafka/pom.xml ]] && return
  rm -rf "$KAFKA_HOME"
  step "installing Kafka" mvn --batch-mode -f examples/real/kafka/pom.xml dependency:copy-dependencies \
    -DoutputDirectory="$KAFKA_HOME/libs" && touch "$KAFKA_HOME/installed"
}

# Installs the Python examples' clients for the python3 that runs them.
with_python_clients() { with_python_library "${real_python_clients[@]}"; }

# build_with_libraries FOLDER: first removes the copied jars, which may be of other versions.
build_with_libraries() {
  rm -rf "$1/build/dependency" && mvn --batch-mode -f "$1/pom.xml" compile dependency:copy-dependencies
}

# Also builds the Java examples.
with_real_examples() {
  local example
  with_python_clients || return
  for example in kafka-streams flink stock; do
    step "building the example $example" build_with_libraries "examples/real/$example" || return 1
  done
  step "building the example spring-boot" mvn --batch-mode -f examples/real/spring-boot/pom.xml package
}

# Debian has no MongoDB.
with_mongodb() {
  PATH=$PATH:$PWD/build/real/mongodb/bin
  command -v mongod >/dev/null && command -v mongoexport >/dev/null && return
  from_conda_forge "$PWD/build/real/mongodb" mongodb=8.3.7 mongo-tools=100.13.0
}

recipe_libraries=$PWD/build/real/recipe-libraries

with_recipe_examples() {
  local name
  need "${packages[@]}" postgresql mariadb-server-core mariadb-client-core redis-server curl && with_kafka || return
  compile release "wavetank" wavetank || return 1
  for name in nats rabbitmq zookeeper pulsar; do
    step "installing $name" build/release/wavetank test --install-recipe "$name" || return 1
  done
  for name in celery rabbitmq pulsar zookeeper; do
    step "installing the client of the example $name" python3 -m pip install --upgrade --target "$recipe_libraries" \
      -r "examples/real/$name/requirements.txt" || return 1
  done
  for name in storm spark; do
    step "building the example $name" build_with_libraries "examples/real/$name" || return 1
  done
}
