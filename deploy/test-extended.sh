#!/usr/bin/env bash
# The checks of CI that deploy/test.sh leaves out: Error Prone, NullAway, the format, deploy/lint.sh, the packages, the compilation of
# fuzz targets and benchmarks, and the extended tier of tests (browsers, third-party clients, a real MongoDB).
# Installs what is missing: h2load, lintian, nginx, Chromium, Firefox, LibreOffice, Prometheus, mosquitto, rtl_433, the InfluxDB client,
# aiosmtpd, the JavaScript clients and the linters; with micromamba also MongoDB, OpenSSH, the Python clients, the Parquet readers, k6 and
# grpcurl. Arguments go to Maven; -Dmesohub.thorough=true adds the tests that take too long for CI.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. deploy/phases.sh

install_and_lint() {
  install_program nghttp2-client h2load
  install_program lintian lintian
  install_program mosquitto mosquitto /usr/sbin/mosquitto
  install_program mosquitto-clients mosquitto_pub
  install_program rtl-433 rtl_433
  install_program influxdb-client influx
  install_program python3-aiosmtpd aiosmtpd
  install_program nginx-light nginx /usr/sbin/nginx
  [ -n "${MESOHUB_CHROMIUM:-}" ] || install_program chromium chromium chromium-browser google-chrome
  install_program firefox-esr firefox-esr firefox
  install_program libreoffice-calc localc
  install_mongod
  install_erddapy
  install_parquet_readers
  install_grpc_clients
  install_js_clients
  install_forged grpcurl bin/grpcurl MESOHUB_GRPCURL grpcurl=1.9
  install_forged openssh bin/sshd MESOHUB_SSHD openssh=10
  install_prometheus
  deploy/lint.sh --install
  maven -q spotless:check "$@"
}

# The fuzz targets and benchmarks are run by hand.
compile_others() {
  if [[ $* == *mesohub.thorough=true* ]]; then
    install_release 0.3.0
    install_release 0.5.0
  fi
  maven -q -Pfuzz compiler:testCompile@fuzz-targets
  maven -q -f bench/pom.xml dependency:copy-dependencies -DincludeArtifactIds=postgresql -DoutputDirectory="$scratch/bench"
  javac -J-XX:TieredStopAtLevel=1 -nowarn -proc:none -cp "target/mesohub.jar:$scratch/bench/*" -d "$scratch/bench" \
    bench/*.java bench/java/org/mesohub/cli/*.java
}

phase "installation" install_test_tools
phase "Node.js" install_node
start install_and_lint "$@"
# Error Prone sees only what is recompiled. If one class is missing, Maven recompiles all written code, but not the generated.
rm -f target/classes/org/mesohub/Mesohub.class target/test-classes/org/mesohub/TestReport.class
phase "Error Prone, NullAway and the packages" build -Prelease -Dspotless.check.skip "$@"
phase "clients and lint, after the build" finish
# The package test leaves a core idle.
start compile_others "$@"
phase "package test" deploy/test-package.sh
phase "fuzz targets, benchmarks and released jars, after the package test" finish
java_tests -Plong "$@"
