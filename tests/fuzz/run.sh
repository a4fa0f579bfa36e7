#!/usr/bin/env bash
# run.sh [SECONDS [TARGET…]]: builds parsers.cc with libFuzzer and sanitizers, and fuzzes each target for SECONDS (60).
# The corpus and any failing input stay in build/fuzz. To reproduce a failure: build/fuzz/parsers build/fuzz/crash-…
set -euo pipefail
cd "$(dirname "$0")/../.."
out=build/fuzz
mkdir -p "$out/corpus"

# The first bytes of each target's inputs.
declare -A letters=([text]=sudc [events]=fnj [wire]=kw [record]=r [sample]=i)
seconds=${1:-60}
targets=("${@:2}")
((${#targets[@]})) || targets=("${!letters[@]}")
for target in "${targets[@]}"; do
  [[ $seconds =~ ^[1-9][0-9]*$ && -v letters[$target] ]] && continue
  echo "./dev fuzz takes a number of seconds, and then any of: ${!letters[*]}" >&2
  exit 2
done

flags=(-std=c++20 -O1 -gline-tables-only -fsigned-char "-fsanitize=fuzzer,address,undefined" -fno-sanitize-recover=all
  -ffunction-sections -fdata-sections -I. -Iinclude)
objects=()
# unit NAME SOURCE…: one translation unit compiles in a fraction of the time of twenty.
unit() {
  printf '#include "%s"\n' "${@:2}" >"$out/$1.cc"
  ccache clang++ "${flags[@]}" -c "$out/$1.cc" -o "$out/$1.o"
  objects+=("$out/$1.o")
}
unit text env/*.cc faults/selector.cc oracle/events/*.cc reports/{json_schema,json_value,words}.cc
unit wire real/kafka/{batches,clients,definitions,description,messages,protocol,wire}.cc real/record/{file,gzip_file,record}.cc \
  real/progress/{activity,obstacles}.cc
unit sample real/samples/{sample*,field_text,unique_ids,schemas,avro_compatibility}.cc real/samples/schema_registry.cc
unit dumps verify/sources/{avro_schema,base64,console_dump,json_dump,json_splitter,json_tree}.cc
unit adapters real/adapters/adapters.cc real/kafka/operations.cc real/kafka/analysis/{analysis,obstacles,tracker}.cc \
  real/flink/analysis/analysis.cc
unit rest real/flink/analysis/tracker.cc real/flink/analysis/events.cc verify/sources/cells.cc
unit parsers tests/fuzz/parsers.cc
# These sources also refer to code that no parser calls. A call of such code would crash, and so be noticed.
clang++ "${flags[@]}" -no-pie -Wl,--gc-sections,--unresolved-symbols=ignore-all "${objects[@]}" -o "$out/parsers" \
  -lfmt -lsimdjson -lz -lzstd -lcrypto -lavro -lxxhash -lrdkafka

seeds=(
  'sany 2 of (worker-*, zone: a), leader-of(brokers) <-> owner-of(sum/0)'
  'u4m30.5s' 'u-1.25k' 'u32KiB' 'u1Gbit/s' 'u50k/s' 'u0.1%' 'u10..20k' 'u9223372036854775807ns'
  'dlognormal(p50: 1ms, p99: 8ms)' 'duniform(1ms, 3d)' 'dexponential(mean: 2w)'
  'c2024-05-03T10:00:04.25+02:00[Europe/Berlin]' 'cFri May 3 08:00:00 PM CEST 2024' 'c5/3/24 8:00' 'c-1.234,5e+12'
  $'fTitle\r\n\r\nk;t\r\n"a""\n";1,5\r\n\xfc;2' $'na,1\nb,2\n'
  'w{"name":"A","validVersions":"0-2","flexibleVersions":"1+","fields":[{"name":"B","type":"[]int8","versions":"0+"}]}'
  'r{"schema":"wavetank.record/1","header":{"nodes":[{"name":"w"}]}}
{"event":{"node":0,"kind":"started"}}
{"exchange":{"client":0,"api":"Fetch","decoded":true,"partitions":[{"topic":"t","partition":0}]}}
{"stream":{}}
{"binary_record":{"key":"/w=="}}
{"ending":{"healed_ns":1}}'
  $'j{"k":"\\u00fc","x":[1,{"y":null}],"p":"{\\"before\\":{\\"v\\":1.5},\\"after\\":null}"}\nnull'
  $'ih{"id":"a-9","k":1,"t":"2024-05-03T08:00:00Z"}\n{"id":7,"k":"\\u00fc","t":1714723200000}'
  $'ih[\n {"id": "6f1c2a34-0b7e-4c55-9d21-3e8f00aa17b2", "k": "b", "t": "2024-05-03"}\n]'
  $'ilid;k;t\r\n"1";"a""b";1714723200\r\n' $'i\x12a,1\nb,2'
  $'i\x9dCreateTime:1714723200000\tPartition:1\tOffset:4\th:v\tkey-1\t{"id":1}\nProcessed a total of 1 messages'
  $'i\x98{"topic":"t","partition":0,"offset":1,"tstype":"create","ts":17147,"headers":["h","v"],"key":"1","payload":null}'
  $'i\x0f{"topic":"t","key":"1","value":"{\\"id\\":1}","headers":[{"key":"h","value":"v"}],"timestamp":1,"partition":2,"offset":0}'
)
for i in "${!seeds[@]}"; do printf '%s' "${seeds[i]}" >"$out/corpus/seed-$i"; done
printf 'k\030\0\0\0\010\0\032\0\1\0\0\0\7\021\0\0\0\4\0\0\0\7' >"$out/corpus/seed-kafka" # a request and its reply
printf 'k\076\0\0\0\033\0\010\0\1\0\0\0\5\0\1c\0\1g\0\0\0\3\0\0\0\0\0\0\0\0\0' >"$out/corpus/seed-commit"
for target in "${targets[@]}"; do
  WAVETANK_FUZZ=${letters[$target]} "$out/parsers" -max_total_time="$seconds" -max_len=512 -timeout=10 -print_funcs=0 \
    -artifact_prefix="$out/" "$out/corpus"
done
