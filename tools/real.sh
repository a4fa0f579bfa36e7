# `./dev real`: runs scenarios on real processes.
# shellcheck disable=SC2154 # ./dev and the other files of tools/ set the shared variables

real_deterministic() {
  local name measure=(python3 -B tests/tester/virtual_time.py build/release/wavetank --libraries build/client-libraries "$@")
  if [[ ! " $* " =~ \ (--help|--table)\  ]]; then
    need "${packages[@]}" postgresql && with_kafka && with_duckdb && with_python_clients || return
    compile release "wavetank" wavetank || return 1
    for name in $(client_names); do build_client "$name" || return 1; done
    step "building the consumer with default timeouts" go build -C examples/clients/franz-go -buildvcs=false \
      -o build/default-timeouts ./default-timeouts || return 1
  fi
  "${measure[@]}"
}

with_flink_jobs() {
  need "${packages[@]}" && with_kafka || return
  compile release "wavetank" wavetank || return 1
  step "installing Flink" build/release/wavetank test --install-flink 2 || return 1
  step "building the Flink jobs" mvn --batch-mode -f examples/flink/pom.xml package || return 1
}

real_flink_folders() {
  with_flink_jobs || return
  step "checkpoints in a local folder" python3 -B tests/tester/flink_folders_test.py build/release/wavetank
}

real_flink_sinks() {
  need postgresql && with_flink_jobs || return
  step "JDBC and file sinks, beside their models" python3 -B tests/fidelity/sinks_test.py build/release/wavetank
}

real_flink() {
  [[ " $* " =~ \ (--help|--table)\  ]] || with_flink_jobs || return
  python3 -B tests/tester/flink_jobs.py build/release/wavetank "$@"
}

# enabled_supervisor_tests FILTER: runs those disabled tests, and fails unless at least one passes and none is skipped.
enabled_supervisor_tests() {
  local output
  output=$(build/release/supervisor_test --gtest_also_run_disabled_tests --gtest_filter="$1" 2>&1) || {
    echo "$output"
    return 1
  }
  echo "$output"
  grep -qE '^\[  PASSED  \] [1-9]' <<<"$output" && ! grep -qF '[  SKIPPED ]' <<<"$output"
}

# The arguments select tests.
real_flink_kinds() {
  local venv=build/real/pyflink
  with_flink_jobs && need python3-venv || return
  install_java "$toolchain/java-17" 17 || return 1
  local -x JAVA_17_HOME=$toolchain/java-17/lib/jvm
  step "installing the oldest Flink" env "JAVA_HOME=$JAVA_17_HOME" build/release/wavetank test --install-flink 1.17 || return 1
  # On Debian's Python, because this PyFlink has no build for a later one.
  [[ -x $venv/bin/python ]] || step "creating an environment for PyFlink" /usr/bin/python3 -m venv "$venv" || return 1
  step "installing PyFlink" "$venv/bin/pip" install apache-flink==2.1.1 || return 1
  step "each kind of Flink job" python3 -B tests/tester/flink_kinds_test.py build/release/wavetank "$@"
}

# Each feature once, for real. This covers what the stand-in of `./dev test` replaces: the sandbox, the sockets, the
# clients and Flink's cluster.
real_short() {
  local program=build/release/wavetank
  need "${packages[@]}" redis-server && with_python_clients && with_flink_jobs || return
  step "what a real run needs" "$program" test --check --deterministic || return 1
  step "the recipe of Redis, and its control" python3 -B tests/tester/recipes_test.py "$program" -k redis -k each_recipe || return 1
  step "a kill, on a real Kafka" python3 -B tests/tester/kafka_test.py "$program" \
    KafkaTest.test_a_kill_within_a_transaction_loses_and_duplicates_nothing || return 1
  step "the proxy, beside direct connections" python3 -B tests/tester/invisible_proxy_test.py "$program" || return 1
  step "a bad record that takes its batch with it" python3 -B tests/tester/bad_records_test.py "$program" \
    BadRecords.test_one_bad_record_takes_its_batch_with_it || return 1
  # The rest runs in virtual time, which needs no idle machine.
  # shellcheck disable=SC2034 # `step` reads `several`
  local several=yes status=0 tutorial
  step "the tutorial's command, and the replay of its failure" python3 -B tests/tester/kafka_test.py "$program" \
    KafkaTest.test_the_command_of_the_tutorial_finds_a_failure_that_replays &
  tutorial=$!
  trap 'kill $(jobs -p); exit 130' INT TERM
  step "a deploy that renames the consumer group" python3 -B tests/tester/deploy_test.py "$program" || status=1
  step "a Flink jar, under a kill" python3 -B tests/tester/flink_kinds_test.py "$program" \
    FlinkKinds.test_a_jar_that_forgets_its_counts_fails_under_a_kill || status=1
  wait "$tutorial" || status=1
  trap - INT TERM
  return "$status"
}

