#!/usr/bin/env bash
# Compares cache hits with their lower bound: a memcached get plus an empty call, or the same messages streamed from memory. Measures
# memcached and the heap cache alternately in one run. Writes bench/out/cache.md. Needs memcached.
# Environment: ROUNDS (9, after two for warm-up), ROWS (300000), JAR: another jar of the product.
#
# Limit: a small hit in memcached adds two thread handoffs, a copy and a checksum.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
out=$PWD/bench/out
jar=${JAR:-$PWD/target/mesohub.jar}
command -v memcached >/dev/null || { echo "cache.sh: there is no memcached: apt-get install memcached" >&2; exit 1; }
[ -f "$jar" ] || mvn -q -Pfast package -DskipTests
rm -rf "$out/cache" && mkdir -p "$out/cache/classes"
javac -nowarn -proc:none -cp "$jar" -d "$out/cache/classes" bench/java/org/mesohub/cli/CacheBench.java
pids=()
finish() {
  local pid
  for pid in "${pids[@]}"; do kill -TERM "$pid" 2>/dev/null || true; done
  for pid in "${pids[@]}"; do wait "$pid" 2>/dev/null || true; done
}
trap finish EXIT
free_port() { java bench/FreePort.java; }
until_ready() { for _ in $(seq 120); do java -jar "$jar" status --node "127.0.0.1:$1" >/dev/null 2>&1 && return; sleep 0.5; done; }
memcached=$(free_port)
memcached -u nobody -l 127.0.0.1 -p "$memcached" -m 1024 &
pids+=($!)
java -jar "$jar" generate --rows "${ROWS:-300000}" --rows-per-file 50000 -o "$out/cache/files" >/dev/null
: >"$out/cache.md"
for kind in memcached heap; do
  port=$(free_port) memory=$(free_port)
  servers='[]' heap='256 MiB'
  # What is on the heap is not asked of memcached: there is little room for it.
  [ $kind = heap ] || { servers="[\"127.0.0.1:$memcached\"]"; heap='1 MiB'; }
  cat >"$out/cache/$kind.yaml" <<YAML
data: $out/cache/$kind
listen: 127.0.0.1:$port
compaction: {enabled: false}
cache: {memcached: $servers, memory: $heap, answerMax: 256 MiB}
YAML
  java -Xmx2g -jar "$jar" serve --config "$out/cache/$kind.yaml" >"$out/cache/$kind.log" 2>&1 &
  pids+=($!)
  until_ready "$port"
  java -jar "$jar" put --node "127.0.0.1:$port" "$out/cache/files"/* >/dev/null
  java -jar "$jar" compact --node "127.0.0.1:$port" >/dev/null
  java -Xmx1g -cp "$out/cache/classes:$jar" -Dbench.node="$port" org.mesohub.cli.CacheBench "$memory" >"$out/cache/memory.log" 2>&1 &
  pids+=($!)
  for _ in $(seq 120); do grep -q serving "$out/cache/memory.log" 2>/dev/null && break; sleep 0.5; done
  java -Xmx1g -cp "$out/cache/classes:$jar" -Dbench.node="$port" -Dbench.kind="$kind" -Dbench.memory="$memory" -Dbench.memcached="$memcached" \
    -Dbench.rounds="${ROUNDS:-9}" org.mesohub.cli.CacheBench | tee -a "$out/cache.md"
  java -jar "$jar" status --node "127.0.0.1:$port" | grep cache
  kill "${pids[-1]}" "${pids[-2]}"
  wait "${pids[-1]}" "${pids[-2]}" || true
  pids=("${pids[0]}")
done
