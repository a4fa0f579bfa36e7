# Compares the digests of two builds, for `./dev package`, `./dev arm` and `./dev ci`.

# digests_of RESULTS COMMAND…: SCENARIO SEED DIGEST PAYLOAD_DIGEST of each run, a line each, and the exit code.
digests_of() {
  local results=$1 status=0
  shift
  rm -f "$results"
  "$@" --digest-payloads --failures '' --json "$results" >&2 || status=$?
  python3 -c 'import json, sys
for run in json.load(open(sys.argv[1]))["runs"]:
    print(run["scenario"], run["seed"], run["digest"], run["payload_digest"])' "$results" || return 1
  echo "exit code $status"
}

# same_digests FOLDER SCENARIO… -- PROGRAM…: the program gives the digests of the release build. FOLDER gets both lists.
same_digests() {
  local folder=$1 scenarios=()
  shift
  while [[ $1 != -- ]]; do scenarios+=("$1") && shift; done
  shift
  digests_of "$folder/release.json" build/release/wavetank run "${scenarios[@]}" >"$folder/release.digests" || return 1
  digests_of "$folder/other.json" "$@" run "${scenarios[@]}" >"$folder/other.digests" || return 1
  diff "$folder/release.digests" "$folder/other.digests"
}

# So many scenarios of the catalogue, others for each commit.
some_scenarios() {
  local commit scenario
  commit=$(git rev-parse HEAD 2>/dev/null)
  for scenario in scenarios/catalog/*/*/*.yaml; do echo "$(md5sum <<<"$commit $scenario") $scenario"; done |
    sort | head -n "$1" | awk '{print $3}'
}
