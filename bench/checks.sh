#!/usr/bin/env bash
# bench/checks.sh skill FOLDER: counts events and finds seeded errors in INMET's hourly files; FOLDER, or a .tar.xz in it, has a
#   folder for each year. Writes bench/out/checks-skill.md. Environment: YEARS ("2021 2022"), DRAWS (4).
# bench/checks.sh day [MINUTES]: times the check of the last day of many stations that report every MINUTES (60), in a 1 GB heap.
#   Writes bench/out/checks-day.md. Environment: STATIONS (20000), DAYS (30; 6 below an hour).
# bench/checks.sh pairs KIND HEADING HEADING FILE...: counts events and finds seeded faults in hourly CSV or TOA5 files with two sensors,
#   one file for each station. KIND: temperature, drift, humidity, wind or rain.
# Needs curl and a JDK. JAR: another jar of the product.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
out=$PWD/bench/out
work=$out/checks
jar=${JAR:-$PWD/target/mesohub.jar}
[ -f "$jar" ] || mvn -q -Pfast package -DskipTests
rm -rf "$work"
mkdir -p "$work"
javac -J-XX:TieredStopAtLevel=1 -proc:none -cp "$jar" -d "$work" bench/{CheckSkill,PairSkill,InmetYear,EvidentFaults,CheckLoad,FreePort}.java

skill() {
  local years=$1 archives=("$1"/*.tar.xz)
  if [ -f "${archives[0]}" ]; then
    tar -xf "${archives[0]}" -C "$work"
    years=$work
  fi
  for year in ${YEARS:-2021 2022}; do
    printf '\n%s\n\n' "$year"
    java -cp "$jar:$work" CheckSkill "$years/$year" "${DRAWS:-4}"
  done
}

day() {
  local minutes=$1 stations=${STATIONS:-20000} days=${DAYS:-$(($1 < 60 ? 6 : 30))} date begun seconds
  MESOHUB_NODE=127.0.0.1:$(java -cp "$work" FreePort)
  export MESOHUB_NODE
  printf 'listen: %s\ndata: %s\n' "$MESOHUB_NODE" "$work/data" >"$work/node.yaml"
  java -Xmx1g -jar "$jar" serve --config "$work/node.yaml" >"$work/node.log" 2>&1 &
  node=$!
  trap 'kill "$node"' EXIT
  until curl -sf -o /dev/null "http://$MESOHUB_NODE/health/ready"; do
    kill -0 "$node" || { cat "$work/node.log" >&2; exit 1; }
    sleep 0.1
  done
  java -cp "$work" CheckLoad "$stations" >"$work/stations.csv"
  java -jar "$jar" put -q "$work/stations.csv" >&2
  for ((i = 0; i < days; i++)); do
    date=$(date -u -d "2024-05-01 + $i days" +%F)
    java -cp "$work" CheckLoad "$stations" "$date" "$minutes" >"$work/day.csv"
    java -jar "$jar" put -q "$work/day.csv" >&2
  done
  begun=$EPOCHREALTIME
  java -Xmx1g -jar "$jar" check --from "$date" -o "$work/findings.csv"
  seconds=$(awk -v from="$begun" -v to="$EPOCHREALTIME" 'BEGIN { printf "%.1f", to - from }')
  printf '| stations | minutes | days stored | seconds | faulty stations | findings |\n|---|---|---|---|---|---|\n'
  echo "| $stations | $minutes | $days | $seconds | $(((stations + 999) / 1000)) | $(($(wc -l <"$work/findings.csv") - 1)) |"
}

case ${1:-} in
  skill) skill "${2:?name the folder with the INMET files}" | tee "$out/checks-skill.md" ;;
  day) day "${2:-60}" | tee "$out/checks-day.md" ;;
  pairs) java -cp "$jar:$work" PairSkill "${@:2}" ;;
  *) echo "usage: bench/checks.sh skill FOLDER | day [MINUTES] | pairs KIND HEADING HEADING FILE..." >&2; exit 2 ;;
esac
