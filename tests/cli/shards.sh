# The parts of a suite and of a hunt make the whole, with the program given: tests/cli/shards.sh PROGRAM.
set -eu
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
fail() { echo "$*"; exit 1; }
digests() { python3 -c 'import json, sys; print(sorted(run["digest"] for run in json.load(sys.stdin)["runs"]))' <"$1"; }

scenario=commits-under-one-coordinator
for command in "run $scenario --seeds 6" "explore $scenario --runs 6"; do
  "$1" $command --failures "$folder/failures" --json "$folder/whole.json" >/dev/null
  for part in 0 1; do
    CIRCLE_NODE_INDEX=$part CIRCLE_NODE_TOTAL=2 "$1" $command --shard auto --failures "$folder/failures" --json "$folder/part-$part.json" >/dev/null
  done
  "$1" report "$folder"/part-?.json --fail-on-verdict --json "$folder/merged.json" >/dev/null
  [[ $(digests "$folder/merged.json") == "$(digests "$folder/whole.json")" ]] || fail "the parts of $command are other runs"
  [[ $(digests "$folder/part-0.json") != "$(digests "$folder/whole.json")" ]] || fail "one part of $command is all of it"
  ! "$1" report "$folder/part-0.json" --fail-on-verdict >/dev/null 2>&1 || fail "a missing part of $command goes unnoticed"
done
