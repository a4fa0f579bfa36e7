# `./dev real`: runs scenarios on a real Kafka. ./dev reads this file.

real_packages=('default-jdk-headless|openjdk-17-jdk-headless|openjdk-21-jdk-headless' maven iproute2 python3-pip)
# The makers' packages on PyPI.
real_python_clients=('confluent-kafka[avro]==2.16.2' psycopg2-binary==2.9.13 pymysql==1.2.4 pymongo==4.20.3 redis==8.2.1)
# For the Go clients, which need a newer Go than Debian has.
go_version=1.26.8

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

# A short budget ends within the standard set, which is inconclusive.
has_no_failure() { "$@" || (($? == 6)); }

# Go's makers publish each release as a module, which any older Go can download and verify. A module has no executable
# files, and the toolchain's own go.mod files are renamed in it.
install_go() {
  local folder=$1 module file
  module=golang.org/toolchain@v0.0.1-go$go_version.linux-$(go env GOARCH)
  rm -rf "$folder" "$folder.part"
  (cd / && go mod download "$module") || return
  cp -r --no-preserve=mode "$(go env GOMODCACHE)/$module" "$folder.part" || return
  while read -r file; do cp "$file" "${file%_go.mod}go.mod"; done < <(find "$folder.part" -name _go.mod)
  chmod -R +x "$folder.part"/{bin,pkg/tool} && mv "$folder.part" "$folder"
}

# Puts a Go on the PATH that is new enough.
with_go() {
  local folder=$PWD/build/go-$go_version
  printf '%s\n' "go${go_version%.*}" "$(go env GOVERSION 2>/dev/null)" | sort --version-sort --check=quiet && return
  if [[ ! -d $folder ]]; then
    need golang-go ca-certificates && step "installing Go $go_version" install_go "$folder" || return
  fi
  PATH=$folder/bin:$PATH
}

# The libraries of Python and Node.js go to build/, where lint and the packages do not take them for our files.
build_client() {
  local source=examples/clients/$1 libraries=build/client-libraries/$1 label="building $1"
  if [[ -f $source/pom.xml ]]; then
    rm -rf "$source/build/dependency" # may hold another version
    step "$label" mvn --batch-mode -f "$source/pom.xml" compile dependency:copy-dependencies
  elif [[ -f $source/go.mod ]]; then
    with_go && step "$label" go build -C "$source" -buildvcs=false -o build/payments
  elif [[ -f $source/package.json ]]; then
    command -v npm >/dev/null || need nodejs npm || return
    mkdir -p "$libraries" && cp "$source"/package*.json "$libraries" && step "$label" npm ci --prefix "$libraries"
  elif ! cmp -s {"$source","$libraries"}/requirements.txt; then
    rm -rf "$libraries"
    step "$label" python3 -m pip install --target "$libraries" -r "$source/requirements.txt" &&
      cp "$source/requirements.txt" "$libraries"
  fi
}

# The first version that the client's build file pins.
client_version() {
  grep -ohsP '(kafka\.version>|==|"kafkajs": "|^require \S+ v)\K[0-9.]+' \
    "examples/clients/$1"/{pom.xml,requirements.txt,package.json,go.mod} | head -n 1
}

# test_client PROGRAM NAME: sets `verdict`, and fails only if the test gave none.
test_client() {
  local source=examples/clients/$2 results=build/clients/$2
  rm -rf "$results" && mkdir -p "$results" || return
  "$1" test "$source/scenario.yaml" --failures "$results/failures" \
    --json "$results/report.json" --html "$results/report.html" 2>&1 | tee "$results/report.txt"
  case ${PIPESTATUS[0]} in
    0) verdict=passed ;;
    1) verdict=failed ;;
    6) verdict=inconclusive ;;
    *) return 1 ;;
  esac
}

