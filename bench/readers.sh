#!/usr/bin/env bash
# Measures the rows per second of each text reader (bench/readers.txt) beside DuckDB's CSV reader; writes bench/out/readers.md.
# Environment: ROWS (500000), ONLY: a pattern of the inputs' names, JAR: another jar of the product.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
out=$PWD/bench/out
jar=${JAR:-$PWD/target/mesohub.jar}
[ -f "$jar" ] || mvn -q -Pfast package -DskipTests
if [ -z "$(ls "$out"/lib/*.jar 2>/dev/null)" ]; then
  mvn -q -f bench/pom.xml dependency:copy-dependencies -DoutputDirectory="$out/lib"
fi
java -Xmx2g -Dfile.encoding=UTF-8 -cp "$jar:$out/lib/*" bench/Readers.java bench/readers.txt "${ROWS:-500000}" "${ONLY:-.}" | tee "$out/readers.md"
