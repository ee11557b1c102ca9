#!/usr/bin/env bash
# From a fresh Debian or Ubuntu to a running node with data in it: installs a JDK (25 or newer) and Maven (3.10 or newer) where they are
# missing, builds the jar, starts a node, puts a synthetic network, and keeps the node running and the network reporting until Ctrl-C.
# The first run writes the configuration, node.yaml in the repository; later runs keep your changes to it.
#   --federation   run "mesohub demo" instead: a temporary cluster of three nodes with two partners; it ignores the variables below
#   MESOHUB_PORT   port of the node (default 8080)
#   MESOHUB_DATA   its data folder (default ./data of the repository); what is there is kept
#   MESOHUB_ONCE   set: end after the put instead of waiting for Ctrl-C
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. deploy/tools.sh
# These are meant for another cluster, which must not receive the sample.
unset MESOHUB_JOIN MESOHUB_CA

port="${MESOHUB_PORT:-8080}"
data="${MESOHUB_DATA:-$PWD/data}"
jar=target/mesohub.jar
# Without the option, the JVM warns of libraries that use Unsafe.
java=(java --sun-misc-unsafe-memory-access=allow)
start_seconds_max=120
feed_seconds=300

say() { echo "quickstart: $*" >&2; }
fail() { say "$*"; exit 1; }

# The jar is built again only when something it is made of is newer.
build() {
  if [ -f "$jar" ] && [ -z "$(find pom.xml src/main -newer "$jar" -type f -print -quit)" ]; then
    return 0
  fi
  say "building $jar (the first build downloads dependencies)"
  # Most of the compiler's own code runs for too short a time to be worth compiling well.
  MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" mvn -B -ntp -q -Pfast package -Dmaven.test.skip=true ${MAVEN_ARGS:-}
}

port_taken() { (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null; }

case "$*" in
  '') ;;
  --federation)
    install_missing
    build
    PATH="$PWD/deploy:$PATH" exec "${java[@]}" -jar "$jar" demo
    ;;
  *) fail "unknown arguments '$*'; the only option is --federation" ;;
esac

node=
feeder=
work="$(mktemp -d)"
finish() {
  [ -z "$feeder" ] || kill -TERM -- "-$feeder" 2>/dev/null || true
  if [ -n "$node" ] && kill -TERM "$node" 2>/dev/null; then
    say "stopping the node"
    wait "$node" || true
  fi
  rm -rf "$work"
}
trap finish EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

case "$port" in
  '' | *[!0-9]*) fail "MESOHUB_PORT=$port is not a port number" ;;
esac
! port_taken || fail "port $port is in use: stop the process that listens on it, or choose another port: MESOHUB_PORT=8090 deploy/quickstart.sh"
if [ -e node.yaml ] && ! { grep -q '^listen:.*MESOHUB_PORT' node.yaml && grep -q '^data:.*MESOHUB_DATA' node.yaml; }; then
  fail "$PWD/node.yaml has its own listen or data, so the sample is not loaded into that node: move the file away, or run: deploy/mesohub serve --config node.yaml"
fi

install_missing
build
mesohub() { "${java[@]}" -jar "$jar" "$@"; }

[ -e node.yaml ] || cat >node.yaml <<'END'
# The node of deploy/quickstart.sh. Add your own keys; conf/node.yaml describes them all.
# Leave these two as they are: the script takes the port and the folder from the same variables.
listen: "127.0.0.1:${MESOHUB_PORT:-8080}"
data: "${MESOHUB_DATA:-./data}"
END
# In a process group of its own, so that Ctrl-C reaches this script first and the node is ended in order.
set -m
MESOHUB_PORT="$port" MESOHUB_DATA="$data" "${java[@]}" -jar "$jar" serve --config "$PWD/node.yaml" &
node=$!
set +m

waited=0
until curl_ready="$(exec 2>/dev/null; exec 3<>"/dev/tcp/127.0.0.1/$port" &&
  printf 'GET /health/ready HTTP/1.0\r\nHost: localhost\r\n\r\n' >&3 && head -n 1 <&3)" &&
  [[ "$curl_ready" == *" 200 "* ]]; do
  kill -0 "$node" 2>/dev/null || { node=; fail "the node did not start; see its log above"; }
  [ "$waited" -lt "$start_seconds_max" ] || fail "the node is not ready after $start_seconds_max s"
  sleep 1
  waited=$((waited + 1))
done

export MESOHUB_NODE="127.0.0.1:$port"
say "generating and storing the synthetic network 'demo': 40 stations over 400 days, and one of them over five years"
generated=$(date +%s)
mesohub generate --mesonet --output "$work/demo"
mesohub generate --mesonet --quiet --stations 1 --days 1830 --output "$work/climate"
mesohub put "$work/demo" "$work/climate/weather-60min.csv"
say "the node listens on $MESOHUB_NODE (gRPC and HTTP), data in $data"
say "its configuration: $PWD/node.yaml; to reload it: kill -HUP $node"
say "the map: http://$MESOHUB_NODE/"
say "the state of each station: http://$MESOHUB_NODE/#/stations"
say "one station: http://$MESOHUB_NODE/#/station?station=demo/VALD"
say "for pandas, R or Excel: http://$MESOHUB_NODE/erddap/tabledap/network_demo.csvp?time,air_temperature&station=%22VALD%22"
say "in another terminal: java -jar $PWD/$jar overview --node $MESOHUB_NODE"
[ -z "${MESOHUB_ONCE:-}" ] || exit 0

# Without new reports, all stations would be silent within hours. The overlap is stored only once.
feed() {
  local now
  while sleep "$feed_seconds" && kill -0 "$node" 2>/dev/null; do
    now=$(date +%s)
    if mesohub generate --mesonet --quiet --hours $(((now - generated) / 3600 + 2)) --output "$work/demo" &&
      mesohub put --quiet "$work"/demo/weather-* >/dev/null; then
      generated=$now
    fi
  done
}
set -m
feed </dev/null &
feeder=$!
set +m
say "new reports follow every $((feed_seconds / 60)) minutes; press Ctrl-C to stop them and the node"
wait "$node" && code=0 || code=$?
node=
exit "$code"
