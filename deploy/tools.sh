# shellcheck shell=bash
# Sourced by the scripts beside it: finds a JDK (25 or newer) and Maven (3.10 or newer), or installs them.
# Afterwards JAVA_HOME and PATH name them.

tool_fail() { echo "$(basename "$0"): $*" >&2; exit 1; }

by_hand="install a JDK >= 25 and Maven >= 3.10 manually, then run this again"
maven_fetched=3.10.3

# Major version of a javac: "javac 25.0.3" -> 25; "javac 1.8.0_402" -> 1, which is just as much too old.
java_major() { "$1" -version 2>&1 | sed -n 's/^javac \([0-9]*\).*/\1/p' | head -n 1; }

# Whether there is a JDK; takes that of JAVA_HOME, else that of PATH, else any installed one.
find_jdk() {
  local javac major
  for javac in "${JAVA_HOME:-/nonexistent}/bin/javac" "$(command -v javac || true)" /usr/lib/jvm/*/bin/javac target/tools/jdk/bin/javac; do
    [ -x "$javac" ] || continue
    major="$(java_major "$javac")"
    if [ "${major:-0}" -ge 25 ]; then
      JAVA_HOME="$(dirname "$(dirname "$(readlink -f "$javac")")")"
      export JAVA_HOME PATH="$JAVA_HOME/bin:$PATH"
      return 0
    fi
  done
  return 1
}

as_root() {
  if [ "$(id -u)" -eq 0 ]; then
    "$@"
  elif command -v sudo >/dev/null 2>&1; then
    sudo "$@"
  else
    tool_fail "installing packages requires root or sudo: $by_hand"
  fi
}

apt_install() { as_root env DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends "$@"; }

# Whether Maven is new enough.
maven_fits() {
  local version
  version="$(mvn -v 2>/dev/null | grep -o 'Apache Maven [0-9]*\.[0-9]*' | head -n 1)"
  case "$version" in
    '') return 1 ;;
    'Apache Maven '[012].* | 'Apache Maven 3.'[0-9]) return 1 ;;
  esac
}

# Some releases have an older Maven; it can fetch a newer one, which stays below target/.
fetch_maven() {
  local home="$PWD/target/tools"
  if [ ! -x "$home/apache-maven-$maven_fetched/bin/mvn" ]; then
    echo "$(basename "$0"): fetching Maven $maven_fetched" >&2
    mkdir -p "$home"
    (cd "$home" && mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy \
      -Dartifact="org.apache.maven:apache-maven:$maven_fetched:tar.gz:bin" -DoutputDirectory=. &&
      tar -xzf "apache-maven-$maven_fetched-bin.tar.gz") || tool_fail "Maven is too old and a newer one cannot be fetched: $by_hand"
  fi
  export PATH="$home/apache-maven-$maven_fetched/bin:$PATH"
}

# The JDK of the distribution, else that of conda-forge.
install_jdk() {
  install_program openjdk-25-jdk-headless /usr/lib/jvm/java-25-openjdk-*/bin/javac
  find_jdk && return 0
  install_forged jdk bin/javac '' openjdk=25
  find_jdk || tool_fail "neither apt-get nor micromamba could install a JDK >= 25: $by_hand"
}

install_missing() {
  find_jdk || install_jdk
  install_program maven mvn
  command -v mvn >/dev/null 2>&1 || tool_fail "apt-get could not install Maven: $by_hand"
  maven_fits || fetch_maven
}

# Some tests need a program; without one they are skipped.   install_program PACKAGE NAME...
install_program() {
  local package=$1
  if command -v "${@:2}" >/dev/null 2>&1; then
    return 0
  fi
  if [ "$(uname)" = Linux ] && command -v apt-get >/dev/null 2>&1; then
    echo "$(basename "$0"): installing $package" >&2
    (as_root apt-get update -q && apt_install "$package") || echo "$(basename "$0"): could not install $package; tests that need it are skipped, lint checks fail" >&2
  fi
}

# What the tests of deploy/test.sh need.
install_test_tools() {
  install_missing
  install_program curl curl
  install_program iproute2 ip
  install_program memcached memcached
  install_program openssl openssl
}

# What test-cluster/ breaks networks and disks with, which only root can; faults whose program is missing are left out.
install_breakers() {
  local program
  [ "$(id -u)" -eq 0 ] || return 0
  install_program iproute2 ip
  for program in iptables ethtool python3 strace perl; do
    install_program "$program" "$program"
  done
}

# Some tests need what Debian does not have; conda-forge does. It goes below target/tools.
#   install_forged NAME PROGRAM VARIABLE PACKAGE...     VARIABLE (may be empty) points to an existing installation
install_forged() {
  local name=$1 program=$2 variable=$3 home="$PWD/target/tools/$1"
  if [ -e "$home.incomplete" ]; then
    rm -rf "$home"
  fi
  if [ -x "$home/$program" ] || [[ -n $variable && -n ${!variable:-} ]]; then
    return 0
  fi
  if command -v micromamba >/dev/null 2>&1; then
    echo "$(basename "$0"): installing $name in target/tools" >&2
    mkdir -p target/tools
    touch "$home.incomplete"
    micromamba create -q -y -p "$home" -c conda-forge "${@:4}" >&2 && rm "$home.incomplete" && return 0
    rm -rf "$home"
  fi
  echo "$(basename "$0"): could not install $name with micromamba; tests that need it are skipped${variable:+ unless $variable is set to its path}" >&2
}

