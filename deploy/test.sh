#!/usr/bin/env bash
# Builds the jar, and runs the quick unit tests and the whole-system tests tagged `smoke`: among them a real cluster, a federation,
# and a put and get of each kind of file. Installs what is missing: a JDK (25 or newer), Maven (3.10 or newer), curl, iproute2,
# memcached and openssl. deploy/test-extended.sh has the other checks of CI. Arguments go to Maven:  deploy/test.sh -Pall
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. deploy/phases.sh

phase "installation" install_test_tools
phase "build" build -Pfast "$@"
java_tests -Pfast "$@"
