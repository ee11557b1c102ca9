#!/usr/bin/env bash
# Uses every feature of "mesohub demo" at a light load. Exits with 1 if an operation fails or a resource does not level off.
#   test-cluster/soak.sh [--minutes 60]
# Needs Linux, Node.js 26 and a JDK. Environment: MESOHUB_JAR, and MESOHUB_TEST_RUN, whose folder soak receives samples and logs.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
if ! [[ $# = 0 || ($# = 2 && $1 = --minutes && $2 =~ ^([4-9]|[1-9][0-9]+)$) ]]; then
  echo "usage: soak.sh [--minutes N], at least 4" >&2
  exit 2
fi
jar=${MESOHUB_JAR:-$root/target/mesohub.jar}
if [ ! -f "$jar" ]; then
  echo "$jar not found: build it (mvn package -DskipTests), or set MESOHUB_JAR" >&2
  exit 2
fi
out=${MESOHUB_TEST_RUN:-$root/test-cluster/run}/soak
rm -rf "$out"
mkdir -p "$out"
exec node "$root/test-cluster/soak/main.mjs" "$(readlink -f "$jar")" "$(readlink -f "$out")" "${2:-60}"
