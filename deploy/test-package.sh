#!/usr/bin/env bash
# Tests the packages that `mvn -Prelease package` built: installs the Debian package with dpkg, uses, upgrades and purges it, and
# runs the launcher of the tar.gz. Needs root. It runs in an overlay of the root file system with private mount, network and PID
# namespaces, so the machine is left unchanged. systemd does not run there: the commands are taken from the installed units.
set -euo pipefail

fail() { echo "test-package.sh: $*" >&2; exit 1; }
skip() { [ -z "${CI:-}" ] || fail "cannot run, which fails CI: $*"; echo "test-package.sh: skipped: $*" >&2; exit 0; }
expect() { [ "$2" = "$3" ] || fail "$1: expected '$3', got '$2'"; } # what actual expected

# Runs in the new namespaces.
enter_overlay() { # scratch-folder version
  local root=$1/root
  mount -t tmpfs tmpfs "$1"
  mkdir "$1"/{upper,work,root}
  mount -t overlay overlay -o "lowerdir=/,upperdir=$1/upper,workdir=$1/work" "$root" || skip "cannot mount an overlay of /"
  mount -t proc proc "$root/proc"
  mount --rbind /dev "$root/dev"
  mount -t tmpfs tmpfs "$root/run"
  mount -t tmpfs tmpfs "$root/tmp"
  cp "target/mesohub_$2_all.deb" "target/mesohub-$2.tar.gz" deploy/test-package.sh "$root/tmp"
  mkdir "$root/tmp/jdk"
  mount --bind "$(dirname "$(dirname "$(readlink -f "$(command -v java)")")")" "$root/tmp/jdk"
  # Hide the checkout.
  [ ! -d "$root$PWD" ] || mount -t tmpfs tmpfs "$root$PWD"
  ip link set lo up
  exec chroot "$root" env -i PATH=/tmp/jdk/bin:/usr/sbin:/usr/bin:/sbin:/bin MESOHUB_JAVA=-XX:TieredStopAtLevel=1 \
    bash /tmp/test-package.sh --inside "$2"
}

setting() { sed -n "s/^$2=//p" "/lib/systemd/system/$1.service"; } # unit key

# Replaces the shell with a command of a unit, run as the unit's user and with its environment.
exec_unit() { # unit key
  local variables
  mapfile -t variables < <(setting "$1" Environment; grep ^MESOHUB_ /etc/mesohub/environment)
  exec setpriv --reuid "$(setting "$1" User)" --regid "$(setting "$1" Group)" --init-groups \
    env "${variables[@]}" MAINPID="${node:-}" sh -c "exec $(setting "$1" "$2")"
}

as_service() { setpriv --reuid mesohub --regid mesohub --init-groups "$@"; }

start_node() {
  (cd "$(setting mesohub WorkingDirectory)" && exec_unit mesohub ExecStart) >>node.log 2>&1 &
  node=$!
  local deadline=$((SECONDS + 180))
  until curl -fs -m 10 -o /dev/null "http://$MESOHUB_NODE/health/ready"; do
    kill -0 "$node" && [ "$SECONDS" -lt "$deadline" ] || fail "the node did not start: $(cat node.log)"
    sleep 0.2
  done
}

stop_node() {
  local code=0
  kill "$node"
  wait "$node" || code=$?
  expect "exit code of the node" "$code" "$(setting mesohub SuccessExitStatus)"
}

expect_row() { # launcher
  local rows
  rows=$(as_service "$1" get --from 2024-01-01 --to 2024-01-02 -f csv)
  [[ $rows == *ROOF*21.5* ]] || fail "the stored row is missing from: $rows"
}

completions() { # word...
  bash -c '. /usr/share/bash-completion/completions/mesohub
    COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)) COMP_LINE=$*; _complete_mesohub; echo "${COMPREPLY[*]}"' - mesohub "$@"
}

broken_links() {
  local page target
  find /usr/share/doc/mesohub -name '*.md' -not -path '*/licenses/*' | while read -r page; do
    { grep -oP '\]\(\K[^):#]+(?=[)#])' "$page" || true; } | while read -r target; do
      [ -e "$(dirname "$page")/$target" ] || echo "$page: $target"
    done
  done
}

# The JDK of the build need not be from a package, so an empty one declares it to dpkg.
declare_java() {
  mkdir -p java/DEBIAN
  printf '%s\n' 'Package: test-java' 'Version: 1' 'Architecture: all' 'Provides: java25-runtime-headless' \
    'Maintainer: The Mesohub Authors' 'Description: the JDK on the PATH' >java/DEBIAN/control
  dpkg-deb -b java java.deb
  dpkg -i java.deb
}

