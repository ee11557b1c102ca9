#!/usr/bin/env bash
# The smoke test with Debian 13's JRE for ARM64, under QEMU's emulation of single programs.
set -euo pipefail
# shellcheck source=deploy/platforms/smoke.sh
. "$(dirname "${BASH_SOURCE[0]}")/smoke.sh"

install_program qemu-user-static qemu-aarch64-static
system=$tools/trixie-arm64
if [ ! -f "$system.complete" ]; then
  # With its own package lists, so that this machine's architectures stay as they are.
  mkdir -p "$system/lists/partial"
  # shellcheck disable=SC2016  # apt's own placeholder
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Label: Debian' | sort -u | sed -n 1p)
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror trixie main" >"$system/sources.list"
  apt=(apt-get -q -o APT::Architecture=arm64 -o APT::Architectures::=arm64 -o "Dir::State::Lists=$system/lists" -o Dir::State::status=/dev/null
    -o "Dir::Etc::SourceList=$system/sources.list" -o Dir::Etc::SourceParts=- -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache= -o APT::Sandbox::User=root)
  "${apt[@]}" update
  (cd "$system" && "${apt[@]}" download openjdk-25-jre-headless libc6 libgcc-s1 libstdc++6 zlib1g &&
    find . -maxdepth 1 -name '*.deb' -exec dpkg -x {} . \; -delete && ln -sfn usr/lib lib)
  # The JRE's links to its configuration must not lead to this machine's.
  find "$system" -type l -lname '/*' -exec sh -c 'ln -sfn "$1$(readlink "$2")" "$2"' link "$system" {} \;
  touch "$system.complete"
fi
isolate

mesohub() {
  qemu-aarch64-static -L "$system" "$system/usr/lib/jvm/java-25-openjdk-arm64/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx512m -jar "$jar" "$@"
}
serve() { mesohub serve --data "$1" --listen 0.0.0.0:8080; }
smoke
