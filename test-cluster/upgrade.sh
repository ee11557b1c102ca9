#!/usr/bin/env bash
# Tests a rolling upgrade under load: three nodes of an older release, restarted with this one in turn, the leader last;
# the history of all clients is checked at the end. Exits with 0 when nothing was wrong.
#   upgrade.sh OLD_JAR [--minutes N] [--seed S]
# The new release is MESOHUB_JAR, or target/mesohub.jar. The cluster is of its own and removed when all was good.
set -euo pipefail
# shellcheck source=test-cluster/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
old=${1:?upgrade.sh wants the jar of the older release}
shift
minutes=6 seed=1
while [ $# -gt 0 ]; do
  case "$1" in
    --minutes) minutes=${2:?--minutes wants a number} ;;
    --seed) seed=${2:?--seed wants a number} ;;
    *) fail "'$1': expected --minutes N or --seed S" ;;
  esac
  shift 2
done
new=${MESOHUB_JAR:-$root/target/mesohub.jar}
[ -f "$old" ] && [ -f "$new" ] || fail "there is no $old or no $new"
[ ! -f "$run/cluster.env" ] || fail "a cluster is there already; down.sh --delete first"

MESOHUB_TOOLS_JAR=$(readlink -f "$new")
export MESOHUB_TOOLS_JAR
MESOHUB_JAR=$old "$here/up.sh" 3
load_cluster
"$here/load.sh" "$minutes" --seed "$seed" &
load=$!
sleep 15
lead=
for _ in $(seq 10); do
  lead=$(leader) && break
  sleep 3
done
[ -n "$lead" ] || fail "no leader is known now"
# Beside the old one, which the nodes that run have open.
cp "$new" "$run/mesohub.jar.part"
mv "$run/mesohub.jar.part" "$run/mesohub.jar"
for number in $(nodes_of all | grep -vx "$lead") "$lead"; do
  echo "node$number: $(date +%T) from the older release to this one"
  "$here/kill.sh" --gently "$number"
  "$here/up.sh" --wait 180
  sleep 10
done
code=0
kill -0 "$load" 2>/dev/null || { echo "upgrade.sh: the load ended before the last node was upgraded; give more --minutes" >&2; code=1; }
wait "$load" || code=$?
for number in $(nodes_of all); do
  members=$run/node$number/data/raft/members
  [ ! -f "$members" ] || echo "node$number knows $(grep -c '^members' "$members") members"
done
[ "$code" != 0 ] || "$here/down.sh" --delete
exit "$code"
