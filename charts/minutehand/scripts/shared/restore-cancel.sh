# shellcheck shell=dash
# Cancels a restore: sends SIGTERM to the process that runs its steps, and to all descendants of that process.
#
# Reads: /proc, because the images have no common program that lists processes
# Leaves, in RESTORE_STATE: the files cancelled, shielded and spared

was_cancelled() { [ -e "$RESTORE_STATE/cancelled" ]; }

# Keeps a process and its descendants running, such as the session with a lock that the undo action needs.
spare_process() { echo "$1" >>"$RESTORE_STATE/spared"; } # PID

# Delays a cancellation until the command has ended. This is for a commit, whose result would otherwise be unknown.
# Calls cannot be nested.
uninterrupted() { # COMMAND...
  local result
  : >"$RESTORE_STATE/shielded"
  "$@"
  result=$?
  rm "$RESTORE_STATE/shielded"
  if was_cancelled && [ ! -e "$RESTORE_STATE/ending" ]; then exit 143; fi
  return "$result"
}

# All processes are stopped first, so that none can start another, or react to the end of another, before its signal.
# A client could otherwise mistake the end of a killed input for the end of the dump.
# shellcheck disable=SC2086 # Lists of numbers.
cancel() { # PID, or empty if the steps have not started
  local found="$1" stopped=''
  : >"$RESTORE_STATE/cancelled"
  while [ -n "$found" ]; do
    kill -STOP $found || true
    stopped="$stopped $found"
    found=$(other_children "$stopped")
  done
  if [ ! -e "$RESTORE_STATE/shielded" ] && [ ! -e "$RESTORE_STATE/ending" ]; then kill -TERM $stopped || true; fi
  kill -CONT $stopped || true
} 2>/dev/null

# Prints the children of these processes that are neither among them nor spared.
other_children() { # PIDS
  local parents=" $1 " spared file line pid
  spared=$(tr '\n' ' ' <"$RESTORE_STATE/spared")
  for file in /proc/[0-9]*/stat; do
    # The line is "PID (NAME) STATE PARENT ...".
    read -r line <"$file" || continue
    pid=${line%% *}
    line=${line##*) ? }
    case $parents$spared in *" $pid "*) continue ;; esac
    case $parents in *" ${line%% *} "*) printf '%s ' "$pid" ;; esac
  done
}
