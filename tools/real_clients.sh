# `./dev real --clients`: builds the Kafka clients of examples/clients, and tests each.
# shellcheck disable=SC2154 # ./dev and the other files of tools/ set the shared variables

# For the Go clients, which need a newer Go than Debian has.
go_version=1.27.5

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
    step "$label" build_with_libraries "$source"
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
  python3 -B tests/tester/second_reader.py "$KAFKA_HOME" "$results/kept" | tee "$results/second-reader.txt"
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
  need "${packages[@]}" && with_kafka || return
  compile release "wavetank" wavetank || return 1
  test_clients build/release/wavetank "$@"
}
