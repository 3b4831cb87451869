#!/bin/sh
# The restore step of the strategy `command`. $1 is the shipped script for FORMAT, or empty to run the BackupClass's own
# COMMAND. Either runs in the shared frame, and gets the data on standard input, and as DUMP.
# A shipped script reports its own stages. For a class's own command, they follow from its exit status. The error output
# of both gives the cause and the remarks.
#
# Reads: ./dump, ATOMIC, DATA_CLAIM, the inputs of run.sh, shared/connection.sh and shared/capacity.sh, and
#   CONFLICT       the refusal if the destination is another file than the Backup's
#   CONFLICT_PATH  the file that makes it apply. If that is missing, the data has moved.
# Leaves: the restored data
# shellcheck shell=dash
set -eu
. "${0%/*}/../shared/connection.sh"
. "${0%/*}/../shared/contents.sh"
. "${0%/*}/../command/run.sh"
. "${0%/*}/../command/report.sh"
. "${0%/*}/../shared/restore-frame.sh"
. "${0%/*}/../shared/capacity.sh"

failure_writer=set_cause

resolve_file() {
  local other="$DATA_DIRECTORY/${CONFLICT_PATH:-}"
  report_destination "${PLAN_PATH:-the files} on claim $DATA_CLAIM"
  [ -n "${CONFLICT:-}" ] || return 0
  # Only a missing path, or a directory as empty as a new volume, holds no data.
  if [ -e "$other" ]; then
    case $(ls -A "$other" 2>&1) in '' | lost+found) ;; *) fail "$CONFLICT" ;; esac
  fi
  remark warning "The Backup was taken of another path or claim, and was restored to ${PLAN_PATH:-.} on $DATA_CLAIM."
}

begin_own_command() {
  if [ -z "${DATA_DIRECTORY:-}" ] && [ -n "${DB_HOST:-}" ]; then report_destination "$DB_HOST${DB_PORT:+:$DB_PORT}"; fi
  # Without a trap, the shell would end at once, and the container with it, while its program is still cleaning up.
  COMMAND="trap 'exit 143' TERM; $COMMAND"
  if [ "${ATOMIC:-}" = true ]; then
    stage partly-changed "The target has either its old data or the Backup's. Run the restore again."
  else
    stage partly-changed 'The restore is not atomic, so the target may be partly restored. Run it again.'
  fi
}

end_own_command() {
  local status="$1" cause
  cause=$(last_errors)
  case $status in
    # A signal can arrive after an atomic command has committed.
    0 | 137 | 143) ;;
    99)
      set_cause "${cause:-The restore command has rejected the Backup}."
      stage unchanged
      ;;
    98)
      set_cause 'The restore command has failed.'
      stage partly-changed "${cause:+$cause.}"
      ;;
    *) if [ "${ATOMIC:-}" = true ]; then stage unchanged; fi ;;
  esac
}

# This process outlasts SIGTERM, to report what the command has made of it.
await_command() {
  local script="$1"
  trap : TERM
  : >errors
  (
    if was_cancelled; then exit 99; fi
    exec_command "$script" <dump
  )
}

restore_with_command() {
  local script="$1" status=0 kind text
  prepare_command restore "$script"
  read_capacity
  if [ -n "${DATA_DIRECTORY:-}" ]; then
    resolve_file
  elif [ -n "${DB_HOST:-}" ]; then
    require_target_server "$DB_HOST" "${DB_PORT:-}"
  fi
  if [ -z "$script" ]; then begin_own_command; fi
  await_command "$script" || status=$?
  cat errors >&2
  if [ -z "$script" ]; then
    # Many programs exit with 0 after SIGTERM, although they have not finished.
    if [ "$status" = 0 ] && was_cancelled; then status=143; fi
    end_own_command "$status"
  fi
  case $status in
    0) print_remarks | while read -r kind text; do remark "${kind%:}" "$text"; done ;;
    137 | 143) exit "$status" ;;
    *)
      has_cause || report_failure restore "$script" "$status"
      exit 1
      ;;
  esac
}

run_restore restore_with_command "${1:-}"
