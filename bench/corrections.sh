#!/usr/bin/env bash
# Compares reads of a key that was corrected many times with reads of one that never was, with history retained and the result cache off.
# Writes bench/out/corrections.md. Environment: CORRECTIONS (10000), READS (5000 of each kind, after as many for warm-up), JAR.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
out=$PWD/bench/out
jar=${JAR:-$PWD/target/mesohub.jar}
[ -f "$jar" ] || mvn -q -Pfast package -DskipTests
rm -rf "$out/corrections" && mkdir -p "$out/corrections/classes"
javac -nowarn -proc:none -cp "$jar" -d "$out/corrections/classes" bench/java/org/mesohub/cli/CorrectionsBench.java
port=$(java bench/FreePort.java)
cat >"$out/corrections/node.yaml" <<YAML
data: $out/corrections/data
listen: 127.0.0.1:$port
history: all
cache: {enabled: false}
YAML
java -Xmx1g -jar "$jar" serve --config "$out/corrections/node.yaml" >"$out/corrections/node.log" 2>&1 &
node=$!
trap 'kill "$node"; wait "$node" || true' EXIT
for _ in $(seq 120); do java -jar "$jar" status --node "127.0.0.1:$port" >/dev/null 2>&1 && break; sleep 0.5; done
java -Xmx256m -cp "$out/corrections/classes:$jar" org.mesohub.cli.CorrectionsBench "$port" "$node" "${CORRECTIONS:-10000}" "${READS:-5000}" |
  tee "$out/corrections.md"
