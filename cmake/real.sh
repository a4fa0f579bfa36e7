# `./dev real`: runs scenarios on a real Kafka. ./dev reads this file.

real_packages=('default-jdk-headless|openjdk-17-jdk-headless|openjdk-21-jdk-headless' maven iproute2 python3-pip)
# The makers' packages on PyPI.
real_python_clients=(confluent-kafka==2.16.2 psycopg2-binary==2.9.13)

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

# A short budget ends within the standard set, which is inconclusive.
has_no_failure() { "$@" || (($? == 6)); }

real() {
  case ${1-} in
    '' | --sweeps | --search | --plans) ;;
    --applications) need postgresql || return ;;
    *) usage; return 2 ;;
  esac
  # shellcheck disable=SC2154 # ./dev sets packages
  need "${packages[@]}" && with_kafka && with_duckdb && with_real_examples || return
  compile release "wavetank" wavetank || return 1
  local program=build/release/wavetank example status=0
  if [[ ${1-} == --applications ]]; then
    for example in examples/real/{stock/*,spring-boot/scenario,postgres-http/scenario}.yaml; do
      step "the application of $example" has_no_failure "$program" test "$example" --failures '' --budget 5min || status=1
    done
    return "$status"
  elif (($#)); then
    python3 -B tests/real/measure.py "$program" "${1#--}" "${@:2}"
    return
  fi
  for example in consumer kafka-streams flink; do
    step "the example $example, on real processes" "$program" run "examples/real/$example/scenario.yaml" --real \
      --failures '' --html "build/real/$example.html" || status=1
  done
  step "faults and errors, on a real Kafka" python3 -B tests/real/kafka_test.py "$program" || status=1
  say "Reports: build/real/*.html"
  return "$status"
}
