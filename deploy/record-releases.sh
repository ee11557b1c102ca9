#!/usr/bin/env bash
# Records what the released jars do, for the tests of org.mesohub.node.released. Builds those jars from the git history.
#   deploy/record-releases.sh files      how 0.3.0 and 0.4.0 store each input; needs the real files
#   deploy/record-releases.sh requests   what 0.5.0 responds to the requests of requests.txt
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. deploy/tools.sh

case "$*" in
  files) versions=(0.3.0 0.4.0) ;;
  requests) versions=(0.5.0) ;;
  *) tool_fail "usage: deploy/record-releases.sh files|requests" ;;
esac

install_missing
mvn -B -ntp -q -Pfast test-compile dependency:build-classpath -Dmdep.outputFile=target/test-classpath.txt
for version in "${versions[@]}"; do
  install_release "$version"
  java -cp "target/test-classes:target/classes:$(cat target/test-classpath.txt)" org.mesohub.node.released.Recorder "$1" "$version"
done
