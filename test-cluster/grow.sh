#!/usr/bin/env bash
# Grows a node to three as docs/operations/cluster.md says, while it is fed through conf/nginx.conf. Then kills the leader, replaces it,
# renumbers all members, and checks that every acknowledged row is present. Each node has a network namespace. Exits with 0 if all passes.
# Needs root, ip, iptables, nginx and curl. Environment: MESOHUB_TEST_RUN (run), which gets a folder grow/; MESOHUB_JAR.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
run=$(realpath -m "${MESOHUB_TEST_RUN:-$here/run}/grow")
jar=$(realpath -m "${MESOHUB_JAR:-$here/../target/mesohub.jar}")
# shellcheck source=test-cluster/expect.sh
. "$here/expect.sh"
[ -f "$jar" ] || { echo "grow.sh: no $jar; mvn -q -Pfast package -DskipTests makes it" >&2; exit 1; }
[ "$(id -u)" -eq 0 ] || { echo "grow.sh: it needs root" >&2; exit 1; }
hash ip iptables nginx curl
java=(java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx384m -jar "$jar")
url=https://127.0.0.1
declare -A pid
export MESOHUB_TOKEN=

# on MACHINE ARGUMENT...: the command line there. Machine 0 has nginx and the clients.
on() { (cd "$run/$1" && ip netns exec "mh-grow$1" "${java[@]}" "${@:2}"); }
client() { on 0 "$@" --node $url --ca authority.pem; }
fetch() { ip netns exec mh-grow0 curl --noproxy '*' -fgs -m 60 --cacert "$run/0/authority.pem" -H "Authorization: Bearer $MESOHUB_TOKEN" "$url$1" "${@:2}"; }
ready() { ip netns exec "mh-grow$1" curl --noproxy '*' -si -m 10 http://127.0.0.1:8080/health/ready; }

start() { # machine, option...
  (cd "$run/$1" && exec ip netns exec "mh-grow$1" "${java[@]}" serve "${@:2}") >>"$run/$1.log" 2>&1 &
  pid[$1]=$!
}

stop() { # name, signal
  kill "-${2:-TERM}" "${pid[$1]}" 2>/dev/null || true
  wait "${pid[$1]}" 2>/dev/null || true
  unset "pid[$1]"
}

clean_up() {
  local name
  for name in "${!pid[@]}"; do stop "$name" KILL; done
  for name in 0 1 2 3; do ip netns del "mh-grow$name" 2>/dev/null || true; done
}

# Gives the machines the addresses of a /24, and starts nginx for them.
number() {
  local n
  for n in 0 1 2 3; do
    ip -n "mh-grow$n" addr flush dev lan
    ip -n "mh-grow$n" addr add "$1.1$n/24" dev lan
  done
  {
    echo "daemon off; master_process off; pid $run/nginx.pid; events {} http { access_log off;"
    for n in client_body proxy fastcgi uwsgi scgi; do echo "${n}_temp_path $run/0/$n;"; done
    sed -E "s/n([123])\.example\.org/$1.1\1/; s|/etc/ssl/certs/weather.pem|$run/0/web.pem|; s|/etc/ssl/private/weather.key|$run/0/web-key.pem|" "$here/../conf/nginx.conf"
    echo "}"
  } >"$run/nginx.conf"
  ip netns exec mh-grow0 nginx -e "$run/nginx.log" -c "$run/nginx.conf" &
  pid[nginx]=$!
}

# Puts a station at a time, and records the acknowledged rows. Every tenth put is large enough to be stored as chunks.
feed() {
  local n
  for ((n = 0; ; n++)); do
    awk -v n=$n 'BEGIN { srand(n); for (i = 0; i < (n % 10 ? 5 : 40000); i++)
      printf "S%d,2024-01-%02dT%02d:%02d:%02dZ,%d.%03d1\n", n, 1 + n % 28, i / 3600, i / 60 % 60, i % 60, 30 * rand(), 1000 * rand() }' >"$run/rows"
    if sed '1i station,time,air_temperature[degC]' "$run/rows" | fetch /observations --data-binary @- -H 'Content-Type: text/csv' -o /dev/null; then
      cat "$run/rows" >>"$run/acknowledged"
      echo "$n" >>"$run/puts"
    fi
    [ ! -e "$run/enough" ] || return 0
    sleep 1
  done
}

is_fed() { : >"$run/puts" && eventually "$1: small and large puts succeed" '(?=.*0 )(?=.*[1-9] )' cat "$run/puts"; }
is_safe() { within 300 "$1" 'survives 1 failure' client status; }

trap clean_up EXIT
clean_up
rm -rf "$run"
for n in 0 1 2 3; do
  mkdir -p "$run/$n"
  ip netns add "mh-grow$n"
  if [ $n = 0 ]; then
    ip -n mh-grow0 link add lan type bridge
  else
    ip -n mh-grow0 link add "to$n" up master lan type veth peer name lan netns "mh-grow$n"
  fi
  ip -n "mh-grow$n" link set lo up
  ip -n "mh-grow$n" link set lan up
done
on 0 cert authority -o .
on 0 cert node web --host 127.0.0.1 --authority . -o .
number 10.81.0

echo "== One node"
start 1
eventually "it is ready" '^HTTP/1.1 200' ready 1
MESOHUB_TOKEN=$(on 1 token create ops --rights read,put,delete,curate,admin)
stop 1
start 1 --listen 0.0.0.0:8080
feed &
pid[feed]=$!
is_fed "standalone"

echo "== A join waits at a firewall"
invitation=$(on 1 node invite)
ip netns exec mh-grow2 iptables -A INPUT -p tcp --dport 7301 -j DROP
start 2 --join "$invitation"
eventually "it names the port" '10.81.0.12:7301' cat "$run/2.log"
is_fed "meanwhile"
ip netns exec mh-grow2 iptables -F

echo "== Three nodes"
eventually "node2 joins" 'joined \S+ as node2' cat "$run/2.log"
check "status warns at two members" 'survives 0 failures.*two' client status
start 3 --join "$(client node invite)"
is_safe "three members survive a failure"
for n in 2 3; do eventually "node$n is ready" '^HTTP/1.1 200' ready $n; done

echo "== The founder is killed while it leads, and replaced"
client leader transfer node1
stop 1 KILL
is_fed "without it"
check "status shows the risk" 'survives 0 failures' client status
client node remove node1
rm -rf "$run/1/data"
start 1 --join "$(client node invite)"
is_safe "node4 has replaced it"

echo "== All members get new addresses"
for name in 1 2 3 nginx; do stop $name; done
number 10.82.0
for n in 1 2 3; do
  on $n node renumber node4=10.82.0.11 node2=10.82.0.12 node3=10.82.0.13
  start $n
done
is_fed "renumbered"
is_safe "all members are back"

echo "== One member gets a new address while the others run"
stop 2
ip -n mh-grow2 addr flush dev lan
ip -n mh-grow2 addr add 10.82.0.22/24 dev lan
on 2 node renumber node2=10.82.0.22
client node add "$run/2/data"
start 2
is_safe "node2 is back"

echo "== Every acknowledged row is present, without node2"
touch "$run/enough"
wait "${pid[feed]}"
unset 'pid[feed]'
stop 2 KILL
eventually "the rows are read" '^200 0' fetch '/erddap/tabledap/observations.csv0?station,time,air_temperature' -o "$run/stored" -w '%{http_code} %{exitcode}'
export LC_ALL=C
check "$(wc -l <"$run/acknowledged") rows, none missing" '^0 ' wc -l <(comm -23 <(sort "$run/acknowledged") <(sort "$run/stored"))