# confirm_failures PROGRAM NAME: runs each reproducer five times, and reads the topics of these runs with Kafka's own tool.
confirm_failures() {
  local results=build/clients/$2 reproducer
  for reproducer in "$results"/failures/*.yaml; do
    "$1" test "$reproducer" --seeds 5 --jobs 5 --failures '' --keep "$results/kept" 2>&1 | tee -a "$results/repeats.txt"
    [[ ${PIPESTATUS[0]} == [016] ]] || return 1
  done
  python3 -B tests/real/second_reader.py "$KAFKA_HOME" "$results/kept" | tee "$results/second-reader.txt"
}

# test_clients PROGRAM [NAME…]: any verdict is a result; a client that cannot be built or tested is an error.
test_clients() {
  local program=$1 names=("${@:2}") name verdict lines=() status=0
  ((${#names[@]})) || mapfile -t names < <(client_names)
  for name in "${names[@]}"; do
    verdict="not tested"
    local -x PYTHONPATH=$PWD/build/client-libraries/$name NODE_PATH=$PWD/build/client-libraries/$name/node_modules
    build_client "$name" && step "testing $name" test_client "$program" "$name" || status=1
    [[ $verdict != failed ]] || step "confirming its failure" confirm_failures "$program" "$name" || status=1
    lines+=("$(printf '  %-16s %-8s %s' "$name" "$(client_version "$name")" "$verdict")")
  done
  say "" "${lines[@]}" "" "Reports and reproducers: build/clients/NAME" \
    "A reproducer needs PYTHONPATH or NODE_PATH to name its libraries, which are in $PWD/build/client-libraries."
  return "$status"
}

client_names() { printf '%s\n' examples/clients/*/scenario.yaml | cut -d / -f 3; }

real_clients() {
  local name
  for name in "$@"; do
    client_names | grep -qxF -e "$name" && continue
    say "./dev real --clients takes any of: $(client_names | paste -sd ' ')" >&2
    return 2
  done
  # shellcheck disable=SC2154 # ./dev sets packages
  need "${packages[@]}" && with_kafka || return
  compile release "wavetank" wavetank || return 1
  test_clients build/release/wavetank "$@"
}

real_deterministic() {
  local name measure=(python3 -B tests/real/virtual_time.py build/release/wavetank --libraries build/client-libraries "$@")
  if [[ ! " $* " =~ \ (--help|--table)\  ]]; then
    need "${packages[@]}" postgresql && with_kafka && with_duckdb && with_python_clients || return
    compile release "wavetank" wavetank || return 1
    for name in $(client_names); do build_client "$name" || return 1; done
    step "building the consumer with default timeouts" go build -C examples/clients/franz-go -buildvcs=false \
      -o build/default-timeouts ./default-timeouts || return 1
  fi
  "${measure[@]}"
}

real_flink() {
  if [[ ! " $* " =~ \ (--help|--table)\  ]]; then
    need "${packages[@]}" && with_kafka || return
    compile release "wavetank" wavetank || return 1
    step "installing Flink" build/release/wavetank test --install-flink 2 || return 1
    step "building the Flink jobs" mvn --batch-mode -f examples/flink/pom.xml package || return 1
  fi
  python3 -B tests/real/flink_jobs.py build/release/wavetank "$@"
}

# Three tests on a real Kafka, and one recipe. They cover what the stand-in of `./dev test` replaces: the sandbox, the
# sockets and the clients.
real_short() {
  # shellcheck disable=SC2154 # ./dev sets packages
  need "${packages[@]}" redis-server && with_kafka && with_python_clients || return
  compile release "wavetank" wavetank || return 1
  step "the recipe of Redis, under a kill" python3 -B tests/real/recipes_test.py build/release/wavetank -k redis || return 1
  step "a kill, on a real Kafka" python3 -B tests/real/kafka_test.py build/release/wavetank \
    KafkaTest.test_a_kill_within_a_transaction_loses_and_duplicates_nothing || return 1
  step "the README's failure and its replay, in virtual time" python3 -B tests/real/kafka_test.py build/release/wavetank \
    KafkaTest.test_the_failure_of_the_readme_is_exact_and_replays || return 1
  step "a search that branches" python3 -B tests/real/kafka_test.py build/release/wavetank \
    KafkaTest.test_a_search_in_virtual_time_branches_and_its_failure_is_that_of_a_fresh_run
}

recipe_libraries=$PWD/build/real/recipe-libraries

