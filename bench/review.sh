#!/usr/bin/env bash
# Times puts to stations with a final or a shifted year against the same puts to stations without; writes bench/out/review.md.
# Each round has new networks of ten stations, and files of 525,600 rows. The figures are medians, without the first round.
# Needs curl and a JDK. Environment: ROUNDS (4), JAR: another jar of the product.
#
# Limit: the history of each row in a shifted period is read, at its own time and at its shifted one.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
out=$PWD/bench/out
work=$out/review
jar=${JAR:-$PWD/target/mesohub.jar}
[ -f "$jar" ] || mvn -q -Pfast package -DskipTests
rm -rf "$work"
mkdir -p "$work"
mesohub() { java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar "$jar" "$@"; }
port=$(java bench/FreePort.java)
export MESOHUB_NODE=127.0.0.1:$port
printf 'listen: %s\ndata: %s\n' "$MESOHUB_NODE" "$work/data" >"$work/node.yaml"
java -Xmx1g -jar "$jar" serve --config "$work/node.yaml" >"$work/node.log" 2>&1 &
node=$!
trap 'kill "$node"; wait "$node" || true; rm -rf "$work"' EXIT

# Prints a year of rows, whose temperatures are higher by the second argument.
rows() {
  echo 'station,time,air_temperature[Cel],relative_humidity[%]'
  seq -f "$1-01-01 00:00 UTC + %g days" 0 364 | date -u -f - +%F | awk -v higher="$2" '
    BEGIN { srand(1) }
    { for (step = 0; step < 144; step++) for (station = 0; station < 10; station++)
        printf "S%d,%sT%02d:%d0Z,%.1f,%d\n", station, $1, step / 6, step % 6, int(200 * rand()) / 10 + higher, 30 + 60 * rand() }'
}
rows 2022 0 >"$work/same-rows"
rows 2023 0 >"$work/next-year"
rows 2022 1 >"$work/changed-rows"

# Prints the seconds of a put of a file to a network.
put() {
  curl -fsS -o /dev/null -w '%{time_total}\n' --data-binary "@$work/$1" "http://$MESOHUB_NODE/observations?network=$2&source=logger"
}

until curl -sf -o /dev/null "http://$MESOHUB_NODE/health/ready"; do
  kill -0 "$node" || { cat "$work/node.log" >&2; exit 1; }
  sleep 0.1
done
kinds=(plain final shifted)
files=(same-rows next-year changed-rows)
for round in $(seq "${ROUNDS:-4}"); do
  for kind in "${kinds[@]}"; do
    put same-rows "$kind$round" >/dev/null
  done
  for station in S{0..9}; do
    mesohub approve -s "final$round/$station" --from 2022 --to 2023 >/dev/null
    mesohub shift -s "shifted$round/$station" --from 2022 --to 2023 --by -5min >/dev/null
  done
  for file in "${files[@]}"; do
    for kind in "${kinds[@]}"; do
      put "$file" "$kind$round" >>"$work/$file.$kind"
    done
  done
done

median() { tail -n +2 "$work/$1" | sort -n | awk '{ times[NR] = $1 } END { print times[int((NR + 1) / 2)] }'; }
{
  echo '| put | plain, s | final, ratio | shifted, ratio |'
  echo '|---|---|---|---|'
  for file in "${files[@]}"; do
    echo "$file $(median "$file.plain") $(median "$file.final") $(median "$file.shifted")"
  done | awk '{ printf "| %s | %.2f | %.2f | %.2f |\n", $1, $2, $3 / $2, $4 / $2 }'
} | tee "$out/review.md"
