# shellcheck shell=bash disable=SC2034
set -euo pipefail
shopt -s inherit_errexit
export LC_ALL=C PGCONNECT_TIMEOUT=${PGCONNECT_TIMEOUT:-30} PGAPPNAME=minutehand
log=${TERMINATION_LOG:-/dev/termination-log}
mode=${RESTORE_MODE:-${DEFAULT_RESTORE_MODE:-merge}}
lock_timeout=${LOCK_TIMEOUT_SECONDS:-60}
tmp=$(mktemp -d "$PWD/tmp.XXXXXX")
UNCHANGED='The database was not changed.'
UNKNOWN='The database is either unchanged or completely restored: run the restore again.'
outcome=''
touch "$tmp/warnings"
exec 3>&2 2>>"$tmp/errors"

warn() { echo "warning: $*" >>"$tmp/warnings"; }
fail() {
  echo "$*" >"$tmp/failure"
  exit 1
}
forget_errors() {
  cat "$tmp/errors" >&3
  : >"$tmp/errors"
}

# Prints the first error of a PostgreSQL program, and its usual fix.
cause() {
  local error fix='See the log of the pod'
  error=$(grep -aEm1 '(ERROR|FATAL|error):' "$tmp/errors" || tail -n1 "$tmp/errors")
  error=$(sed -E 's/^.*(ERROR|FATAL|error): +//' <<<"$error")
  case $error in
    *'depend on it'*)
      error+=$(sed -n '/^DETAIL: .* depends on /{s/^DETAIL: */: /p;q}' "$tmp/errors")
      fix='Drop that object, or restore as a superuser with RESTORE_MODE=exact' ;;
    *'lock timeout'* | *'statement timeout'* | *deadlock*) fix='End the transaction that holds the lock, or raise LOCK_TIMEOUT_SECONDS' ;;
    *'being accessed'*) fix='End its sessions and prepared transactions' ;;
    *'permission denied'* | *'must be '* | *'must have '*) fix='Grant that privilege, or use another PGUSER' ;;
    *'version mismatch'* | *'unsupported version'*)
      error+=$(sed -n 's/.*server version: /: the server is /p' "$tmp/errors")
      fix="Set the BackupClass parameter image to the server's major version" ;;
    *'out of shared memory'*) fix='Raise max_locks_per_transaction' ;;
    *'is not available'* | *locale* | *collation*) fix='Use a server and an image that have it' ;;
    *'input file'* | *uncompress*) fix='The dump is damaged: use another Backup' ;;
    *authentication* | 'database '*' does not exist' | *'connection to server'*) fix='Check the server and the Secret' ;;
  esac
  echo "${error:0:330}. $fix."
}

# on_exit [COMMAND] writes the message of a failure, and then runs the command.
on_exit() {
  local status=$?
  set +e
  if [ "$status" != 0 ]; then
    [ -s "$tmp/failure" ] || cause >"$tmp/failure"
    [[ $outcome != "$UNCHANGED" || ! -e $tmp/committing ]] || outcome=$UNKNOWN
    echo "$(head -c 500 "$tmp/failure")${outcome:+ $outcome}" | tee "$log" >&2
  fi
  forget_errors
  "$@" 2>&3
  rm -rf "$tmp"
}
succeed() { cut -c-500 "$tmp/warnings" | tee "$log"; }

# sql DATABASE [OPTION...] runs standard input, without the limits that are meant for the application.
sql() {
  PGCLIENTENCODING=UTF8 psql -XAtqw -v ON_ERROR_STOP=1 -d "$@" -c "
    SET statement_timeout = 0; SET lock_timeout = '${lock_timeout}s'; SET search_path = pg_catalog;
    SET default_transaction_read_only = off; SET idle_in_transaction_session_timeout = 0;
    SET client_min_messages = warning; SET tcp_keepalives_idle = 20; SET tcp_keepalives_interval = 3" -f -
}

# Prints a major version from the header of the dump: `from` for the server, `by` for pg_dump.
dumped() { pg_restore -l dump | sed -nE "s/^; +Dumped $1 .* version: ([0-9]+).*/\1/p"; }
