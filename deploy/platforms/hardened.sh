#!/usr/bin/env bash
# The smoke test on a host whose temporary folder forbids execution, with a broker whose name only the system's name service knows.
set -euo pipefail
# shellcheck source=deploy/platforms/smoke.sh
. "$(dirname "${BASH_SOURCE[0]}")/smoke.sh"

install_missing
install_program mosquitto mosquitto /usr/sbin/mosquitto
install_program mosquitto-clients mosquitto_pub
unpack_debian myhostname usr/share/doc/libnss-myhostname '' libnss-myhostname
isolate

mkdir temporary home
mount -t tmpfs -o noexec none temporary
trap 'umount -l "$work/temporary"; rm -rf "$work"' EXIT
# This module resolves names below .localhost, through the same switch as mDNS.
echo 'hosts: myhostname' >nsswitch.conf
mount --bind nsswitch.conf /etc/nsswitch.conf
LD_LIBRARY_PATH=$(dirname "$(find "$tools/myhostname/" -name 'libnss_myhostname.so.2')")
export LD_LIBRARY_PATH

/usr/sbin/mosquitto >broker.log 2>&1 &
cat >node.yaml <<'YAML'
listen: 0.0.0.0:8080
mqtt: [{url: "mqtt://broker.localhost", topic: wx, network: home, station: SHED}]
YAML

mesohub() { java -XX:TieredStopAtLevel=1 "-Djava.io.tmpdir=$work/temporary" "-Duser.home=$work/home" -jar "$jar" "$@"; }
serve() { mesohub serve --config node.yaml --data "$1"; }
smoke
expect "a Parquet export" '40,?320' mesohub export exported
mosquitto_pub -h broker.localhost -t wx -q 1 -m '{"temperature_C": 12.5}'
for _ in {1..30}; do mesohub get -s home/SHED 2>&1 | grep -qF 12.5 && break; done
expect "a message of a broker that is not in DNS" '12\.5' mesohub get -s home/SHED