test_install() {
  declare_java
  # Minimal images tell dpkg to leave documentation out.
  dpkg --path-include '*' -i "$deb"
  expect version "$(mesohub --version)" "mesohub $version"
  expect /etc/mesohub "$(stat -c '%U:%G %a' /etc/mesohub)" "root:mesohub 750"
  expect "enabled units" "$(find /etc/systemd -name 'mesohub*')" ""
  expect "command completion" "$(completions resto)" restore
  expect "option completion" "$(completions get --wher)" --where
  ls /usr/share/mesohub/{mesohub.cdx.json,monitoring/{alerts.yml,dashboard.json}} /lib/systemd/system/mesohub-backup.timer \
    /usr/share/doc/mesohub/{copyright,NOTICE,licenses/README.txt,conf/{node.yaml,nginx.conf,nginx-location.conf},docs/operations/README.md} >/dev/null
  expect "manual page" "$(zgrep -c '^\.SS mesohub get$' /usr/share/man/man1/mesohub.1.gz)" 1
  expect "broken links in the manual" "$(broken_links)" ""
}

test_service() {
  export MESOHUB_NODE=127.0.0.1:8123
  sed -i "s/^listen: .*/listen: $MESOHUB_NODE/" /etc/mesohub/node.yaml
  start_node
  printf 'station,time,air_temperature (degC)\nROOF,2024-01-01T12:00Z,21.5\n' >roof.csv
  as_service mesohub put roof.csv
  echo 'no-such-key: 1' >>/etc/mesohub/node.yaml
  ! (exec_unit mesohub ExecReload) || fail "the reload of an invalid file succeeded"
  sed -i '$d' /etc/mesohub/node.yaml
  (exec_unit mesohub ExecReload)
  expect_row mesohub
  (exec_unit mesohub-backup ExecStart)
  as_service mesohub restore --check /var/backups/mesohub
}

test_upgrade() {
  dpkg-deb -R "$deb" next
  sed -i 's/^Version: .*/&+next/' next/DEBIAN/control
  dpkg-deb -Znone -b next next.deb
  dpkg -i next.deb </dev/null
  expect "edited configuration" "$(grep ^listen /etc/mesohub/node.yaml)" "listen: $MESOHUB_NODE"
  stop_node
  start_node
  expect_row mesohub
}

test_archive() {
  tar -xzf "mesohub-$version.tar.gz"
  ln -s "mesohub-$version/mesohub" launcher
  expect_row ./launcher
}

# The service's folder moves to another process, whose cluster the service then joins.
test_join() {
  local first invitation
  stop_node
  mv /var/lib/mesohub/{data,first}
  setpriv --reuid mesohub --regid mesohub --init-groups mesohub serve --data /var/lib/mesohub/first --listen 127.0.0.1:8124 2>>node.log &
  first=$!
  curl -fs --retry 180 --retry-delay 1 --retry-all-errors -o /dev/null http://127.0.0.1:8124/health/ready
  invitation=$(mesohub node invite --node 127.0.0.1:8124)
  echo "MESOHUB_JOIN=$invitation" >>/etc/mesohub/environment
  start_node
  expect_row mesohub
  kill "$first"
}

stored_files() { find /var/lib/mesohub/data /var/backups/mesohub -type f -user mesohub -exec cksum {} + | sort; }

test_purge() {
  local before
  stop_node
  before=$(stored_files)
  [ -n "$before" ] || fail "the user mesohub owns no stored files"
  dpkg --purge mesohub
  expect "data and backups after a purge" "$(stored_files)" "$before"
  [ ! -e /etc/mesohub ] && [ ! -L /usr/bin/mesohub ] || fail "a purge left /etc/mesohub or /usr/bin/mesohub behind"
}

umask 022
case ${1:-} in
  --overlay) enter_overlay "$2" "$3" ;;
  --inside)
    [ $$ = 1 ] || fail "--inside is internal: run this script without arguments"
    version=$2 deb=mesohub_$2_all.deb
    cd /tmp
    for step in install service upgrade archive join purge; do
      echo "package: $step"
      "test_$step"
    done
    echo "package: passed"
    ;;
  *)
    cd "$(dirname "${BASH_SOURCE[0]}")/.."
    version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' pom.xml)
    [ -f "target/mesohub_${version}_all.deb" ] || fail "there is no package of $version in target: run mvn -Prelease package"
    hash dpkg ip curl lintian || skip "it needs dpkg, ip, curl and lintian"
    lintian --fail-on error --display-level '>=error' "target/mesohub_${version}_all.deb"
    unshare --mount --net true || skip "it needs root, to create namespaces"
    [ ! -e /etc/mesohub ] && [ ! -e /var/lib/mesohub ] || skip "Mesohub is installed on this machine"
    scratch=$(mktemp -d)
    trap 'rmdir "$scratch"' EXIT
    unshare --mount --net --pid --kill-child deploy/test-package.sh --overlay "$scratch" "$version"
    ;;
esac
