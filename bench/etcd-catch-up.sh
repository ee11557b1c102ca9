#!/usr/bin/env bash
# etcd-catch-up.sh BYTES FOLDER: the peer of replicas.sh. Fills three nodes of etcd 3.4 with so many random bytes, replaces a follower by an
# empty member, and prints the seconds from that one's start until it has the last value. FOLDER is made and removed.
set -euo pipefail
[ $# = 2 ] || { echo "usage: etcd-catch-up.sh BYTES FOLDER" >&2; exit 2; }
value_bytes=262144
values=$((($1 + value_bytes - 1) / value_bytes)) work=$2
here=$(dirname "${BASH_SOURCE[0]}")
clients=() peers=() pids=() members=
for n in 0 1 2; do
  clients[n]=http://127.0.0.1:$(java "$here/FreePort.java") peers[n]=http://127.0.0.1:$(java "$here/FreePort.java")
  members+=${members:+,}n$n=${peers[n]}
done
start() { # node, new|existing
  etcd --name "n$1" --data-dir "$work/n$1" --listen-client-urls "${clients[$1]}" --advertise-client-urls "${clients[$1]}" \
    --listen-peer-urls "${peers[$1]}" --initial-advertise-peer-urls "${peers[$1]}" --initial-cluster "$members" --initial-cluster-state "$2" \
    >>"$work/n$1.log" 2>&1 &
  pids[$1]=$!
}
at() { ETCDCTL_API=3 etcdctl --endpoints "${clients[$1]}" "${@:2}"; }
await() {
  local end=$((SECONDS + 60))
  until "$@" >"$work/last.log" 2>&1; do
    [ $SECONDS -lt $end ] || { echo "etcd-catch-up.sh: $* fails after a minute: $(cat "$work/last.log")" >&2; exit 1; }
    sleep 0.02
  done
}
has_all() { [ -n "$(at "$1" get --consistency=s --keys-only "key$values")" ]; }
mkdir "$work"
trap 'kill -9 "${pids[@]}" 2>/dev/null; wait 2>/dev/null; rm -r "$work"' EXIT
for n in 0 1 2; do start $n new; done
await at 0 endpoint health
for i in $(seq "$values"); do head -c $value_bytes /dev/urandom | at 0 put "key$i" >/dev/null; done

lost=0
[ "$(at 0 endpoint status | cut -d, -f5)" = " false" ] || lost=1
await at 2 member remove "$(at $lost endpoint status | cut -d, -f2 | tr -d ' ')"
kill -9 "${pids[lost]}" 2>/dev/null || true
wait "${pids[lost]}" 2>/dev/null || true
rm -r "$work/n$lost"
await at 2 member add "n$lost" --peer-urls "${peers[lost]}"
began=$(date +%s%N)
start $lost existing
await has_all $lost
awk "BEGIN { printf \"%.3f\n\", ($(date +%s%N) - $began) / 1e9 }"
