#!/usr/bin/env bash
# Measures small puts, linearizable reads, failover and memory of a cluster of three, a single node and etcd 3.4, in turns in one run, all
# with fsync on this machine's disk; writes bench/out/cluster.md. Needs etcd: apt-get install etcd-server etcd-client.
# Environment: ROUNDS (3), WARMUP (6 rounds before them: three JVMs compile for minutes on two cores), DURATION (5 s of each series), KILLS (20 of the leader), STORES
# (one,three,etcd,etcd-quick: those to measure; etcd-quick has a heartbeat of 30 ms and elections after 300 ms), SERIES
# (put1,put16,put128,feed128,get1,get128: what, by how many clients), IDLE (120 s until memory is measured again), JAR: another jar of the product.
#
# Method: one gRPC client has four connections to the leader. A put has about 1 KB: 22 rows with an idempotency key, each client on its own
# day, or one of 1,000 keys of etcd. In a feed, all clients write to one day. A get is a linearizable read of one row or key, which the
# result cache serves. Failover is the time from a SIGKILL of the leader to the next acknowledged put. etcd runs while Mesohub may still be
# compacting, which flatters Mesohub.
# Limits: many puts are CPU-bound, since Mesohub encodes and rewrites rows where etcd stores bytes. One client waits for thread handoffs in
# three processes. Most of a failover is the first put of the new leader, in a cold JVM.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
root=$PWD
out=$root/bench/out
jar=${JAR:-$root/target/mesohub.jar}
stores=${STORES:-one,three,etcd,etcd-quick}
[[ $stores != *etcd* ]] || command -v etcd >/dev/null || { echo "cluster.sh: there is no etcd; apt-get install etcd-server etcd-client, or STORES=one,three" >&2; exit 1; }
[ -f "$jar" ] || mvn -q -Pfast package -DskipTests
mkdir -p "$out/cluster-classes"
rm -rf "$out/etcd" "$out/etcd-quick"
bench=bench/java/org/mesohub/cli
javac -nowarn -proc:none -cp "$jar" -d "$out/cluster-classes" "$bench"/{SmallOps,SmallNodes,EtcdNodes,ClusterBench}.java
export MESOHUB_JAR=$jar
exec java -Xmx1g -cp "$out/cluster-classes:$jar" -Dbench.out="$out" -Dbench.root="$root" -Dbench.rounds="${ROUNDS:-3}" \
  -Dbench.warmup="${WARMUP:-6}" -Dbench.seconds="${DURATION:-5}" -Dbench.idle="${IDLE:-120}" -Dbench.kills="${KILLS:-20}" -Dbench.stores="$stores" \
  -Dbench.series="${SERIES:-put1,put16,put128,feed128,get1,get128}" org.mesohub.cli.ClusterBench