with_recipe_examples() {
  local name
  need "${packages[@]}" postgresql mariadb-server-core mariadb-client-core redis-server nats-server curl && with_kafka || return
  compile release "wavetank" wavetank || return 1
  for name in rabbitmq zookeeper pulsar; do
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

# The arguments select tests, as in `-k celery`.
real_recipes() {
  with_recipe_examples || return
  step "the recipes and their examples" env PYTHONPATH="$recipe_libraries" python3 -B tests/real/recipes_test.py \
    build/release/wavetank "$@"
}

real_power() {
  need "${packages[@]}" postgresql sqlite3 && with_kafka && with_python_clients || return
  compile release "wavetank and the supervisor's tests" wavetank supervisor_test || return 1
  step "databases under power failures" build/release/supervisor_test --gtest_also_run_disabled_tests \
    --gtest_filter='*twenty_power_failures*' || return 1
  step "the file sink" python3 -B tests/real/power_test.py build/release/wavetank
}

# from_conda_forge FOLDER PACKAGE…
from_conda_forge() {
  [[ -d $1/bin ]] && return
  command -v micromamba >/dev/null || { say "Install micromamba, to get ${*:2}." >&2; return 1; }
  step "installing ${*:2}" micromamba create -y -p "$1" --override-channels -c conda-forge "${@:2}"
}

# The build writes beside its project, so it gets a copy.
build_dotnet_echo() (
  export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=1
  cd "$WAVETANK_SERVERS" && mkdir -p echo-source && cp "$OLDPWD"/tests/supervisor/servers/dotnet/* echo-source &&
    dotnet/lib/dotnet/dotnet build echo-source --source echo-source --disable-build-servers --output echo
)

# Installs what the scripts of tests/supervisor/servers run.
with_servers() {
  local source=tests/supervisor/servers/pulsar pulsar=$WAVETANK_SERVERS/pulsar
  from_conda_forge "$WAVETANK_SERVERS/etcd" etcd=3.4.16 &&
    from_conda_forge "$WAVETANK_SERVERS/mysql" mysql-server=9.6.0 mysql-client=9.6.0 &&
    from_conda_forge "$WAVETANK_SERVERS/dotnet" dotnet-sdk=10.0.401 &&
    step "building a .NET program" build_dotnet_echo || return
  if [[ ! $pulsar/libs -nt $source/pom.xml ]]; then
    rm -rf "$pulsar"
    step "installing Pulsar" mvn --batch-mode -f "$source/pom.xml" dependency:copy-dependencies \
      -DoutputDirectory="$pulsar/partial" && mv "$pulsar/partial" "$pulsar/libs" || return
  fi
  step "building a client of Pulsar" javac -proc:none -cp "$pulsar/libs/*" -d "$pulsar/classes" "$source/RoundTrip.java"
}

real_servers() {
  local -x WAVETANK_SERVERS=$PWD/build/real/servers PATH=$PATH:/usr/sbin
  need "${packages[@]}" "${real_packages[@]}" curl && with_servers || return
  compile release "the supervisor's tests" supervisor_test || return 1
  build/release/supervisor_test --gtest_also_run_disabled_tests --gtest_filter="*the_server_${1-}*"
}

real() {
  case ${1-} in
    '' | --sweeps | --search) ;;
    --short) real_short; return ;;
    --power) real_power; return ;;
    --recipes) real_recipes "${@:2}"; return ;;
    --servers) real_servers "${@:2}"; return ;;
    --plans) fidelity --measure; return ;;
    --clients) real_clients "${@:2}"; return ;;
    --applications) need postgresql mariadb-server-core mariadb-client-core redis-server || return ;;
    --deterministic) real_deterministic "${@:2}"; return ;;
    --flink) real_flink "${@:2}"; return ;;
    *) usage; return 2 ;;
  esac
  # shellcheck disable=SC2154 # ./dev sets packages
  need "${packages[@]}" && with_kafka && with_duckdb && with_real_examples || return
  compile release "wavetank" wavetank || return 1
  local program=build/release/wavetank example status=0
  if [[ ${1-} == --applications ]]; then
    step "building the example spark" mvn --batch-mode -f examples/real/spark/pom.xml compile dependency:copy-dependencies &&
      step "a Spark query" "$program" test examples/real/spark/scenario.yaml --deterministic --failures '' || status=1
    for example in examples/real/{stock/*,spring-boot/scenario,postgres-http/scenario,outbox/scenario}.yaml; do
      step "the application of $example" has_no_failure "$program" test "$example" --failures '' --budget 5min || status=1
    done
    step "input by HTTP and by a command" python3 -B tests/real/requests_test.py "$program" || status=1
    with_mongodb || status=1
    step "stores and the schema registry" python3 -B tests/real/real_stores_test.py "$program" || status=1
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
  step "the tutorial and the README's failure" python3 -B tests/docs/examples.py --real build/release || status=1
  say "Reports: build/real/*.html"
  return "$status"
}
