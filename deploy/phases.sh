# shellcheck shell=bash
# Sourced by the test scripts: times their phases, runs the Java tests, and prints a summary on exit.

. deploy/tools.sh

phases=()
background=()

# Temporary files go to memory where there is room, because the tests sync many small writes.
temporary_parent() {
  local free_kb
  free_kb=$(df -Pk /dev/shm 2>/dev/null | awk 'NR == 2 { print $4 }')
  if [ "${free_kb:-0}" -ge 8000000 ] && ! grep -q ' /dev/shm .*noexec' /proc/mounts; then echo /dev/shm; else echo "${TMPDIR:-/tmp}"; fi
}
scratch=$(mktemp -d "$(temporary_parent)/mesohub.XXXXXX")
# Servers that drop their privileges read their files from here.
chmod 755 "$scratch"

summary() {
  local status=$? pid
  for pid in "${background[@]}"; do
    kill -- "-$pid" 2>/dev/null || true
  done
  rm -rf "$scratch"
  printf '\nPhases of %s:\n' "$0"
  printf '%s\n' "${phases[@]}"
  printf '%7d s  in total: %s\n' "$SECONDS" "$([ "$status" -eq 0 ] && echo passed || echo FAILED)"
}
trap summary EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

# The first phase that fails ends the script.
phase() { # name command...
  local start=$SECONDS last=${#phases[@]}
  printf '\n=== %s\n' "$1"
  phases+=("   failed  $1")
  "${@:2}"
  phases[last]=$(printf '%7d s  %s' $((SECONDS - start)) "$1")
}

# Starts a command that runs beside the next phases; `finish` waits for it, prints its output and returns its status.
start() { # command...
  set -m
  "$@" >"$scratch/background.log" 2>&1 </dev/null &
  background=("$!")
  set +m
}

finish() {
  local status=0
  wait "${background[0]}" || status=$?
  background=()
  cat "$scratch/background.log"
  return "$status"
}

maven_with() { # jvm-options argument...
  local memory="-XX:ReservedCodeCacheSize=240m -XX:MetaspaceSize=256m"
  [ "$(uname)" != Linux ] || memory+=" -XX:+UseTransparentHugePages"
  MAVEN_OPTS="$1 $memory ${MAVEN_OPTS:-}" mvn -B -ntp "${@:2}"
}

# Maven's own code runs too briefly for the optimizing compiler to pay off on a few cores.
maven() { maven_with "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC" "$@"; }

# javac runs long enough for it, and leaves a core to it and to the collector.
build() { maven_with "-XX:+UseParallelGC -Xms1g" package -DskipTests "$@"; }

# Runs the unit and the integration tests of a finished build, then lists the slowest classes and the skips.
java_tests() { # maven-argument...
  local options=("-Dtest.tmpdir=$scratch" "$@") failed=0
  if unshare --net ip link set lo up 2>/dev/null; then
    options+=("-Djvm=$PWD/deploy/loopback/bin/java")
  else
    echo "$0: no right to create a network namespace; the tests run without one"
  fi
  rm -rf target/{surefire,failsafe}-reports
  phase "unit tests" run_tests surefire:test
  phase "integration tests" run_tests failsafe:integration-test failsafe:verify
  phase "test report" report_tests
}

# A failure ends the script only after the report.
run_tests() { maven "$@" "${options[@]}" || failed=1; }

report_tests() {
  java -cp target/test-classes org.mesohub.TestReport deploy/expected-skips.txt target/{surefire,failsafe}-reports
  return "$failed"
}
