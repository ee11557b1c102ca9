#!/usr/bin/env bash
# Installs what is missing: a JDK (17 or newer), Maven (3.8 or newer), curl, memcached, h2load, nginx, Chromium, Prometheus and the linters
# (shellcheck, yamllint, flake8, ESLint, TypeScript); with micromamba also MongoDB, erddapy and grpcurl. Then runs deploy/lint.sh
# while it builds the jar and the packages and runs the tests, except those tagged slow (deploy/slow.sh).
# Arguments go to Maven:  deploy/test.sh -Pslow
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

. deploy/tools.sh

install_missing
install_program curl curl
install_program iproute2 ip
install_program memcached memcached
install_program nghttp2-client h2load
install_program nginx-light nginx /usr/sbin/nginx
[ -n "${MESOHUB_CHROMIUM:-}" ] || install_program chromium chromium chromium-browser google-chrome
install_mongod
install_erddapy
install_forged grpcurl bin/grpcurl MESOHUB_GRPCURL grpcurl=1.9
install_prometheus
# The linters are installed and run beside the Java compiler, which leaves a core idle.
lint_log=$(mktemp)
deploy/lint.sh --install >"$lint_log" 2>&1 &
lint=$!
status=0
mvn -B -ntp verify -Pall,release "$@" || status=$?
wait "$lint" || status=$?
cat "$lint_log"
rm "$lint_log"
[ "$status" -eq 0 ] || exit "$status"
deploy/test-package.sh
# Fuzz targets and benchmarks are run by hand: here they are only compiled.
mvn -B -ntp -q -Pfuzz test-compile
classes=$(mktemp -d)
trap 'rm -r "$classes"' EXIT
mvn -B -ntp -q -f bench/pom.xml dependency:copy-dependencies -DincludeArtifactIds=postgresql -DoutputDirectory="$classes"
javac -nowarn -proc:none -cp "target/mesohub.jar:$classes/*" -d "$classes" bench/*.java bench/java/org/mesohub/cli/*.java
