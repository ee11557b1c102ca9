#!/usr/bin/env bash
# Times the put of a new file, of the same file again, and of that file after a correction by another source, for this build and another.
# The builds alternate. Each figure is the median of the rounds after two for warm-up, over HTTP.
#   bench/repeats.sh OTHER_JAR [FILE [QUERY]]    QUERY has further options of the upload. Environment: ROUNDS (5), JAR.
set -euo pipefail
[ $# -ge 1 ] || { echo "usage: bench/repeats.sh OTHER_JAR [FILE [QUERY]]" >&2; exit 2; }
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
declare -A jars=([this]=${JAR:-$root/target/mesohub.jar} [other]=$1) ports=()
work=$(mktemp -d)
nodes=()
trap 'kill "${nodes[@]}"; wait; rm -rf "$work"' EXIT

file=${2:-$work/logger.csv}
query=${3:-}
if [ $# -lt 2 ]; then
  awk 'BEGIN {
    print "station,time,Temp (C),RH (%),Wind (m/s),Pressure (hPa)"
    for (i = 0; i < 1000000; i++)
      printf "S%d,2024-%02d-%02dT%02d:%02d:00Z,%.1f,%d,%.1f,%.1f\n", i % 20, 1 + int(i / 161280), 1 + int(i / 5760) % 28, int(i / 240) % 24,
        5 * (int(i / 20) % 12), 10 + 9 * rand(), 40 + 50 * rand(), 8 * rand(), 1000 + 20 * rand()
  }' >"$file"
fi

for build in this other; do
  ports[$build]=$(java "$root/bench/FreePort.java")
  printf 'data: %s\nlisten: 127.0.0.1:%s\n' "$work/$build" "${ports[$build]}" >"$work/$build.yaml"
  java -Xmx1g -jar "${jars[$build]}" serve --config "$work/$build.yaml" >"$work/$build.log" 2>&1 &
  nodes+=($!)
  curl -fsS -o /dev/null --retry 60 --retry-all-errors --retry-delay 1 "http://127.0.0.1:${ports[$build]}/health/ready" 2>/dev/null
done

put() { # build network source file; prints the seconds
  curl -fsS -o /dev/null -w '%{time_total}\n' --data-binary "@$4" "http://127.0.0.1:${ports[$1]}/observations?network=$2&source=$3${5:+&$5}"
}

for round in $(seq -1 "${ROUNDS:-5}"); do
  for build in this other; do
    network=n$((round + 1))
    out=$work/$build
    [ "$round" -gt 0 ] || out=$work/warm-up
    put "$build" "$network" logger "$file" "$query" >>"$out.new"
    put "$build" "$network" logger "$file" "$query" >>"$out.repeated"
    java -XX:TieredStopAtLevel=1 -jar "${jars[$build]}" get --node "127.0.0.1:${ports[$build]}" -n "$network" -v air_temperature --limit 100 -f csv |
      sed -E '2,$s/,[^,]*$/,-3.21/' >"$work/fix.csv"
    put "$build" "$network" fix "$work/fix.csv" >/dev/null
    put "$build" "$network" logger "$file" "$query" >>"$out.corrected"
  done
done

median() { sort -n "$1" | awk '{ all[NR] = $1 } END { print all[int((NR + 1) / 2)] }'; }
printf '| put | this build, s | other build, s | ratio |\n|---|---|---|---|\n'
for kind in new repeated corrected; do
  awk -v kind="$kind" -v this="$(median "$work/this.$kind")" -v other="$(median "$work/other.$kind")" \
    'BEGIN { printf "| %s | %.3f | %.3f | %.2f |\n", kind, this, other, this / other }'
done
