# Installs Kafka, its clients and the examples' dependencies, for `./dev real` and `./dev fidelity`.
# shellcheck disable=SC2154 # ./dev and the other files of tools/ set the shared variables

real_packages=('default-jdk-headless|openjdk-17-jdk-headless|openjdk-21-jdk-headless' maven iproute2 python3-pip)
# The makers' packages on PyPI.
real_python_clients=('confluent-kafka[avro]==2.16.2' psycopg2-binary==2.9.13 pymysql==1.2.4 pymongo==4.20.3 redis==8.2.1)

# Installs what `--real` needs, and exports KAFKA_HOME.
with_kafka() {
  need "${real_packages[@]}" || return
  export KAFKA_HOME=$PWD/build/real/kafka KAFKA_OPTS=${KAFKA_OPTS--XX:TieredStopAtLevel=1 -XX:+UseSerialGC}
  [[ $KAFKA_HOME/installed -nt examples/real/kafka/pom.xml ]] && return
  rm -rf "$KAFKA_HOME"
  step "installing Kafka" mvn --batch-mode -f examples/real/kafka/pom.xml dependency:copy-dependencies \
    -DoutputDirectory="$KAFKA_HOME/libs" && touch "$KAFKA_HOME/installed"
}

# Installs the Python examples' clients for the python3 that runs them.
with_python_clients() {
  local client
  client=$PWD/build/real/python-$(cksum <<<"${real_python_clients[*]}" | cut -d' ' -f1)
  [[ -d $client/confluent_kafka ]] || step "installing the Python clients" \
    python3 -m pip install --target "$client" "${real_python_clients[@]}" || return 1
  export PYTHONPATH=$client${PYTHONPATH:+:$PYTHONPATH}
}

# Also builds the Java examples.
with_real_examples() {
  local example
  with_python_clients || return
  for example in kafka-streams flink stock; do
    step "building the example $example" \
      mvn --batch-mode -f "examples/real/$example/pom.xml" compile dependency:copy-dependencies || return 1
  done
  step "building the example spring-boot" mvn --batch-mode -f examples/real/spring-boot/pom.xml package
}

# Debian has no MongoDB.
with_mongodb() {
  PATH=$PATH:$PWD/build/real/mongodb/bin
  command -v mongod >/dev/null && command -v mongoexport >/dev/null && return
  command -v micromamba >/dev/null || { say "Install mongod and mongoexport, or micromamba to get them." >&2; return 1; }
  step "installing MongoDB" micromamba create -y -p "$PWD/build/real/mongodb" -c conda-forge mongodb=8.3.7 mongo-tools=100.13.0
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
    step "building the example $name" mvn --batch-mode -f "examples/real/$name/pom.xml" compile dependency:copy-dependencies ||
      return 1
  done
}
