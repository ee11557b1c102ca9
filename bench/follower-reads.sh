#!/usr/bin/env bash
# Measures the uncached HTTP reads of three members with cluster.followerReads, each limited to the same CPU share; writes
# bench/out/follower-reads.md. One member's rate is that of a follower, which answers all that it receives. Needs h2load, and the right
# to create cgroups (v1 or v2).
# Environment: PERCENT (50) of a core for each member, WARM_S (70) without that limit, RUN_S (12) of each load, CLIENTS (24), STATIONS (40),
# CGROUP: the parent of the members' cgroups (v1: this process's; v2: the root), JAR: another jar of the product, HEAP (1g) of each node.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
jar=${JAR:-$PWD/target/mesohub.jar} work=$PWD/bench/out/follower-reads
percent=${PERCENT:-50} seconds=${RUN_S:-12} clients=${CLIENTS:-24} period_us=20000
export MESOHUB_JAR=$jar MESOHUB_TEST_RUN=$work MESOHUB_TEST_JVM="-Xmx${HEAP:-1g} ${MESOHUB_TEST_JVM:-}" MESOHUB_TEST_FOLLOWER_READS=true
fail() { echo "follower-reads.sh: $*" >&2; exit 1; }
mesohub() { java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -jar "$jar" "$@"; }
address() { sed -n "$1p" "$work/nodes.tsv" | cut -f3; }
await_leader() { test-cluster/up.sh 3 --wait 300 | awk '$3 == "LEADER" { sub(/^node/, "", $1); print $1 }'; }
command -v h2load >/dev/null || fail "h2load is missing: install nghttp2-client"

if [ -f /sys/fs/cgroup/cgroup.controllers ]; then
  parent=${CGROUP:-/sys/fs/cgroup}
  grep -qw cpu "$parent/cgroup.subtree_control" || fail "$parent gives its children no cpu controller: set CGROUP to one that does"
  limit() { echo "$((period_us * percent / 100)) $period_us" >"$1/cpu.max"; }
else
  parent=${CGROUP:-/sys/fs/cgroup/cpu$(awk -F: '$2 ~ /(^|,)cpu(,|$)/ { print $3 }' /proc/self/cgroup)}
  limit() { echo "$period_us" >"$1/cpu.cfs_period_us" && echo "$((period_us * percent / 100))" >"$1/cpu.cfs_quota_us"; }
fi
group=$parent/mesohub-bench-$$
clean_up() {
  test-cluster/kill.sh all >/dev/null || true
  for number in 1 2 3; do
    # The last threads of a process outlive its first.
    for _ in $(seq 50); do grep -q . "$group-$number/cgroup.procs" || break; sleep 0.1; done
    rmdir "$group-$number"
  done
  rm -rf "$work"
}
mkdir "$group"-{1,2,3} || fail "cannot create cgroups in $parent: run as root, or set CGROUP"
trap clean_up EXIT
rm -rf "$work"
leader=$(await_leader)
mesohub generate --mesonet --stations "${STATIONS:-40}" --to 2025-01-01 -q -o "$work/files" >/dev/null
mesohub put -q --node "$(address "$leader")" "$work/files" >/dev/null
mesohub compact --node "$(address "$leader")" >/dev/null
for month in 1 2 3 4 5 6 7 8; do
  from=2024-0$month-01 to=2024-0$((month + 1))-01
  echo "http://node/stats.csv?var=air_temperature&stat=min,mean,max&every=day&from=$from&to=$to"
  echo "http://node/stats.csv?var=air_temperature&stat=p10,median,p90&every=month&from=$from"
  echo "http://node/stats.csv?var=precipitation&every=month&from=$from&to=$to"
  echo "http://node/erddap/tabledap/observations.csv?&time%3E=$from&time%3C2024-0$month-02"
done >"$work/urls"

# rate SECONDS NODE...: successful reads per second, and other responses, with the clients divided among the nodes.
rate() {
  for number in "${@:2}"; do
    h2load --h1 -D "$1" -c $((clients / ($# - 1))) -H 'cache-control: no-cache' -B "http://$(address "$number")" -i "$work/urls" &
  done | awk -v s="$1" '/^status codes/ { ok += $3; bad += $5 + $7 + $9 } END { print ok / s, bad }'
}
rate "${WARM_S:-70}" 1 2 3 >/dev/null
leader=$(await_leader)
for number in 1 2 3; do
  limit "$group-$number"
  cut -d' ' -f1 "$work/node$number/pid" >"$group-$number/cgroup.procs"
done
spread=$(rate "$seconds" 1 2 3)
through=$(rate "$seconds" "$leader")
one=$(rate "$seconds" $((leader % 3 + 1))) # last, when its code is warmest
row() { awk -v what="$1" -v one="${one% *}" '{ printf "| %s | %.1f | %.2f | %d |\n", what, $1, $1 / one, $2 }' <<<"$2"; }
{
  echo "| $clients clients, $percent % of a core for each member | reads/s | × one member | errors |"
  echo "|---|---|---|---|"
  row "one member" "$one"
  row "three, all clients at the leader" "$through"
  row "three, clients at all members" "$spread"
} | tee bench/out/follower-reads.md
