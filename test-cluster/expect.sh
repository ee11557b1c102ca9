# shellcheck shell=bash
# Checks of the output of commands, for scripts that set $run to their folder.
: "${run:?}"

# Whether the output of a command, as one line, matches a Perl expression.
matches() {
  "${@:2}" >"$run/output" 2>&1 || true
  tr '\r\n' '  ' <"$run/output" | grep -aqP -- "$1"
}

# within SECONDS WHAT PATTERN COMMAND...
within() {
  local deadline=$((SECONDS + $1))
  until matches "${@:3}"; do
    if [ $SECONDS -ge $deadline ]; then
      echo "FAILED: $2: expected $3 from ${*:4}; see the logs in $run" >&2
      head -c 3000 "$run/output" >&2
      exit 1
    fi
    sleep 0.25
  done
  echo "ok: $2"
}

check() { within 0 "$@"; }
eventually() { within 120 "$@"; }
