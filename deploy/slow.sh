#!/usr/bin/env bash
# The slow suite: real kills, huge inputs, the thorough run of all other tests, five minutes of faults in a test cluster, members that
# come and go, five clusters that ask each other in every topology, a smoke test of each platform, an hour's soak of the demo,
# and every fuzz target for 15 s. It takes many hours on two cores; CI does not run it.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

. deploy/tools.sh

install_test_tools
[ -n "${MESOHUB_CHROMIUM:-}" ] || install_program chromium chromium chromium-browser google-chrome
install_program nginx-light nginx /usr/sbin/nginx
install_mongod
install_erddapy
install_js_clients
install_windninja
install_alert_receivers
install_parquet_readers
install_forged spark bin/python MESOHUB_SPARK_PYTHON python=3.12 pyspark
install_breakers
install_release 0.4.0
install_release 0.5.0
mvn -B -ntp verify -Pslow "$@"
deploy/test-extended.sh -Dmesohub.thorough=true "$@"
deploy/test.sh -Dmesohub.thorough=true "$@"
MESOHUB_TEST_RUN=$PWD/target/test-cluster test-cluster/chaos.sh --minutes 5
MESOHUB_TEST_RUN=$PWD/target/test-cluster test-cluster/members.sh
MESOHUB_TEST_RUN=$PWD/target/test-cluster test-cluster/federation.sh
MESOHUB_TEST_RUN=$PWD/target/test-cluster test-cluster/lifetimes.sh
if [ "$(id -u)" -eq 0 ]; then
  MESOHUB_TEST_RUN=$PWD/target/test-cluster test-cluster/organisations.sh
  MESOHUB_TEST_RUN=$PWD/target/test-cluster test-cluster/grow.sh
  for platform in container windows arm64 hardened; do
    "deploy/platforms/$platform.sh"
  done
fi
test-cluster/rotate.sh
test-cluster/addresses.sh
MESOHUB_TEST_RUN=$PWD/target/test-cluster test-cluster/soak.sh
exec mvn -B -ntp test -Pfuzz
