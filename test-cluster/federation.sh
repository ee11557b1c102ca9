#!/usr/bin/env bash
# Starts five single-node clusters with overlapping days and networks, and checks that a query at each returns the union of all rows.
# Exits with 0 if every check passes.
#   federation.sh [TOPOLOGY...]    default: all that this machine allows
# mesh: all are peers. ring: each forwards to the next. hub: all are peers of one hub.
# foreign: a hub, and the last cluster is queried by the 2018 contract. dialects: four simulated 2018 clusters (ForeignPeer.java).
# private: a hub, and the last cluster is behind NAT (needs root; network namespaces mh-fed, mh-nat and mh-lab).
# Environment: MESOHUB_TEST_RUN (run), which gets a folder federation/; MESOHUB_JAR (target/mesohub.jar).
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
run=${MESOHUB_TEST_RUN:-$here/run}/federation
jar=${MESOHUB_JAR:-$here/../target/mesohub.jar}
[ -f "$jar" ] || { echo "federation.sh: no $jar; mvn -q -Pfast package -DskipTests makes it" >&2; exit 1; }
# shellcheck source=test-cluster/nat.sh
. "$here/nat.sh"
names=(a b c d e)
light=(-XX:TieredStopAtLevel=1 -XX:+UseSerialGC) # most of the work here is to start
declare -A port pid
bad=0
private=0 # whether clusters are in namespaces

# Where a cluster is, and how something is run there.
host() { if [ $private = 0 ]; then echo 127.0.0.1; elif [ "$1" = e ]; then echo 10.79.0.2; else echo 10.78.0.1; fi; }
space() { if [ $private = 1 ]; then echo "ip netns exec $([ "$1" = e ] && echo mh-lab || echo mh-fed)"; fi; }
# Whether a cluster is played rather than a node.
is_played() { [ "$topology" = dialects ] && [ "$1" != a ]; }
at() {
  local prefix
  read -ra prefix < <(space "$1") || true
  "${prefix[@]}" "${@:2}"
}

finish() {
  local name
  for name in "${!pid[@]}"; do kill -TERM "${pid[$name]}" 2>/dev/null || true; done
  for name in "${!pid[@]}"; do wait "${pid[$name]}" 2>/dev/null || true; done
  pid=()
  [ $private = 0 ] || drop_spaces
}
trap finish EXIT

free_port() {
  local candidate
  while :; do
    candidate=$((20000 + RANDOM % 10000))
    (exec 3<>"/dev/tcp/127.0.0.1/$candidate") 2>/dev/null || { echo "$candidate"; return; }
  done
}

# Names of the clusters that one knows.
peers_of() {
  local topology=$1 name=$2 i
  case $topology in
    mesh) for i in "${names[@]}"; do [ "$i" = "$name" ] || echo "$i"; done ;;
    ring) for i in "${!names[@]}"; do [ "${names[$i]}" != "$name" ] || echo "${names[$(((i + 1) % ${#names[@]}))]}"; done ;;
    dialects) [ "$name" != a ] || printf '%s\n' b c d e ;;
    foreign) case $name in a) printf '%s\n' b c d e ;; e) ;; *) echo a ;; esac ;;
    hub | private) if [ "$name" = a ]; then printf '%s\n' b c d e; else echo a; fi ;;
    *) echo "federation.sh: '$topology': expected mesh, ring, hub, foreign, dialects or private" >&2; exit 1 ;;
  esac
}

config() {
  local topology=$1 name=$2 peer transit=true
  [ "$topology" != mesh ] || transit=false
  printf 'cluster: {id: %s}\ndata: %s/%s/data\nlisten: %s:%s\nfederation: {transit: %s, hops: 5, patience: 5s}\n' \
    "$name" "$run" "$name" "$(host "$name")" "${port[$name]}" "$transit"
  printf 'security:\n  tokens:\n    - {principal: user, token: token-of-user, rights: [read, put, admin]}\n'
  for peer in "${names[@]}"; do
    [ "$peer" = "$name" ] ||
      printf '    - {principal: %s, token: token-of-%s, rights: [%s]}\n' "$peer" "$peer" "$([ "$topology$name" = foreigne ] && echo read || echo peer)"
  done
  printf 'peers: %s\n' "$([ -n "$(peers_of "$topology" "$name")" ] || echo '[]')"
  for peer in $(peers_of "$topology" "$name"); do
    if [ "$topology" = private ] && [ "$peer" = e ]; then
      printf '  - {cluster: e, dial: in, token: token-of-%s}\n' "$name"
    else
      printf '  - {cluster: %s, endpoints: ["%s:%s"], token: token-of-%s%s}\n' "$peer" "$(host "$peer")" "${port[$peer]}" "$name" \
        "$(case $topology$name$peer in privatee*) echo ', dial: out' ;; foreignae | dialectsa*) echo ', dial: contract' ;; esac)"
    fi
  done
}

start() {
  local name=$1 prefix
  if is_played "$name"; then
    local -A dialect=([b]=lines [c]=pieces [d]=commas [e]=objects)
    java "${light[@]}" -Xmx128m -cp "$jar" "$here/ForeignPeer.java" "${port[$name]}" "${dialect[$name]}" "$run/$name/rows.csv" >>"$run/$name/node.log" 2>&1 &
    pid[$name]=$!
    return
  fi
  read -ra prefix < <(space "$name") || true
  "${prefix[@]}" java "${light[@]}" -Xmx192m -jar "$jar" serve --config "$run/$name/node.yaml" >>"$run/$name/node.log" 2>&1 &
  pid[$name]=$!
}

