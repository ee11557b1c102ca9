#!/usr/bin/env bash
# Writes the fixture of DisclosureUpgradeIT with the jar of release 0.5.0: a data folder and a backup with two public networks, a shared
# one and a private one. The data is generated.
#   deploy/fixture-published.sh JAR
set -euo pipefail
[ $# -eq 1 ] || { echo "usage: deploy/fixture-published.sh JAR" >&2; exit 2; }
jar=$(readlink -f "$1")
target="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)/src/test/resources/org/mesohub/node/migration/formats/published.zip"
work=$(mktemp -d)
cd "$work"
printf '%s\n' 'listen: 127.0.0.1:0' 'data: data' 'cluster: {id: lab}' \
  'security: {tokens: [{principal: ops, token: ops-token, rights: [read, put, delete, curate, admin]}]}' >node.yaml
touch node.log
java -XX:TieredStopAtLevel=1 -Xmx512m -jar "$jar" serve --config node.yaml 2>node.log &
node=$!
trap 'kill -9 "$node" 2>/dev/null || true; rm -rf "$work"' EXIT
until MESOHUB_NODE=$(grep -o 'gRPC and HTTP on [0-9.:]*' node.log | grep -o '[0-9.:]*$'); do
  kill -0 "$node"
  sleep 0.2
done
export MESOHUB_NODE MESOHUB_TOKEN=ops-token
mesohub() { java -XX:TieredStopAtLevel=1 -jar "$jar" "$@"; }

{
  echo 'network,station,time,air_temperature[Cel],indoor_temperature[Cel],pond[m]'
  printf '%s,A,2024-07-01T00:00Z,10.5,21.37,0.77\n' home school farm vault
} | mesohub put - --source rows
mesohub station note home/A 'Gate code 1234'
mesohub station set home/A --attribute phone=555-0100
mesohub access publish home
mesohub access publish school --indoor show
mesohub peer separate hub --in-advance --share farm
mesohub backup "$work/backup"
kill "$node"
wait "$node" || true
rm -f "$target" data/spare data/raft/*/in_use.lock # the last are ballast, and the name of this machine
jar --create --no-manifest --file "$target" data backup
