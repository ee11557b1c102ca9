#!/usr/bin/env bash
# Measures federated queries on single-node clusters on loopback. Writes bench/out/federation.md. PARTS selects from:
#   forward   the same reads at the cluster that holds the rows and at one that forwards to it
#   repeat    forwarded reads over HTTP with and without the result cache; MEMCACHED=HOST:PORT adds that server
#   split     the same rows with no peer, a skipped peer, a mirror and a split day; OLD_JAR adds the second with another release
#   sums      daily means of a year: at the cluster that holds the rows, and at one that gets partial sums from it
#   stats     statistics at the cluster that holds the rows and at one that forwards to it, over HTTP and by the command
#   slow      the questions of slow-link.txt and DRAWN (12) more by SEED (1): at an owner, at its partner behind 50 ms and 20 Mbit/s, and
#             through that as a hub; IDLE (120) seconds of the idle link; the owner's own reads beside the costliest questions
#   fan       filter lookups, digest traffic and a query to 50 simulated peers
#   faults    dead and slow simulated peers
#   release   on request: the queries of split, in turns, at OLD_JAR and at this release, both without peers
# Environment: ROUNDS (5, after a warm-up), ROWS (1000000), JAR: another jar of the product, JFR=1: profiles in bench/out/federation.
# PORT (28181) and the next one are the ports of forward and repeat.
#
# Limits: a split day costs several times as much, most with a condition, which cannot be pushed down. An empty result costs a round trip to
# confirm the filters of peers. In stats, each result row is encoded for the peer and decoded again.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
root=$PWD
out=$root/bench/out
jar=${JAR:-$root/target/mesohub.jar}
[ -f "$jar" ] || mvn -q -Pfast package -DskipTests
mkdir -p "$out/federation-classes"
rm -rf "$out/federation" && mkdir -p "$out/federation"
javac -nowarn -proc:none -cp "$jar" -d "$out/federation-classes" bench/java/org/mesohub/cli/{Federation,Split,FanOut,Fault}Bench.java
parts=${PARTS:-forward repeat split sums stats slow fan faults}
here_port=${PORT:-28181}
there_port=$((here_port + 1))
pids=()
finish() {
  local pid
  for pid in "${pids[@]}"; do kill -TERM "$pid" 2>/dev/null || true; done
  for pid in "${pids[@]}"; do wait "$pid" 2>/dev/null || true; done
  pids=()
}
trap finish EXIT
start() { # NAME PORT, once its configuration is written
  local jfr=()
  [ -z "${JFR:-}" ] || jfr=("-XX:StartFlightRecording=settings=profile,dumponexit=true,filename=$out/federation/$1.jfr")
  java -Xmx1g "${jfr[@]}" -jar "$jar" serve --config "$out/federation/$1.yaml" >"$out/federation/$1.log" 2>&1 &
  pids+=($!)
  for _ in $(seq 120); do
    java -XX:TieredStopAtLevel=1 -jar "$jar" status --node "127.0.0.1:$2" >/dev/null 2>&1 && return
    sleep 0.5
  done
  echo "federation.sh: $1 does not start: see $out/federation/$1.log" >&2
  exit 1
}
serve() { # NAME PORT [PEER PEER_PORT [MORE_KEYS]]
  local name=$1 port=$2 peer=${3:-}
  [ -z "$peer" ] || peer="{cluster: $3, endpoints: [\"127.0.0.1:$4\"]${5:+, $5}}"
  cat >"$out/federation/$name.yaml" <<YAML
cluster: {id: $name}
data: $out/federation/$name
listen: 127.0.0.1:$port
compaction: {enabled: false}
cache: {${cache:-enabled: false}}
peers: [$peer]
YAML
  start "$name" "$port"
}
forward() {
  serve here "$here_port" there "$there_port"
  serve there "$there_port" here "$here_port"
  java -jar "$jar" generate --rows "${ROWS:-1000000}" --rows-per-file 50000 -o "$out/federation/files" >/dev/null
  java -jar "$jar" put --node "127.0.0.1:$there_port" "$out/federation/files"/* >/dev/null
  java -jar "$jar" compact --node "127.0.0.1:$there_port" >/dev/null
  java -Xmx1g -cp "$out/federation-classes:$jar" -Dbench.rounds="${ROUNDS:-5}" -Dbench.there="$there_port" -Dbench.here="$here_port" \
    org.mesohub.cli.FederationBench | tee -a "$out/federation.md"
  java -jar "$jar" peer status --node "127.0.0.1:$here_port"
  finish
}
load() { # PORT FILE...
  java -XX:TieredStopAtLevel=1 -jar "$jar" put --node "127.0.0.1:$1" "${@:2}" >/dev/null
  java -XX:TieredStopAtLevel=1 -jar "$jar" compact --node "127.0.0.1:$1" >/dev/null
}
split() {
  local files even=() odd=() i sides=("no peers=28185" "peer ruled out=28187" "mirror=28188" "day split=28189")
  java -jar "$jar" generate --rows "${ROWS:-1000000}" --rows-per-file 50000 -o "$out/federation/split" >/dev/null
  files=("$out/federation/split"/*)
  for i in "${!files[@]}"; do
    if ((i % 2)); then odd+=("${files[i]}"); else even+=("${files[i]}"); fi
  done
  serve alone 28185
  load 28185 "${files[@]}"
  serve empty 28186
  serve apart 28187 empty 28186
  serve mirror 28188 alone 28185 'pull: {every: 1s}'
  serve even 28189 odd 28190
  serve odd 28190
  load 28187 "${files[@]}"
  load 28189 "${even[@]}"
  load 28190 "${odd[@]}"
  java -jar "$jar" compact --node 127.0.0.1:28188 >/dev/null
  if [ -n "${OLD_JAR:-}" ]; then
    jar=$OLD_JAR serve old 28191 empty 28186
    load 28191 "${files[@]}"
    sides+=("ruled out, OLD_JAR=28191")
  fi
  java -Xmx1g -cp "$out/federation-classes:$jar" -Dbench.rounds="${ROUNDS:-5}" org.mesohub.cli.SplitBench "${sides[@]}" | tee -a "$out/federation.md"
  java -jar "$jar" peer status --node 127.0.0.1:28188
  finish
}
release() {
  java -jar "$jar" generate --rows "${ROWS:-1000000}" --rows-per-file 50000 -o "$out/federation/day" >/dev/null
  jar=${OLD_JAR:?set OLD_JAR to the jar of another release} serve before 28194
  serve after 28195
  load 28194 "$out/federation/day"/*
  load 28195 "$out/federation/day"/*
  java -Xmx1g -cp "$out/federation-classes:$jar" -Dbench.rounds="${ROUNDS:-5}" org.mesohub.cli.SplitBench \
    OLD_JAR=28194 "this release=28195" | tee -a "$out/federation.md"
  finish
}
median_ms() { # CURL_ARGUMENT...
  local round rounds=${ROUNDS:-5}
  for ((round = 0; round < 3 * rounds; round++)); do
    curl -fs -o "$out/federation/means.csv" -w '%{time_total}\n' "$@"
  done | tail -n "$rounds" | sort -n | awk '{ ms[NR] = $1 * 1000 } END { printf "%.0f", ms[int((NR + 1) / 2)] }'
}
repeat() {
  local name path uncached cached
  serve owner "$there_port"
  cache="enabled: true${MEMCACHED:+, memcached: [\"$MEMCACHED\"]}" serve reader "$here_port" owner "$there_port"
  java -jar "$jar" generate -q --stations 200 --networks 1 --interval 60 --days $((1 + ${ROWS:-1000000} / 4800)) --from 2010-01-01 --daily \
    -o "$out/federation/repeat"
  load "$there_port" "$out/federation/repeat"/*
  printf '\n| repeated | forwarded, ms | from the cache, ms |\n|---|---|---|\n' | tee -a "$out/federation.md"
  while IFS='|' read -r name path; do
    uncached=$(median_ms -H 'cache-control: no-cache' "http://127.0.0.1:$here_port/$path")
    cp "$out/federation/means.csv" "$out/federation/uncached.csv"
    cached=$(median_ms "http://127.0.0.1:$here_port/$path")
    cmp "$out/federation/uncached.csv" "$out/federation/means.csv"
    echo "| $name | $uncached | $cached |" | tee -a "$out/federation.md"
  done <<PATHS
rows of a month|erddap/tabledap/observations.csv?station,time,air_temperature&time%3C2010-02-01
daily extremes of all stations|stats.csv?var=air_temperature&stat=min,max
PATHS
  java -jar "$jar" status --node "127.0.0.1:$here_port"
  finish
}
sums() {
  local name url ms means='erddap/tabledap/observations.csv0?station,time,air_temperature&orderByMean(%22station,time/1day%22)'
  serve caller 28192 holder 28193
  serve holder 28193
  java -jar "$jar" generate -q --stations 40 --networks 1 --interval 5 --days 365 --from 2010-01-01 --daily -o "$out/federation/year"
  load 28193 "$out/federation/year"/*
  printf '\n| daily means | ms |\n|---|---|\n' | tee -a "$out/federation.md"
  while IFS='|' read -r name url; do
    ms=$(median_ms "$url")
    [ -f "$out/federation/direct.csv" ] || cp "$out/federation/means.csv" "$out/federation/direct.csv"
    cmp "$out/federation/direct.csv" "$out/federation/means.csv"
    echo "| $name | $ms |" | tee -a "$out/federation.md"
  done <<URLS
at the holder|http://127.0.0.1:28193/$means
from partial sums|http://127.0.0.1:28192/$means
URLS
  finish
}
command_ms() { # PORT OPTION...
  local began
  began=$(date +%s%N)
  java -XX:TieredStopAtLevel=1 -jar "$jar" stats --node "127.0.0.1:$1" "${@:2}" >/dev/null
  echo $((($(date +%s%N) - began) / 1000000))
}
stats() {
  local name query options there here station
  serve asking 28196 computing 28197
  serve computing 28197
  java -jar "$jar" generate -q --stations 200 --networks 1 --interval 60 --days 1095 --from 2010-01-01 --daily -o "$out/federation/years"
  load 28197 "$out/federation/years"/*
  station=$(curl -fs 'http://127.0.0.1:28197/stats.csv?var=air_temperature&every=all' | awk -F, 'NR == 2 { print $2 }')
  printf '\n| statistics | HTTP at the holder, ms | forwarded, ms | ratio | command at the holder, ms | forwarded, ms |\n|---|---|---|---|---|---|\n' |
    tee -a "$out/federation.md"
  while IFS='|' read -r name query; do
    there=$(ROUNDS=$((3 * ${ROUNDS:-5})) median_ms "http://127.0.0.1:28197/stats.csv?$query")
    cp "$out/federation/means.csv" "$out/federation/held.csv"
    here=$(ROUNDS=$((3 * ${ROUNDS:-5})) median_ms "http://127.0.0.1:28196/stats.csv?$query")
    cmp "$out/federation/held.csv" "$out/federation/means.csv"
    read -ra options <<<"--${query//&/ --}"
    echo "| $name | $there | $here | $(awk "BEGIN { printf \"%.1f\", $here / $there }") |" \
      "$(command_ms 28197 "${options[@]}") | $(command_ms 28196 "${options[@]}") |" | tee -a "$out/federation.md"
  done <<QUERIES
monthly percentiles of one station|station=$station&var=air_temperature&every=month&stat=p10,p50,p90
monthly means of all stations|var=air_temperature&every=month
daily extremes of all stations|var=air_temperature&stat=min,max
QUERIES
  finish
}
slow() {
  local month invitation timer mesohub=(java -XX:TieredStopAtLevel=1 -jar "$jar")
  month=$(date -u -d "$(date -u +%Y-%m-01) -1 day" +%Y-%m)
  javac -proc:none -cp "$jar" -d "$out/federation-classes" bench/SlowLink*.java
  java -cp "$out/federation-classes:$jar" org.mesohub.http.SlowLinkQuestions bench/slow-link.txt "${SEED:-1}" |
    sed "s/MONTH/$month/g; s/DIGITS/${month/-/}/g" >"$out/federation/questions.txt"
  serve farm 28197
  serve hub 28198
  serve lab 28199
  java -jar "$jar" generate -q --mesonet --days 730 --interval 5 -o "$out/federation/mesonet"
  load 28199 "$out/federation/mesonet"/*
  java -cp "$out/federation-classes" -Drounds="${ROUNDS:-5}" -Ddrawn="${DRAWN:-12}" -Didle="${IDLE:-120}" SlowLinkTimes \
    28180 28198 28199 28179 28197 "$out/federation/questions.txt" >"$out/federation/slow.md" &
  timer=$!
  pids+=("$timer")
  invitation=$("${mesohub[@]}" peer invite lab --node 127.0.0.1:28198 --address 127.0.0.1:28180)
  "${mesohub[@]}" peer join "$invitation" --share demo --allow forward --proxy none --node 127.0.0.1:28199
  invitation=$("${mesohub[@]}" peer invite farm --share demo@lab --node 127.0.0.1:28198 --address 127.0.0.1:28179)
  "${mesohub[@]}" peer join "$invitation" --proxy none --node 127.0.0.1:28197
  wait "$timer"
  tee -a "$out/federation.md" <"$out/federation/slow.md"
  unset 'pids[-1]'
  finish
}
fan() {
  local i
  {
    printf 'cluster: {id: fan}\ndata: %s/fan\nlisten: 127.0.0.1:28183\ncompaction: {enabled: false}\ncache: {enabled: false}\npeers:\n' "$out/federation"
    for i in $(seq 0 49); do printf '  - {cluster: peer%s, endpoints: ["127.0.0.1:%s"]}\n' "$i" $((28200 + i)); done
  } >"$out/federation/fan.yaml"
  start fan 28183
  java -Xmx1g -cp "$out/federation-classes:$jar" -Dbench.node=28183 -Dbench.first=28200 org.mesohub.cli.FanOutBench | tee -a "$out/federation.md"
  finish
}
faults() {
  local i
  {
    printf 'cluster: {id: faults}\ndata: %s/faults\nlisten: 127.0.0.1:28184\ncompaction: {enabled: false}\ncache: {enabled: false}\npeers:\n' "$out/federation"
    for i in 0 1 2; do printf '  - {cluster: peer%s, endpoints: ["127.0.0.1:%s"]}\n' "$i" $((28260 + i)); done
  } >"$out/federation/faults.yaml"
  start faults 28184
  java -Xmx1g -cp "$out/federation-classes:$jar" -Dbench.node=28184 -Dbench.first=28260 org.mesohub.cli.FaultBench | tee -a "$out/federation.md"
  finish
}
: >"$out/federation.md"
for part in $parts; do "$part"; done
