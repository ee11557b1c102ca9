#!/usr/bin/env bash
# Measures each output format over HTTP beside the typed API, and Parquet beside DuckDB writing the same rows; writes bench/out/outputs.md.
# Environment: ROUNDS (7; eight before them warm up), ROWS (300000), JAR: another jar of the product.
#
# Limit: one thread formats a response.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
out=$PWD/bench/out
jar=${JAR:-$PWD/target/mesohub.jar}
[ -f "$jar" ] || mvn -q -Pfast package -DskipTests
if [ -z "$(ls "$out"/lib/*.jar 2>/dev/null)" ]; then
  mvn -q -f bench/pom.xml dependency:copy-dependencies -DoutputDirectory="$out/lib"
fi
rm -rf "$out/outputs"
mkdir -p "$out/outputs/classes"
javac -nowarn -proc:none -cp "$jar:$out/lib/*" -d "$out/outputs/classes" bench/java/org/mesohub/cli/*.java
java -jar "$jar" generate -q --rows "${ROWS:-300000}" --rows-per-file 50000 -o "$out/outputs/files"
java -Xmx2g -cp "$out/outputs/classes:$jar:$out/lib/*" -Dbench.jar="$jar" -Dbench.out="$out/outputs" -Dbench.rounds="${ROUNDS:-7}" \
  org.mesohub.cli.OutputBench | tee "$out/outputs.md"
rm -rf "$out/outputs"
