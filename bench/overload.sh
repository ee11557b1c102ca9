#!/usr/bin/env bash
# Queries one station at a node's capacity, then at two and three times that rate. Goodput counts complete responses: the node sheds what
# would exceed DEADLINE. The node runs on one core, h2load on the others. Writes bench/out/overload.md.
# Needs h2load (Debian's nghttp2-client) and curl.
# Environment: DEADLINE (500) ms, SPAN (10) seconds of each run, ROUNDS (3), ROWS (200000), JAR: another jar of the product, HEAP (1g).
#
# Limit: a call is shed if its caller's queue would take over an eighth of its deadline, and a rejection costs a tenth of a query.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
root=$PWD
out=$root/bench/out
jar=${JAR:-$root/target/mesohub.jar}
deadline=${DEADLINE:-500} span=${SPAN:-10} rounds=${ROUNDS:-3}
[ -f "$jar" ] || mvn -q -Pfast package -DskipTests
work=$out/overload
export MESOHUB_JAR=$jar MESOHUB_TEST_RUN=$work/run MESOHUB_TEST_JVM="-Xmx${HEAP:-1g}" MESOHUB_TEST_CONFIG='compaction: {enabled: false}'
cores=$(nproc)
on() { if [ "$cores" -gt 1 ]; then taskset -c "$1" "${@:2}"; else "${@:2}"; fi; }
mesohub() { java -Xmx1g -jar "$jar" "$@"; }
rm -rf "$work"
mkdir -p "$work"
trap '"$root/test-cluster/down.sh" --delete >/dev/null 2>&1 || true; rm -rf "$work/files"' EXIT
on 0 "$root/test-cluster/up.sh" 1 >/dev/null
MESOHUB_NODE=$(cut -f3 "$work/run/nodes.tsv")
export MESOHUB_NODE
mesohub generate --rows "${ROWS:-200000}" --rows-per-file 50000 -q -o "$work/files" >/dev/null
mesohub put -q "$work/files"/* >/dev/null

# A QueryRequest for one station as gRPC sends it, by hand: its selection is field 1, and of that the station field 3.
IFS=, read -r network station _ < <(mesohub get -f csv --limit 1 | tail -n 1)
name=$network/$station
byte() { printf '%b' "\\x$(printf %02x "$1")"; }
{ printf '\0\0\0\0'; byte $((${#name} + 4)); printf '\n'; byte $((${#name} + 2)); printf '\x1a'; byte ${#name}; printf %s "$name"; } >"$work/question"

# Calls of Query that ended well so far.
answered() {
  curl -sf "http://$MESOHUB_NODE/metrics" | awk '/^mesohub_grpc_calls_seconds_count.*Query/ && /status="OK"/ { good += $2 } END { print good + 0 }'
}

# ask CLIENTS STREAMS [RATE]: for $span s, at a rate or as fast as answers come. Prints whole answers per second, calls per second, and how
# many of all calls, refused ones as well, took longer than the deadline on the client's clock, in %.
ask() {
  local before after log=$work/$1x$2x${3:-}.tsv
  read -r before < <(answered)
  rm -f "$log"
  on "1-$((cores - 1))" h2load -c "$1" -m "$2" ${3:+--rps=$(($3 / $1))} -D "$span" --log-file="$log" -d "$work/question" -H 'content-type: application/grpc' \
    -H 'te: trailers' -H "grpc-timeout: ${deadline}m" -H 'cache-control: no-cache' "http://$MESOHUB_NODE/mesohub.v1.ObservationService/Query" >"${log%.tsv}.txt"
  read -r after < <(answered)
  awk -v good=$((after - before)) -v limit=$((deadline * 1000)) -v span="$span" '$3 > limit { late++ }
    END { printf "%.0f %.0f %.0f\n", good / span, NR / span, 100 * late / NR }' "$log"
}

for _ in 1 2 3 4; do ask 8 2 >/dev/null; done # its compiler has just this core
{
  echo "| round | asked per second | answered per second | of the peak | calls of more than $deadline ms | bar | reached |"
  echo "|---|---|---|---|---|---|---|"
  for round in $(seq "$rounds"); do
    best=1
    for streams in 2 4 8; do # more at once than these only wait
      read -r good all late < <(ask 8 "$streams")
      [ "$good" -le "$best" ] || best=$good
    done
    echo "| $round | as fast as answers come | $best | 100 % | | | |"
    for times in 1 2 3; do
      read -r good all late < <(ask 32 200 $((times * best)))
      bar='' reached=''
      if [ "$times" = 3 ]; then
        bar='> 80 %' reached='**no**'
        [ $((100 * good)) -le $((80 * best)) ] || reached=yes
        [ $((100 * all)) -ge $((90 * times * best)) ] || reached="not measured: only $all came"
      fi
      echo "| $round | $((times * best)) (× $times) | $good | $((100 * good / best)) % | $late % | $bar | $reached |"
    done
  done
} | tee "$out/overload.md"