# Rows of a cluster: a network that all have, on other days and with one day in common, and one of its own on the same days, at midnight:
# clusters of 2018 return these with the day before as well.
rows_of() {
  local name=$1 number=$2 day
  echo network,station,time,TMPF
  for day in "$number" $((number + 1)); do
    echo "8,$name$day,2018-03-1${day}T12:00:00Z,$day.5"
    echo "2$number,own,2018-03-1${day}T00:00:00Z,-$day.25"
  done
}

# Key order: day, network, station, time.
in_order() { sort -t, -k3.1,3.10 -k1,1 -k2,2 -k3,3; }

is_open() { at "$1" bash -c "exec 3<>/dev/tcp/$(host "$1")/${port[$1]}" 2>/dev/null; }

# Waits until clusters answer.
await() {
  local name
  for name in "$@"; do
    for _ in $(seq 480); do
      if is_open "$name" && { is_played "$name" || on "$name" status >/dev/null 2>&1; }; then continue 2; fi
      sleep 0.25
    done
    echo "federation.sh: $name does not answer, see $run/$name/node.log" >&2
    exit 1
  done
}

verdict() { # WHAT OK
  printf '%-6s %-34s %s\n' "$topology" "$1" "$2"
  [ "$2" = yes ] || bad=1
}

# The command line as a user of a cluster has it.
on() { at "$1" env MESOHUB_TOKEN=token-of-user java "${light[@]}" -jar "$jar" "${@:2}" --node "$(host "$1"):${port[$1]}"; }

asked() { on "$1" get --from 2018-03-01 --to 2018-04-01 --var TMPF --quiet "${@:2}" 2>"$run/$1/get.err"; }

same() { if diff <(tail -n +2 <<<"$1") "$run/union" >"$run/diff"; then echo yes; else echo "NO, see $run/diff"; fi; }

topologies=("$@")
if [ $# -eq 0 ]; then
  topologies=(mesh ring hub foreign dialects)
  if can_private; then topologies+=(private); else echo "federation.sh: private is left out: it needs root, ip and iptables"; fi
fi
for topology in "${topologies[@]}"; do
  finish
  private=0
  if [ "$topology" = private ]; then
    can_private || { echo "federation.sh: private needs root, ip and iptables" >&2; exit 1; }
    private=1
    drop_spaces
    make_spaces
  fi
  rm -rf "$run"
  mkdir -p "$run"
  for name in "${names[@]}"; do port[$name]=$(free_port); done
  for i in "${!names[@]}"; do
    name=${names[$i]}
    mkdir -p "$run/$name"
    config "$topology" "$name" >"$run/$name/node.yaml"
    rows_of "$name" "$i" >"$run/$name/rows.csv"
    start "$name"
  done
  await "${names[@]}"
  : >"$run/all"
  for i in "${!names[@]}"; do
    name=${names[$i]}
    tail -n +2 "$run/$name/rows.csv" >>"$run/all"
    is_played "$name" || on "$name" put "$run/$name/rows.csv" >/dev/null
  done
  in_order <"$run/all" >"$run/union"
  sleep 3 # what a peer has got is known to others within two seconds
  for name in "${names[@]}"; do
    if [ "$topology$name" = foreigne ] || is_played "$name"; then continue; fi # these ask nobody
    verdict "default query at $name" "$(same "$(asked "$name")")"
    verdict "union at $name" "$(same "$(asked "$name" --scope all)")"
  done
  verdict "count at a" "$([ "$(asked a --scope all --count)" = "$(wc -l <"$run/union")" ] && echo yes || echo NO)"
  if [ "$topology" = private ]; then
    code=0
    at a timeout 5 bash -c "exec 3<>/dev/tcp/10.79.0.2/${port[e]}" 2>/dev/null || code=$?
    verdict "nobody can call e" "$([ "$code" != 0 ] && echo yes || echo NO)"
    # The NAT drops all connections while b asks: an answer has all rows, or says that it has not.
    (while :; do forget; sleep 4; done) &
    forgetting=$!
    silent=0
    for _ in $(seq 8); do
      code=0
      rows=$(asked b --scope all) || code=$?
      [ "$(same "$rows")" = yes ] || { [ "$code" = 1 ] && grep -q INCOMPLETE "$run/b/get.err"; } || silent=1
    done
    kill "$forgetting"
    wait "$forgetting" 2>/dev/null || true
    verdict "no row missed silently" "$([ $silent = 0 ] && echo yes || echo NO)"
    sleep 5
    verdict "union at b when e has dialled again" "$(same "$(asked b --scope all)")"
  fi
  if [ "$topology" != ring ]; then
    asking=b
    ! is_played b || asking=a
    kill -9 "${pid[e]}"
    wait "${pid[e]}" 2>/dev/null || true
    unset 'pid[e]'
    code=0
    asked $asking --scope all >/dev/null || code=$?
    verdict "$asking reports that e is missing" "$([ "$code" = 1 ] && grep -q INCOMPLETE "$run/$asking/get.err" && echo yes || echo "NO, exit code $code")"
    start e
    await e
    sleep 6
    verdict "union at $asking when e is back" "$(same "$(asked $asking --scope all)")"
  fi
  on a peer status
done
exit "$bad"
