#!/usr/bin/env bash
# Checks the format, builds the jar, and runs every test that is not tagged `long` or `slow`: all modules, a real cluster and a
# federation. Installs what is missing: a JDK (17 or newer), Maven (3.8 or newer), curl, iproute2, memcached and openssl.
# deploy/test-extended.sh has the other checks of CI. Arguments go to Maven:  deploy/test.sh -Pall
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. deploy/phases.sh

phase "installation" install_test_tools
# The compiler leaves a core idle.
start maven -q spotless:check "$@"
phase "build" maven package -Pfast -DskipTests "$@"
phase "format check, after the build" finish
java_tests -Pfast "$@"
