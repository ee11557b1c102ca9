#!/usr/bin/env bash
# Measures how fast the leader of an idle cluster of three refills a member that returns with an empty disk; writes bench/out/refill-KIB.md.
# The chunks are blocks of random objects. The rate is that of the leader's repair round, including its listing and presence checks.
# Environment: KIB (1024, the largest) of each chunk, MIB (256) in all, JAR: another jar of the product, HEAP (1g) of each node.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
jar=${JAR:-$PWD/target/mesohub.jar} work=$PWD/bench/out/refill
kib=${KIB:-1024} mib=${MIB:-256}
export MESOHUB_JAR=$jar MESOHUB_TEST_RUN=$work MESOHUB_TEST_JVM="-Xmx${HEAP:-1g} ${MESOHUB_TEST_JVM:-}"
rm -rf "$work"
mkdir -p "$work/files"
trap 'test-cluster/kill.sh all >/dev/null; rm -rf "$work"' EXIT
leader=$(test-cluster/up.sh 3 --wait 300 | awk '$3 == "LEADER" { sub(/^node/, "", $1); print $1 }')
lost=$((leader % 3 + 1))
head -c "${mib}M" /dev/urandom | split -a 5 -b "${kib}K" - "$work/files/"
node=$(sed -n "${leader}p" "$work/nodes.tsv" | cut -f3)
(cd "$work/files" && java -XX:+UseSerialGC -jar "$jar" put -q --node "$node" --object ./* --id bench/ >/dev/null)

test-cluster/kill.sh "$lost" >/dev/null
rm -rf "$work/node$lost/data"
for log in "$work"/node*/node.log; do : >"$log"; done
start=$(date +%s.%N) SECONDS=0
test-cluster/up.sh --no-wait
# Prints the end of the last round, and the copies, bytes and milliseconds of all.
rounds() {
  awk -F'[ =]' -v wanted=$((mib << 20)) '/replicas repaired/ { end = $1; copies += $(NF - 4); bytes += $(NF - 2); ms += $NF }
    END { print end, copies, bytes, ms; exit bytes < wanted }' "$work"/node*/node.log
}
until rounds >/dev/null && grep -q 'is a voter' "$work/node$lost/node.log"; do
  [ "$SECONDS" -lt 300 ] || { echo "node $lost is not refilled after 300 s" >&2; exit 1; }
  sleep 1
done
read -r end copies bytes ms < <(rounds)
joined=$(awk '/is a voter/ { print $1; exit }' "$work/node$lost/node.log")
{
  echo "| chunks | from its start to voter | from voter to refilled | repair |"
  echo "|---|---|---|---|"
  awk -v joined="$(date -d "$joined" +%s.%N)" -v end="$(date -d "$end" +%s.%N)" "BEGIN {
    printf \"| $copies of $kib KiB | %.1f s | %.1f s | %.1f s, %.1f MB/s |\n\", joined - $start, end - joined, $ms / 1e3, $bytes / 1e3 / $ms }"
} | tee "bench/out/refill-$kib.md"
