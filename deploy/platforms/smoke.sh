# shellcheck shell=bash
# The smoke test that the scripts beside it run on their platforms: start, put, statistics, kill -9, restart, backup and restore.
# A script sources this file, installs what it needs, calls `isolate`, defines these functions, and calls `smoke`:
#   mesohub ARGUMENT...   runs the command line in $work
#   serve FOLDER          runs a node on port 8080 with its data in $work/FOLDER, and a first start that prints a token
# They need root, Debian or Ubuntu, and target/mesohub.jar.

cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit
. deploy/tools.sh

root=$PWD
tools=$root/target/tools
jar=${MESOHUB_JAR:-$root/target/mesohub.jar}
[ "$(id -u)" -eq 0 ] || tool_fail "this needs root, for its namespaces"
[ -f "$jar" ] || tool_fail "$jar is missing: run mvn -q -Pfast package -DskipTests"
mkdir -p "$tools"
install_program curl curl
install_program iproute2 ip

# Runs the script again with only loopback, its own mounts, and its own processes, which all end with it.
isolate() {
  [ -n "${MESOHUB_ISOLATED:-}" ] || MESOHUB_ISOLATED=1 exec unshare --net --mount --pid --fork --kill-child --mount-proc "deploy/platforms/${0##*/}"
  ip link set lo up
  work=$(mktemp -d)
  chmod 777 "$work"
  trap 'rm -rf "$work"' EXIT
  cd "$work" || exit
}

expect() { # what pattern command...
  local output
  output=$("${@:3}" 2>&1) || { printf '%s\n' "$output"; tail -n 30 node.log; tool_fail "$1: the command failed"; }
  grep -Eq -- "$2" <<<"$output" || { printf '%s\n' "$output"; tool_fail "$1: expected $2"; }
  echo "ok  $1 ($SECONDS s)"
}

start_node() { # folder
  : >node.log
  serve "$1" >>node.log 2>&1 </dev/null &
  node=$!
  until grep -q 'gRPC and HTTP on' node.log; do
    kill -0 "$node" 2>/dev/null || { cat node.log; tool_fail "the node did not start"; }
    sleep 1
  done
}

start_new_node() { # folder
  start_node "$1"
  until grep -q '#token=' node.log; do sleep 1; done
  MESOHUB_TOKEN=$(grep -o 'mht_[0-9a-f]*' node.log | head -n 1)
  export MESOHUB_TOKEN
}

# Kills the process that has the port, whatever has started it.
kill_node() {
  kill -9 "$(ss -Hltnp 'sport = 8080' | grep -o 'pid=[0-9]*' | head -n 1 | cut -d= -f2)"
  wait "$node" 2>/dev/null || true
  while ss -Hltn 'sport = 8080' | grep -q .; do sleep 1; done
}

# 40,320 rows with values that do not compress, so that they need chunks. Their mean is 4.75.
write_rows() {
  awk 'BEGIN {
    print "network,station,time,air_temperature[Cel]"
    for (i = 0; i < 40320; i++) {
      value = i < 20160 ? (first[i] = int(rand() * 950000)) : 950000 - first[i - 20160]
      printf "smoke,ROOF,2024-05-%02dT%02d:%02d:00Z,%.5f\n", 1 + i / 1440, i % 1440 / 60, i % 60, value / 100000
    }
  }' >rows.csv
}

expect_rows() { expect "$1" ',4\.75,40320' mesohub stats -v air_temperature --stat mean,count --every all -f csv; }

smoke() {
  write_rows
  start_new_node first
  expect "the port needs a token" '^401$' curl -s -o /dev/null -w '%{http_code}' http://127.0.0.1:8080/stats.csv?var=air_temperature
  expect "put" '40,?320' mesohub put rows.csv
  expect_rows "statistics"
  kill_node
  start_node first
  expect_rows "statistics after kill -9"
  ! grep -q mht_ node.log || tool_fail "a later start shows a token"
  expect "backup" ' [1-9][0-9]* chunks' mesohub backup backup
  kill_node
  start_new_node second
  expect "restore" '40,?320' mesohub restore backup
  expect_rows "statistics after the restore"
}
