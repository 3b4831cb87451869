# shellcheck shell=bash disable=SC2034
set -euo pipefail
shopt -s inherit_errexit
export LC_ALL=C PGCONNECT_TIMEOUT=${PGCONNECT_TIMEOUT:-30} PGAPPNAME=minutehand
log=${TERMINATION_LOG:-/dev/termination-log}
mode=${REQUESTED_RESTORE_MODE:-${RESTORE_MODE:-${DEFAULT_RESTORE_MODE:-merge}}}
lock_timeout=${LOCK_TIMEOUT_SECONDS:-60}
tmp=$(mktemp -d "$PWD/tmp.XXXXXX")
UNCHANGED='The database was not changed.'
UNKNOWN='The database is either unchanged or completely restored: run the restore again.'
UNCOMMITTED='The restore was not committed, but the server may be down.'
outcome=''
touch "$tmp/warnings"
exec 3>&2 2>>"$tmp/errors"
. "${0%/*}/postgres-session.sh"

warn() { echo "warning: $*" >>"$tmp/warnings"; }
note() { echo "note: $*" >>"$tmp/warnings"; }
fail() {
  echo "$*" >"$tmp/failure"
  exit 1
}
forget_errors() {
  cat "$tmp/errors" >&3
  : >"$tmp/errors"
}

# Joins lines, as many as fit into a message.
enumerate() {
  awk '!more && (NR == 1 || length(text $0) < 150) { text = text (NR > 1 ? ", " : "") $0; next } { more++ }
    END { if (NR) print text (more ? " and " more " more" : "") }'
}
# A Backup keeps its image, so only a backup can rely on the BackupClass.
use_image() { echo "Set the BackupClass parameter image to postgres:$1, and pass --parameter image=postgres:$1"; }

# Prints the first error of a PostgreSQL program, and its usual fix.
cause() {
  local error fix='See the log of the pod'
  error=$(grep -aEm1 '(ERROR|FATAL|PANIC|error):' "$tmp/errors" || tail -n1 "$tmp/errors")
  error=$(sed -E 's/^.*(ERROR|FATAL|PANIC|error): +//' <<<"$error")
  if grep -aq 'failed: SSL error' "$tmp/errors"; then error="The TLS handshake failed: $error"; fi
  case $error in
    *'No space left'*)
      fix="A disk is full${needs:+, and the restore needs ${needs%% (*} on the server}. Free some space or enlarge the volume" ;;
    *'connection to server was lost'* | *'closed the connection unexpectedly'* | *'EOF detected'* | *'no connection to the server'*)
      error='The connection to the server was lost'
      fix="Check the server's log"
      [ -z "${needs:-}" ] || fix="A full disk is a likely cause: the restore needs ${needs%% (*}. $fix and volume" ;;
    *'depend on it'*)
      error+=$(sed -n '/^DETAIL: .* depends on /{s/^DETAIL: */: /p;q}' "$tmp/errors")
      fix='Drop that object, or restore as a superuser with --parameter restoreMode=exact' ;;
    *'lock timeout'* | *'statement timeout'* | *deadlock*) fix='End the transaction that holds the lock, or raise LOCK_TIMEOUT_SECONDS' ;;
    *'read-only transaction'*) fix='Use a Service that selects only the primary' ;;
    *'being accessed'*) fix='End its sessions and prepared transactions' ;;
    'permission denied to create extension '*)
      fix="Run CREATE EXTENSION ${error##* } CASCADE in this database as a superuser, and restore again" ;;
    *'permission denied'* | *'must be '* | *'must have '*) fix='Grant that privilege, or use another PGUSER' ;;
    *'version mismatch'*)
      error+=$(sed -n 's/.*server version: /: the server is /p' "$tmp/errors")
      fix=$(use_image "$(sed -nE 's/.*server version: ([0-9]+).*/\1/p' "$tmp/errors")") ;;
    # The header has the versions of the server and of pg_dump as text.
    *'unsupported version'*) fix=$(use_image "$(head -c 400 dump | tr -c ' -~' '\n' | sed -nE 's/^([0-9]{2})(\.[0-9]|beta|rc).*/\1/p' | tail -n1)") ;;
    *'out of shared memory'*) fix='Raise max_locks_per_transaction' ;;
    *'is not available'* | *locale* | *collation*) fix='Use a server and an image that have it' ;;
    *'input file'* | *uncompress*) fix='The dump is damaged: use another Backup' ;;
    'The TLS handshake'* | *'does not support SSL'*)
      fix='With ca.crt in the Secret, the server needs TLS with a certificate from that CA. Correct one of them' ;;
    *authentication* | *'no password'* | *'not permitted to log in'*) fix=${LOGIN_ADVICE:-Check the Secret} ;;
    'database '*' does not exist' | *'connection to server'*) fix='Check the server and the Secret' ;;
  esac
  echo "${error:0:330}. ${fix%.}."
}

leftovers() { :; }
report() {
  local rest
  rest=${outcome:+ $outcome}
  [[ $outcome != "$UNCHANGED" || ! -e $tmp/lost ]] || rest=" $UNCOMMITTED"
  rest+=$(leftovers)
  echo "$(head -c $((${#rest} > 390 ? 200 : 590 - ${#rest})) "$tmp/failure")$rest" >"$log"
}

# on_exit [COMMAND] runs the command. It reports a failure both before and after, because the command can hang.
on_exit() {
  local status=$?
  set +e
  if [ "$status" != 0 ]; then
    # pg_restore, which loads a new database, reports an ended session as a lost connection.
    if [ -s "$tmp/stopped" ] && { [ -n "${scratch:-}" ] || grep -aq 'administrator command' "$tmp/errors"; }; then
      cp "$tmp/stopped" "$tmp/failure"
    elif grep -aqE 'PANIC|connection to (the )?server was lost|closed the connection unexpectedly' "$tmp/errors"; then
      touch "$tmp/lost"
    fi
    [ -s "$tmp/failure" ] || cause >"$tmp/failure"
    [[ $outcome != "$UNCHANGED" || ! -e $tmp/committing ]] || outcome=$UNKNOWN
    report
  fi
  forget_errors
  "$@" 2>&3
  if [ "$status" != 0 ]; then report && cat "$log" >&3; fi
  rm -rf "$tmp"
}
succeed() { cut -c-500 "$tmp/warnings" | awk '(size += length($0) + 1) <= 4096' | tee "$log"; }

# Prints a major version from the header of a dump: `from` for the server, `by` for pg_dump.
dumped() { pg_restore -l "${2:-dump}" | sed -nE "s/^; +Dumped $1 .* version: ([0-9]+).*/\1/p"; }
