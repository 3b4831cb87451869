# shellcheck shell=dash
# Prepares and runs the shipped script or the class's own command.
#
# Reads: COMMAND, FORMAT, DATABASE, DATA_DIRECTORY and PLAN_PATH
# Leaves: `shell` and shell_options from choose_shell, the command's error output in ./errors, and these variables in
# its environment: DUMP, DATA_PATH, DB_CA_FILE, PASSWORDS and those of shared/connection.sh
. "${0%/*}/../shared/accounts.sh"

check_command() {
  local step="$1" script="$2"
  [ -n "$script${COMMAND:-}" ] || fail "The BackupClass has no parameter $step. Set it to a shell command."
  # A command that ignores the parameter would restore more than the user has asked for.
  if [ -n "${DATABASE:-}" ] && ! selects_database "$script"; then
    fail 'The restore command of this Backup cannot select a database.' \
      'Remove the parameter database to restore everything.'
  fi
}

selects_database() {
  local script="$1"
  case ${script:+shipped}:${FORMAT:-} in shipped:mariadb | shipped:mysql | shipped:mongodb) return 0 ;; esac
  printf %s "${COMMAND:-}" | grep -qE '[$][{]?DATABASE([^A-Za-z0-9_]|$)'
}

# Without pipefail, "dump | gzip" would succeed after the dump has failed.
choose_shell() {
  local step="$1"
  shell=$(command -v bash || echo sh)
  shell_options='-eo pipefail'
  if "$shell" -c 'set -o pipefail' 2>/dev/null; then return 0; fi
  shell_options=-e
  if printf %s "${COMMAND:-}" | sed 's/||//g' | grep -q '|'; then
    fail 'The shell of this image cannot detect a failure inside a pipeline.' \
      "Use an image with bash, or temporary files in the command $step."
  fi
}

export_connection() {
  if ! has_own_secret; then
    find_login
    export DB_HOST DB_PORT DB_USER DB_PASSWORD DB_NAME USUAL_DB_NAME
  fi
  # A Secret can set this to an empty value, which turns the verification off.
  export DB_CA_FILE="${DB_CA_FILE-$(ca_file "${DB_HOST:-}")}"
}

export_data_path() {
  [ -n "${DATA_DIRECTORY:-}" ] || return 0
  case /${PLAN_PATH:-}/ in */../*) fail "$ANNOTATION.path must not contain '..'." ;; esac
  export DATA_PATH="$DATA_DIRECTORY/${PLAN_PATH:-}"
}

probe_port() { # HOST PORT
  if [ "$shell" = sh ]; then
    LC_ALL=C timeout 5 nc -vz "$1" "$2"
  else
    # shellcheck disable=SC2016
    LC_ALL=C timeout 5 "$shell" -c ': <"/dev/tcp/$0/$1"' "$1" "$2"
  fi
}

# A class that works on a claim needs no server, and its application may be stopped.
await_own_server() {
  local port="${DB_PORT:-${SERVICE_PORT:-}}"
  if [ -n "${DATA_DIRECTORY:-}" ] || [ -z "${DB_HOST:-}" ] || [ -z "$port" ]; then return 0; fi
  await_server probe_port "$DB_HOST" "$port"
}

prepare_command() {
  local step="$1" script="$2"
  check_command "$step" "$script"
  choose_shell "$step"
  export_connection
  export_data_path
  # A shipped script waits with its own client.
  if [ -z "$script" ] && [ "$step" != test ]; then await_own_server; fi
  mkdir -p scratch
}

run_command() (exec_command "$1")

# The command has its own directory, ./scratch, so its files cannot be taken for the dump.
exec_command() {
  local script="$1"
  export DUMP="$PWD/dump"
  if [ -z "$script" ]; then set -- -c "$COMMAND"; fi
  # shellcheck disable=SC2086
  cd scratch && HOME=$PWD exec "$shell" $shell_options "$@" 2>../errors
}
