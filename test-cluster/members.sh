#!/usr/bin/env bash
# Tests membership changes under load, by the commands of an operator: one node becomes three, then five, then three again, of which
# two came last. The history of all clients is checked; then the first node is killed, and those two must answer as it did.
# Exits with 0 when nothing was wrong.
#   members.sh [--minutes N] [--seed S]
# The cluster is of its own and removed when all was good.
set -euo pipefail
# shellcheck source=test-cluster/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
# shellcheck source=test-cluster/make.sh
. "$here/make.sh"
minutes=5 seed=1
while [ $# -gt 0 ]; do
  case "$1" in
    --minutes) minutes=${2:?--minutes wants a number} ;;
    --seed) seed=${2:?--seed wants a number} ;;
    *) fail "'$1': expected --minutes N or --seed S" ;;
  esac
  shift 2
done
[ ! -f "$run/cluster.env" ] || fail "a cluster is there already; down.sh --delete first"

mesohub() { timeout 600 java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx256m -jar "$run/mesohub.jar" "$@"; }
at() { awk '$1 == "listen:" { print $2 }' "$run/node$1/node.yaml"; }
all_rows() { mesohub get -q --raw --node "$(at "$1")" --from 1970-01-02 --to 2100-01-01 | cksum; }
start_up_to() {
  sed -i "s/^count=.*/count=$1/" "$run/cluster.env"
  "$here/up.sh" >/dev/null
}

mkdir -p "$run"
take_jar anew
make_cluster 5 0 ''
# Each names itself and the first one, which is the one that clients know.
for number in 1 2 3 4 5; do
  sed -i -E "/- \{id: node/{/id: node(1|$number),/!d}" "$run/node$number/node.yaml"
done
sed -i '2,$d' "$run/nodes.tsv"
# The first one runs alone before it becomes a member.
cp "$run/node1/node.yaml" "$run/node1/member.yaml"
sed -i -E '/members:|replication:|- \{id: node|^tls:/d' "$run/node1/node.yaml"
start_up_to 1
"$here/kill.sh" --gently 1
mv "$run/node1/member.yaml" "$run/node1/node.yaml"
start_up_to 1

"$here/load.sh" "$minutes" --seed "$seed" &
load=$!
sleep 15
for number in 2 3 4 5; do
  echo "$(date +%T) node$number comes"
  start_up_to "$number"
  mesohub node add "$run/node$number/node.yaml" --node "$(at 1)"
done
mesohub status --node "$(at 1)"
for number in 2 3; do
  echo "$(date +%T) node$number goes"
  mesohub node remove "node$number" --node "$(at 1)"
  "$here/kill.sh" --gently "$number"
done
kill -0 "$load" 2>/dev/null || fail "the load had ended before the changes; give it more --minutes"
wait "$load"

before=$(all_rows 1)
"$here/kill.sh" 1
for number in 4 5; do
  after=$(all_rows "$number")
  [ "$after" = "$before" ] || fail "node$number answers otherwise than node1 did: checksum and bytes are $after, not $before"
done
echo "node4 and node5 answer as node1 did, ${before#* } bytes"
"$here/down.sh" --delete
