#!/usr/bin/env bash
# Runs three members in network namespaces, each with its own /etc/hosts: n1 has Debian's entry for its name, n2 is behind 1:1 NAT and
# cannot reach its public address, and n3 moves to another address. Members also restart while another one hangs.
# Needs iptables and curl. Exits with 0 if every member accepts puts after each step, and all rows are stored.
set -euo pipefail
[ "${1:-}" = --inside ] || exec unshare --map-root-user --net --mount "${BASH_SOURCE[0]}" --inside
jar=$(readlink -f "${MESOHUB_JAR:-$(dirname "${BASH_SOURCE[0]}")/../target/mesohub.jar}")
mesohub=(java -Xmx400m -XX:TieredStopAtLevel=1 -jar "$jar")
work=$(mktemp -d)
cd "$work"
pid=()
rows=0
trap 'kill -9 "${pid[@]}"; [ ! -d "$work" ] || echo "logs are in $work"' EXIT

# This namespace is the router.
mount -t tmpfs tmpfs /run
echo 1 >/proc/sys/net/ipv4/ip_forward
for n in 1 2 3; do
  ip netns add "n$n"
  ip link add name "to$n" type veth peer name eth0 netns "n$n"
  ip address add "10.0.$n.1/24" dev "to$n"
  ip link set "to$n" up
  ip -n "n$n" -batch - <<<"link set lo up
link set eth0 up
address add 10.0.$n.2/24 dev eth0
route add default via 10.0.$n.1"
done
iptables -t nat -A PREROUTING ! -i to2 -d 192.0.2.2 -j DNAT --to 10.0.2.2
iptables -t nat -A POSTROUTING -s 10.0.2.2 -j SNAT --to 192.0.2.2
iptables -A FORWARD -d 10.0.2.2 -m conntrack ! --ctstate DNAT,SNAT -j DROP

write_hosts() { # address of n3
  printf '%s\n' '127.0.0.1 localhost' '10.0.1.2 n1' '192.0.2.2 n2' "$1 n3" | tee hosts2 hosts3 | sed s/10.0.1.2/127.0.1.1/ >hosts1
}

start() {
  # shellcheck disable=SC2016
  ip netns exec "n$1" sh -c 'mount --bind "$0" /etc/hosts && exec "$@"' "hosts$1" "${mesohub[@]}" serve --config "n$1.yaml" >>"n$1.log" 2>&1 &
  pid[$1]=$!
}

crash() {
  kill -9 "${pid[$1]}"
  wait "${pid[$1]}" 2>/dev/null || true
}

request() { # member, path, options of curl
  ip netns exec "n$1" curl -sS --fail-with-body --noproxy '*' -m 60 "http://127.0.0.1:8080$2" "${@:3}"
}

await() { # description, command
  local began=$SECONDS
  until "${@:2}" >attempt.log 2>&1; do
    ((SECONDS - began < 300)) || { echo "timed out: $1" >&2; exit 1; }
    sleep 0.5
  done
  echo "$1: after $((SECONDS - began)) s"
}

# A put is too large for the log, so its chunks need the internal ports.
put() { # description, members
  local n
  for n in "${@:2}"; do
    awk -v from="$rows" 'BEGIN { for (i = from; i < from + 50000; i++) print "w,station=A temperature_C=" rand() * 30, 1700000000 + i }' >rows
    await "$1, put at n$n" request "$n" '/write?db=home&precision=s' --data-binary @rows
    rows=$((rows + 50000))
  done
}

"${mesohub[@]}" cert authority -o authority >/dev/null
for n in 1 2 3; do
  "${mesohub[@]}" cert node "n$n" --host "n$n" --authority authority -o nodes >/dev/null
  cat >"n$n.yaml" <<YAML
node: {id: n$n, number: $n}
data: data$n
listen: 127.0.0.1:8080
tls: {certificate: nodes/n$n.pem, key: nodes/n$n-key.pem, authority: authority/authority.pem}
cluster:
  id: west
  members:
$(for m in 1 2 3; do echo "    - {id: n$m, number: $m, host: n$m, discoveryPort: 5701, busPort: 7201, internalPort: 7301, public: 'n$m:8080'}"; done)
YAML
done
write_hosts 10.0.3.2
for n in 1 2 3; do start "$n"; done
put 'first start' 1 2 3

# The address vanishes before the process ends, so the others' connections stay open.
ip -n n3 address flush dev eth0
crash 3
ip -n n3 address add 10.0.3.3/24 dev eth0
ip -n n3 route add default via 10.0.3.1
write_hosts 10.0.3.3
start 3
put 'n3 moved' 3

echo '  bind: 10.0.2.2' >>n2.yaml
for hung in 1 3; do
  kill -STOP "${pid[hung]}"
  put "n$hung hangs" 2
  crash 2
  start 2
  put "n2 restarted while n$hung hangs" 2 $((4 - hung))
  kill -CONT "${pid[hung]}"
  put "n$hung resumed" "$hung"
done

stored=$(ip netns exec n1 "${mesohub[@]}" get --from 2023-11-01 --to 2023-12-01 --format csv | tail -n +2 | wc -l)
echo "$stored of $rows rows are stored"
[ "$stored" = "$rows" ]
rm -r "$work"
