# shellcheck shell=dash
# The frame of every restore. The container's first process only supervises: it starts the engine's steps in a child,
# cancels them on SIGTERM, and reports. A shell runs no trap while it waits for a client, so one process cannot do both.
#
# An engine defines resolve_destination, check_destination and load_backup, and calls run_restore. It sets no trap, and
# never writes the termination message.
#
# Reads: TERMINATION_LOG
# Leaves: the termination message, and the directory RESTORE_STATE, through which all processes share their state
. "${0%/*}/../shared/restore-report.sh"
. "${0%/*}/../shared/restore-cancel.sh"
. "${0%/*}/../shared/restore-destination.sh"
. "${0%/*}/../shared/other-application.sh"

# The kernel drops a signal for which process 1 has no handler. A container gets its image's STOPSIGNAL in place of
# SIGTERM, and that is SIGINT in PostgreSQL's image.
trap 'exit 143' TERM INT QUIT

# Must be a script's last command. Returns 0, 1 after a failure, or 137 or 143 after a signal, which the Job retries.
# shellcheck disable=SC2120 # Only command/restore.sh passes a command.
run_restore() { # [COMMAND...], which replaces run_steps
  local status=0
  RESTORE_STATE=$(mktemp -d "$PWD/restore.XXXXXX")
  export RESTORE_STATE
  touch "$RESTORE_STATE/remarks" "$RESTORE_STATE/spared"
  stage unchanged
  if [ $# = 0 ]; then set -- run_steps; fi
  trap 'trap "" TERM INT QUIT; cancel "${!:-}"' TERM INT QUIT
  (
    set_traps
    "$@"
  ) &
  wait $! || status=$?
  trap '' TERM INT QUIT
  # The signal has ended the first wait.
  if [ $status != 0 ] && was_cancelled; then
    if wait $!; then status=0; else status=143; fi
  fi
  report_result $status
}

# A script that replaces the child with "exec" sources this file again, and calls this function.
run_steps() {
  set_traps
  resolve_destination
  check_destination
  load_backup
}

# Names the function that puts the old data back after a failure or SIGTERM, or ":" for none. It runs once, without
# "set -e", and calls "stage" with what it has achieved.
on_failure() { undo_action=$1; } # FUNCTION

# Names a function that runs last, also after a success.
at_end() { end_action=$1; } # FUNCTION

set_traps() {
  trap 'exit 143' TERM
  trap 'end_steps $?' EXIT
  if was_cancelled; then exit 143; fi
}

end_steps() { # STATUS
  set +e
  trap : TERM
  : >"$RESTORE_STATE/ending"
  if [ "$1" != 0 ]; then "${undo_action:-:}"; fi
  "${end_action:-:}"
  exit "$1"
}
