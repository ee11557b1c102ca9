#!/usr/bin/env bash
# The smoke test through deploy/mesohub.cmd, with conda-forge's OpenJDK for Windows under Wine. Needs micromamba.
set -euo pipefail
# shellcheck source=deploy/platforms/smoke.sh
. "$(dirname "${BASH_SOURCE[0]}")/smoke.sh"

install_program wine64 wine64 /usr/lib/wine/wine64
install_program wine wine
jdk=$tools/jdk-windows/Library/lib/jvm
[ -f "$jdk/bin/java.exe" ] || micromamba create -q -y -p "$tools/jdk-windows" --platform win-64 -c conda-forge --no-deps openjdk=25
isolate

# Without Mono and Gecko, which Wine would download.
export WINEPREFIX=$work/wine WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml='
wineboot --init >wineboot.log 2>&1
wineserver --wait
wineserver --persistent
JAVA_HOME=$(winepath -w "$jdk")
MESOHUB_JAR=$(winepath -w "$jar")
export JAVA_HOME MESOHUB_JAR MESOHUB_JAVA=-XX:TieredStopAtLevel=1
launcher=$(winepath -w "$root/deploy/mesohub.cmd")

mesohub() { wine cmd /c "$launcher" "$@" </dev/null | cat; }
serve() { mesohub serve --data "$1" --listen 0.0.0.0:8080; }
# Wine's server holds a copy of each socket, so the port does not name the node.
kill_node() {
  # shellcheck disable=SC2046  # only this script's processes are visible
  kill -9 $(pgrep -f 'java\.exe.* serve ')
  wait "$node" 2>/dev/null || true
}
smoke
expect "backup with secrets" ' [1-9][0-9]* chunks' mesohub backup secret-backup --with-secrets
expect "export" '40,?320' mesohub export exported
expect "certificates" 'authority\.pem' mesohub cert authority -o certificates