# A genuine MongoDB server.
install_mongod() {
  [ -x /usr/bin/mongod ] || install_forged mongodb bin/mongod MESOHUB_MONGOD mongodb=8.0
}

# Unpacks those of some packages that Debian has below target/tools; installing them would start a service.
#   unpack_debian NAME PROGRAM VARIABLE PACKAGE...     as for install_forged
unpack_debian() {
  local name=$1 program=$2 variable=$3 home="$PWD/target/tools/$1" package
  if [ -x "$home/$program" ] || [[ -n $variable && -n ${!variable:-} ]]; then
    return 0
  fi
  echo "$(basename "$0"): unpacking $name in target/tools" >&2
  rm -rf "$home"
  mkdir -p "$home"
  (cd "$home" && as_root apt-get update -q &&
    for package in "${@:4}"; do
      ! apt-cache show "$package" >/dev/null 2>&1 || apt-get download -q "$package" || exit
    done &&
    find . -maxdepth 1 -name '*.deb' -exec dpkg -x {} . \; -delete && ln -s usr/bin bin && [ -x "$program" ]) >&2 ||
    echo "$(basename "$0"): could not unpack $name; tests that need it are skipped${variable:+ unless $variable is set to its path}" >&2
}

# From Debian, because conda-forge's build lacks promtool.
install_prometheus() { unpack_debian prometheus bin/promtool MESOHUB_PROMETHEUS prometheus promtool; }

# For the slow suite: services that receive alerts.
install_alert_receivers() {
  unpack_debian alertmanager bin/prometheus-alertmanager '' prometheus-alertmanager
  # Debian's build reads its templates from a fixed path.
  local templates=/usr/share/prometheus/alertmanager
  [ -d "$templates" ] || [ ! -d "target/tools/alertmanager$templates" ] ||
    as_root install -D -m 644 -t "$templates" "target/tools/alertmanager$templates"/*.tmpl
  install_forged ntfy bin/ntfy '' ntfy=2.21
}

# What meteorologists read data with: erddapy, pandas, xarray, MetPy and OWSLib. And a client made of openapi.json.
install_erddapy() {
  install_forged erddapy lib/python3.12/site-packages/owslib MESOHUB_PYTHON \
    python=3.12 erddapy xarray netcdf4 openapi-core=0.22 openapi-spec-validator requests metpy owslib
}

# The readers of Parquet and Arrow: pyarrow, polars and DuckDB.
install_parquet_readers() {
  install_forged parquet bin/python MESOHUB_PARQUET_PYTHON python=3.12 polars pyarrow python-duckdb fsspec aiohttp requests
}

# What the examples of docs/api/grpc.md use.
install_grpc_clients() {
  install_forged grpc-clients bin/k6 '' python=3.12 grpcio-tools pyarrow-core pandas k6
}

# Node.js 26 or newer, from conda-forge unless it is on the PATH.
install_node() {
  ! node -e 'process.exit(parseInt(process.versions.node) < 26 ? 1 : 0)' 2>/dev/null || return 0
  install_forged node bin/node '' nodejs=26
  export PATH="$PWD/target/tools/node/bin:$PATH"
}

# The JavaScript clients of src/test/clients, in the versions of its lock file.
install_js_clients() {
  local home="$PWD/target/tools/js-clients"
  install_node
  if cmp -s src/test/clients/package-lock.json "$home/installed.json"; then
    return 0
  fi
  mkdir -p "$home"
  cp src/test/clients/package{,-lock}.json "$home"
  (cd "$home" && npm ci --ignore-scripts --no-audit --no-fund && cp package-lock.json installed.json) >&2 ||
    echo "$(basename "$0"): could not install the JavaScript clients; their tests are skipped" >&2
}

# For the slow suite: it computes winds over terrain from the stations of a node. 170 MB.
install_windninja() {
  install_forged windninja bin/WindNinja_cli MESOHUB_WINDNINJA windninja=3.13
}

# The jar of an earlier release, built from its commit.   install_release VERSION
install_release() {
  local -A commits=([0.3.0]=dbb968f0 [0.4.0]=5ebc9370 [0.5.0]=54985146)
  local jar="$PWD/target/tools/releases/mesohub-$1.jar" source="$PWD/target/tools/releases/source"
  [ ! -f "$jar" ] || return 0
  echo "$(basename "$0"): building release $1 in target/tools" >&2
  rm -rf "$source"
  mkdir -p "$source"
  (git archive "${commits[$1]}" | tar -x -C "$source" && cd "$source" &&
    MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC" mvn -B -ntp -q -Pfast package -Dmaven.test.skip=true &&
    mv target/mesohub.jar "$jar") >&2 ||
    echo "$(basename "$0"): could not build release $1 from commit ${commits[$1]}; tests that need it are skipped: fetch the whole git history" >&2
  rm -rf "$source"
}
