#!/usr/bin/env bash
# Injects faults into the test cluster under load, then checks the recorded history (run/history.ndjson). Exits with 0 if it passes.
#   chaos.sh [--minutes N] [--seed S] [--scenario NAME,...] [--writers N] [--readers N] [--pause MS] [--big N]
# Scenarios (default: all that the cluster allows): kill-leader kill-follower kill-two kill-all pause-2s pause-5s pause-15s leader-alone
# follower-alone leader-in-minority bridge flapping cut-80s slow-link disk-full no-room disk-read-only fsync-fails chunk-bit-flipped
# log-bit-flipped folder-lost rolling-restart leader-ends-gently; none: just load.
# --pause: mean milliseconds between two operations of a client (20). --big: one put in so many has 20,000 rows (100; 0: none).
# --times random: those rows are of random minutes of one day, which is read whole for each such put (forward: each 5 min after the last).
# --terms any: with no faults of its own, the leader may change all the same: somebody else breaks things (same).
# MESOHUB_TEST_JVM: options of the nodes. Without it they have heaps of 1 GiB and, on fewer than 4 cores, -XX:TieredStopAtLevel=1.
# MESOHUB_TEST_FOLLOWER_READS=true: in the cluster that it makes, followers answer reads.
# MESOHUB_CHAOS_HEAP: memory of clients and checker (1g), for long runs of many clients.
# Without a cluster it makes one of three nodes: as root with namespaces and small disks, and removes it when all was good.
set -euo pipefail
# shellcheck source=test-cluster/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
seed=$((RANDOM * 32768 + RANDOM))
words=()
while [ $# -gt 0 ]; do
  case "$1" in
    --seed) seed=${2:?--seed wants a number} ;;
    --minutes | --scenario | --writers | --readers | --pause | --big | --times | --terms) words+=("${1#--}=${2:?$1 wants a value}") ;;
    *) fail "'$1': see the head of this script" ;;
  esac
  shift 2
done
tool_tier=4
if [ -z "${MESOHUB_TEST_JVM:-}" ]; then
  export MESOHUB_TEST_JVM="-Xmx1g -XX:MaxMetaspaceSize=160m"
  if [ "$(getconf _NPROCESSORS_ONLN)" -lt 4 ]; then
    echo "fewer than 4 cores: clients, and nodes that start from now on, run without the JVM's second compiler; see README.md"
    MESOHUB_TEST_JVM+=" -XX:TieredStopAtLevel=1"
    tool_tier=1
  fi
fi
made=0
if [ ! -f "$run/cluster.env" ]; then
  made=1
  if [ "$(id -u)" -eq 0 ] && (need_tools) 2>/dev/null; then
    "$here/up.sh" 3 --netns --disk 1g --archive
  else
    "$here/up.sh" 3 --archive
  fi
fi
load_cluster
"$here/heal.sh" >/dev/null
"$here/up.sh" >/dev/null
# A machine may have strace and forbid it.
programs=()
! strace -o /dev/null true 2>/dev/null || programs+=(strace)
for program in perl python3; do
  ! command -v "$program" >/dev/null || programs+=("$program")
done
# Runs where clients are; its child scripts find the namespaces from there too.
code=0
tool_heap=${MESOHUB_CHAOS_HEAP:-1g} java_tool org.mesohub.chaos.Chaos run="$run" scripts="$here" seed="$seed" netns="$netns" disk="$disk" programs="${programs[*]}" "${words[@]}" || code=$?
if [ "$made" = 1 ] && [ "$code" = 0 ]; then
  "$here/down.sh" --delete
fi
exit "$code"
