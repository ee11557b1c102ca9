#!/usr/bin/env bash
# Static checks of everything but Java. A check whose tool is missing fails.
#   deploy/lint.sh [--install] [CHECK...]
#   --install   first install the missing tools of the default checks
#   CHECK       by default: shell yaml python eslint format types systemd compose
#               on request: reformat (changes the scripts), dockerfile (needs hadolint), kubernetes (needs kubeconform)
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. deploy/tools.sh

tools=$PWD/target/tools
PATH=$tools/linters/bin:$tools/docker-compose/bin:$tools/node/bin:$PATH
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT

js_tools_current() { cmp -s deploy/lint/package-lock.json "$tools/js-lint/installed.json"; }

# Pinned versions from conda-forge; without micromamba, those of the distribution.
install_tools() {
  if command -v micromamba >/dev/null; then
    install_forged linters bin/flake8 '' python=3.12 shellcheck=0.10.0 yamllint=1.37.1 flake8=7.3.0
    install_forged docker-compose bin/docker-compose MESOHUB_DOCKER_COMPOSE docker-compose=5
  fi
  local program
  for program in shellcheck yamllint flake8; do
    install_program "$program" "$program"
  done
  install_program docker-compose "${MESOHUB_DOCKER_COMPOSE:-docker-compose}"
  install_program systemd systemd-analyze
  install_node
  if ! js_tools_current; then
    mkdir -p "$tools/js-lint"
    cp deploy/lint/package{,-lock}.json "$tools/js-lint"
    (cd "$tools/js-lint" && npm ci --ignore-scripts --no-audit --no-fund && cp package-lock.json installed.json)
  fi
}

run() { # program argument...
  command -v "$1" >/dev/null || tool_fail "$1 is not installed: install it, or run deploy/lint.sh --install for the default checks"
  "$@"
}

# Sets `files` to the matching files, committed or not, that git does not ignore.
find_files() { # pattern...
  local file
  files=()
  while IFS= read -r -d '' file; do
    [ ! -f "$file" ] || files+=("$file")
  done < <(git ls-files -z --cached --others --exclude-standard -- "$@")
  [ "${#files[@]}" -gt 0 ] || tool_fail "git lists no files for $*: run this in a git clone"
}

# Changes to a copy of the JavaScript in which exempt files are marked, so that checked files can still import them.
stage_javascript() {
  local file stage
  js_tools_current || tool_fail "ESLint and TypeScript are missing or out of date: run deploy/lint.sh --install"
  stage=$(mktemp -d -p "$work")
  find_files '*.js' '*.mjs' '*.cjs' '*.d.ts' deploy/lint/tsconfig.json
  cp --parents "${files[@]}" "$stage"
  exempt=()
  while read -r file; do
    [ -f "$file" ] || tool_fail "$file does not exist: remove it from deploy/lint/exempt.txt"
    { echo '// @ts-nocheck'; sed '1{/^#!/d}' "$file"; } >"$stage/$file"
    exempt+=(--ignore-pattern "$file")
  done < <(grep '^[^#]' deploy/lint/exempt.txt)
  cd "$stage"
  ln -s "$tools/js-lint/node_modules" .
  # The node serves uplot.js from its WebJar.
  echo 'export { default } from "uplot";' >src/main/resources/org/mesohub/http/pages/uplot.d.ts
}

check_shell() {
  find_files '*.sh' .ci/run deploy/mesohub deploy/docker/mesohub 'deploy/debian/control/p*'
  run shellcheck -x -S warning -e SC1091 "${files[@]}"
}

check_yaml() {
  find_files {deploy,conf}/'*'.{yaml,yml}
  run yamllint --strict -c deploy/lint/yamllint.yaml "${files[@]}"
}

check_python() {
  find_files '*.py'
  run flake8 --isolated --max-line-length 160 "${files[@]}"
}

check_eslint() {
  stage_javascript
  run node node_modules/.bin/eslint -c deploy/lint/eslint.config.mjs --max-warnings 0 "${exempt[@]}" . | sed "s|$PWD/||"
}

prettier_on_pages() { # option
  js_tools_current || tool_fail "Prettier is missing or out of date: run deploy/lint.sh --install"
  find_files 'src/main/resources/*.js' 'src/test/pages/*.js'
  mapfile -t files < <(printf '%s\n' "${files[@]}" | grep -vxFf deploy/lint/exempt.txt)
  run node "$tools/js-lint/node_modules/.bin/prettier" --no-config --print-width 120 --log-level warn "$1" "${files[@]}"
}

check_format() { prettier_on_pages --check || tool_fail "format these scripts with: deploy/lint.sh reformat"; }
check_reformat() { prettier_on_pages --write; }

check_types() {
  stage_javascript
  run node node_modules/.bin/tsc -p deploy/lint
}

check_systemd() {
  cp deploy/systemd/* "$work"
  # The package need not be installed on this machine.
  sed -i 's|/usr/bin/mesohub|/bin/true|' "$work"/*.service
  run systemd-analyze verify "$work"/*.{service,timer} 2>&1 | tee "$work/systemd.log"
  # An unknown key or an invalid value is only a warning to systemd.
  ! grep -q mesohub "$work/systemd.log"
}

check_compose() {
  run "${MESOHUB_DOCKER_COMPOSE:-docker-compose}" -f deploy/docker/compose.yaml config -q &&
    run "${MESOHUB_DOCKER_COMPOSE:-docker-compose}" -f deploy/docker/compose-cluster.yaml config -q
}

check_dockerfile() { run hadolint deploy/docker/Dockerfile; }
check_kubernetes() { run kubeconform -strict deploy/kubernetes/mesohub.yaml; }

if [ "${1:-}" = --install ]; then
  install_tools
  shift
fi
for file in deploy/docker/{Dockerfile,compose.yaml} deploy/systemd/mesohub.service deploy/kubernetes/mesohub.yaml; do
  [ -f "$file" ] || tool_fail "$file is missing"
done
[ $# -gt 0 ] || set -- shell yaml python eslint format types systemd compose
for check; do
  declare -F "check_$check" >/dev/null || tool_fail "unknown check '$check': the top of deploy/lint.sh lists them"
  echo "lint: $check"
  ("check_$check")
done
echo "lint: passed"
