#!/usr/bin/env bash
# Runs three members that are configured by hand, with TLS, on loopback, and replaces the feed's token and all certificates under load.
# Clients do not retry. Exits with 0 if no request failed, every put is stored and a subscription stayed open.
set -euo pipefail
# Discovery needs each node's address on an interface, so they get a network namespace.
[ "${1:-}" = --inside ] || exec unshare --map-root-user --net "${BASH_SOURCE[0]}" --inside
ip link set lo up
for n in 1 2 3; do ip address add "127.0.77.$n/32" dev lo; done
# shellcheck source=test-cluster/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
jar=$(readlink -f "${MESOHUB_JAR:-$root/target/mesohub.jar}")
work=$(mktemp -d)
cd "$work"
nodes=() clients=()
trap 'jobs -p | xargs -r kill 2>/dev/null; wait' EXIT

host() { echo "127.0.77.$1"; }
request() { curl -sS --fail-with-body --noproxy '*' --cacert authority.pem "https://$(host "$1"):8080$2" "${@:3}"; }
secret() { od -An -N16 -tx8 /dev/urandom | tr -d ' '; }

await() {
  for _ in $(seq 120); do
    "$@" >/dev/null 2>&1 && return
    sleep 1
  done
  fail "timed out on: $*; the logs are in $work"
}

issue_certificates() {
  for n in 1 2 3; do
    java -jar "$jar" cert node "n$n" --host "$(host "$n")" --authority . -o issued >/dev/null
  done
  mv issued/* .
}

reloads=0
all_reloaded() { [ "$(grep -c '"action":"reload".*"outcome":"OK"' audit.log)" = "$reloads" ]; }
reload() {
  reloads=$((reloads + 3))
  kill -HUP "${nodes[@]}"
  await all_reloaded
  sleep 5
}

client() {
  local n=$1 name=$2 i=0
  while [ ! -f stop ]; do
    i=$((i + 1))
    printf 'station,time,TMPF\n%s,2024-01-01T00:00Z,%s\n' "$name$i" "$i" |
      request "$n" '/observations?network=mesonet' -m 30 -H "Authorization: Bearer $(cat current.token)" --data-binary @- >"$name.out"
    echo "$name$i" >>acknowledged
    request "$n" "/erddap/tabledap/observations.csv0?station&station=%22$name$i%22" -m 30 >"$name.out"
    grep -q "^$name$i" "$name.out"
  done
}

java -jar "$jar" cert authority -o . >/dev/null
issue_certificates
cat >node.yaml <<'EOF'
node: {id: n${NODE}, number: ${NODE}}
data: data${NODE}
listen: 127.0.77.${NODE}:8080
cluster:
  id: west
  members:
    - {id: n1, number: 1, host: 127.0.77.1, discoveryPort: 5701, busPort: 7201, internalPort: 7301, public: "127.0.77.1:8080"}
    - {id: n2, number: 2, host: 127.0.77.2, discoveryPort: 5701, busPort: 7201, internalPort: 7301, public: "127.0.77.2:8080"}
    - {id: n3, number: 3, host: 127.0.77.3, discoveryPort: 5701, busPort: 7201, internalPort: 7301, public: "127.0.77.3:8080"}
tls:
  certificate: n${NODE}.pem
  key: n${NODE}-key.pem
  authority: authority.pem
  public: {certificate: n${NODE}.pem, key: n${NODE}-key.pem}
security:
  rateLimit: {burst: 1000000}
  anonymous: [read]
  tokens:
    - {principal: ops, tokenFile: ops.token, rights: [read, put, delete, curate, admin]}
    - {principal: feed, tokenFile: feed.token, rights: [read, put], networks: [mesonet]}
federation: {policies: {partner: private}}
metrics: {requireToken: true}
log: {audit: audit.log}
EOF
grep -oE '[a-z]+\.token' node.yaml | while read -r file; do secret >"$file"; done
secret >next.token
cp feed.token current.token
for n in 1 2 3; do
  NODE=$n env --default-signal=HUP java "${jvm[@]}" -jar "$jar" serve --config node.yaml >"n$n.log" 2>&1 &
  nodes+=($!)
done
for n in 1 2 3; do await request "$n" /health/ready; done

request 1 '/events?station&.since=0' -N >events 2>events.log &
for n in 1 2 3; do
  for name in A B; do
    client "$n" "N$n$name" &
    clients+=($!)
  done
done
sleep 10

sed -i '/feed\.token/{p;s/feed\.token/next.token/}' node.yaml
reload
cp next.token switched.token && mv switched.token current.token
issue_certificates
reload
sed -i '/feed\.token/d' node.yaml
reload
touch stop
for pid in "${clients[@]}"; do wait "$pid" || fail "a request failed; the logs and last responses are in $work"; done

for n in 1 2 3; do
  request "$n" /health/ready --pinnedpubkey "sha256//$(openssl pkey -in "n$n-key.pem" -pubout -outform der | openssl sha256 -binary | base64)" \
    >/dev/null || fail "n$n does not present its new certificate"
  [[ $(request "$n" "/v2/networks?token=$(cat feed.token)" 2>&1) == *"unknown token"* ]] || fail "n$n still accepts the old token"
done
request 1 '/erddap/tabledap/observations.csv0?station' | tr -d '\r' | sort | cmp - <(sort acknowledged) || fail "stored and acknowledged rows differ"
await grep -q "\"$(tail -n 1 acknowledged)\"" events
echo "GOOD: $(wc -l <acknowledged) puts and as many anonymous reads, none failed"
kill "${nodes[@]}"
wait
rm -r "$work"
