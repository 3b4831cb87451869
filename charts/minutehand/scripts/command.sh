#!/bin/sh
# Runs the step $1 (dump, restore or test): the shipped script $2 for FORMAT, or else the BackupClass's COMMAND.
# A dump prints the data. The other steps get it on standard input, and as the file DUMP.
# A restore that exits with 99 has changed nothing. With 98, its own message says what it has changed.
set -eu
. "${0%/*}/connection.sh"
. "${0%/*}/contents.sh"
. "${0%/*}/capacity.sh"
step=$1 script=${2:-} outcome=
case ${FORMAT:-} in mariadb | mysql) engine=mysql ;; *) engine=other ;; esac
log=${TERMINATION_LOG:-/dev/termination-log}
UNCHANGED='The target was not changed.'
PARTLY='The restore is not atomic, so the target may be partly restored. Run it again.'

fail() {
  printf '%.600s%s\n' "$1" "${outcome:+ $outcome}" | tee "$log" >&2
  exit 1
}

[ "$step" != restore ] || outcome=$UNCHANGED
[ -n "$script${COMMAND:-}" ] || fail "The BackupClass has no parameter $step. Set it to a shell command."
[ -z "${DATABASE:-}" ] || { [ -n "$script" ] && [ "$engine" = mysql ]; } || printf %s "${COMMAND:-}" | grep -qE '[$][{]?DATABASE([^A-Za-z0-9_]|$)' ||
  fail 'The restore command of this Backup cannot select a database. Remove the parameter database to restore everything.'
# Without pipefail, "dump | gzip" would succeed after the dump has failed.
shell=$(command -v bash || echo sh) options='-eo pipefail'
if ! "$shell" -c 'set -o pipefail' 2>/dev/null; then
  options=-e
  ! printf %s "${COMMAND:-}" | sed 's/||//g' | grep -q '|' ||
    fail "The shell of this image cannot detect a failure inside a pipeline. Use an image with bash, or temporary files in the command $step."
fi

if ! has_own_secret; then
  find_login
  export DB_HOST DB_PORT DB_USER DB_PASSWORD DB_NAME
fi
export DB_CA_FILE="${DB_CA_FILE-$(ca_file)}"
[ "$step" != restore ] || read_capacity
if [ -n "${DATA_DIRECTORY:-}" ]; then
  case /${PLAN_PATH:-}/ in */../*) fail "$ANNOTATION.path must not contain '..'." ;; esac
  export DATA_PATH="$DATA_DIRECTORY/${PLAN_PATH:-}"
fi

# Each command has its own directory, so its files cannot be taken for the dump.
export DUMP="$PWD/dump" TERMINATION_LOG="$log"
if [ -n "$script" ]; then set -- "$script"; else set -- -c "$COMMAND"; fi
mkdir -p scratch
run() {
  # shellcheck disable=SC2086
  (cd scratch && HOME=$PWD exec "$shell" $options "$@") 2>errors
}
status=0 began=$(date +%s)
if [ "$step" = dump ]; then
  run "$@" >partial </dev/null || status=$?
else
  [ "$step" != restore ] || [ "${ATOMIC:-}" = true ] || outcome=$PARTLY
  [ "$step" != restore ] || echo "The restore was interrupted. Run it again." >"$log"
  run "$@" <dump || status=$?
fi
cat errors >&2
if [ "$status" != 0 ]; then
  # A killed restore keeps its message and its exit code, so that the Job tries again.
  case $step$status in restore137 | restore143) exit "$status" ;; esac
  cause=$(sed -E '/^(warning|note): /d; /^[[:space:]]*$/d' errors | tail -n 3 | tr '\n' ' ' | tail -c 550 | sed 's/[. ]*$//')
  [ "$step$status" != restore99 ] || { outcome=$UNCHANGED && fail "${cause:-The restore command has rejected the Backup}."; }
  [ "$step$status" != restore98 ] || { outcome='' && fail "${cause:-The restore command has failed}."; }
  [ -z "$script" ] || [ -z "$cause" ] || fail "$cause."
  fail "The $step command exited with $status${cause:+: $cause}."
fi
rm -rf scratch

case $step in
  dump)
    [ -s partial ] || fail 'The dump command printed nothing. It must write the dump to standard output.'
    mv partial dump
    [ -n "$script" ] || [ "${ATOMIC:-}" = true ] || echo 'note: A restore is not atomic: if it fails, the target can be partly restored.'
    ;;
  test) printf '{"restoreSeconds":%d}\n' $(($(date +%s) - began)) ;;
esac >"$log"
sed -nE '/^(warning|note): /p' errors | cut -c -500 | head -n 7 >>"$log"