# The arguments select tests, as in `-k celery`. The full check runs those of the recipes' clients in any case.
real_recipes() {
  with_recipe_examples || return
  step "the recipes and their examples" env PYTHONPATH="$recipe_libraries" python3 -B tests/tester/recipes_test.py \
    build/release/wavetank "$@" || return
  [[ $# -gt 0 && -z ${WAVETANK_SAMPLE_SEED-} ]] || step "the recipes' clients" env PYTHONPATH="$recipe_libraries" \
    python3 -B tests/tester/recipe_clients_test.py build/release/wavetank
}

# The arguments select cases.
real_deploys() {
  need postgresql && with_python_clients && with_duckdb && with_flink_jobs || return
  python3 -B tests/tester/deploy_examples.py build/release/wavetank build/deploys "$@"
}

real_proxy() {
  need "${packages[@]}" iproute2 util-linux || return
  compile release "wavetank" wavetank || return 1
  python3 -B tests/tester/invisible_proxy_test.py build/release/wavetank "$@"
}

real_bad_records() {
  need "${packages[@]}" && with_kafka && with_python_clients || return
  compile release "wavetank" wavetank || return 1
  python3 -B tests/tester/bad_records_test.py build/release/wavetank "$@"
}

real_power() {
  need "${packages[@]}" postgresql sqlite3 && with_kafka && with_python_clients || return
  compile release "wavetank and the supervisor's tests" wavetank supervisor_test || return 1
  step "databases under power failures" enabled_supervisor_tests '*twenty_power_failures*' || return 1
  step "the file sink" python3 -B tests/tester/power_test.py build/release/wavetank
}

real() {
  case ${1-} in
    '' | --search) ;;
    --short) real_short; return ;;
    --deploys) real_deploys "${@:2}"; return ;;
    --bad-records) real_bad_records "${@:2}"; return ;;
    --proxy) real_proxy "${@:2}"; return ;;
    --power) real_power; return ;;
    --recipes) real_recipes "${@:2}"; return ;;
    --servers) real_servers "${@:2}"; return ;;
    --plans) fidelity --measure; return ;;
    --clients) real_clients "${@:2}"; return ;;
    --applications) need postgresql mariadb-server-core mariadb-client-core redis-server || return ;;
    --deterministic) real_deterministic "${@:2}"; return ;;
    --flink-kinds) real_flink_kinds "${@:2}"; return ;;
    --flink-sinks) real_flink_sinks; return ;;
    --flink-folders) real_flink_folders; return ;;
    --flink) real_flink "${@:2}"; return ;;
    *) usage; return 2 ;;
  esac
  need "${packages[@]}" && with_kafka && with_duckdb && with_real_examples || return
  compile release "wavetank" wavetank || return 1
  local program=build/release/wavetank example status=0
  if [[ ${1-} == --applications ]]; then
    step "building the example spark" build_with_libraries examples/real/spark &&
      step "a Spark query" "$program" test examples/real/spark/scenario.yaml --deterministic --failures '' || status=1
    for example in $(sample_in_full_check 2 examples/real/{stock/*,{spring-boot,postgres-http,outbox}/scenario}.yaml); do
      step "the application of $example" "$program" test "$example" --quick --failures '' || status=1
    done
    step "input by HTTP and by a command" python3 -B tests/tester/requests_test.py "$program" || status=1
    with_mongodb || status=1
    step "stores and the schema registry" python3 -B tests/tester/real_stores_test.py "$program" || status=1
    return "$status"
  elif (($#)); then
    python3 -B tests/tester/measure.py "$program" "${@:2}"
    return
  fi
  step "what a real run needs" "$program" test --check --deterministic || return 1
  for example in consumer kafka-streams flink; do
    step "the example $example, on real processes" "$program" run "examples/real/$example/scenario.yaml" --real \
      --failures '' --html "build/real/$example.html" || status=1
  done
  step "faults and errors, on a real Kafka" python3 -B tests/tester/kafka_test.py "$program" || status=1
  step "the tutorial and the manual's failure" python3 -B tests/docs/examples.py --real build/release || status=1
  say "Reports: build/real/*.html"
  return "$status"
}
