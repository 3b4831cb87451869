# Writes the termination message of a Redis container, and runs a restore's undo action before it reports a failure.
#
# Reads:
#   TERMINATION_LOG
#   step      from set_up
#   ./errors  the error output of the command that has just failed
# Leaves the termination message in the file $log, and these variables, each of which has a function that sets it:
#   outcome   the state of the target, which ends every failure's message (stage)
#   undo      the function that a failure runs first (on_failure)
#   remark    a line for the message of a successful restore (set_remark)
# shellcheck shell=dash
log=${TERMINATION_LOG:-/dev/termination-log}
outcome=
undo=:
remark=

# Says what state the target is in from now on. The message stays in the termination log if the container is killed.
stage() { # SENTENCES...
  outcome=${1:+ $*}
  echo "The restore was interrupted; check the pod's log and its memory limit.$outcome" >"$log"
}

# The function ":" turns the undo action off.
on_failure() { undo=$1; } # FUNCTION

set_remark() { remark=$1; } # LINE

one_line() { printf %s "$*" | tr '\n' ' '; } # TEXT...

# The undo action comes before the message, because it changes the outcome.
exit_with() { # STATUS MESSAGE
  local status="$1" message="$2" action="$undo"
  on_failure :
  "$action" || true
  printf '%.500s%s\n' "$(one_line "$message")" "$outcome" | tee "$log" >&2
  exit "$status"
}

fail() { exit_with 1 "$*"; } # TEXT...

warn() { printf 'warning: %s\n' "$(one_line "$@")" | tee -a "$log" >&2; } # TEXT...

# Removes the message of the last stage.
report_success() {
  : >"$log"
  if [ -n "$remark" ]; then echo "$remark" | tee -a "$log" >&2; fi
}

# Prints the first error, without the rejected command's arguments, which could be the user's data.
cause() {
  tr -d '\r' <errors | sed -n '/./{s/, with args beginning.*//; s/\.$//; p; q;}' | cut -c -200
}

# A restore or a test takes its image from the Backup, so a changed class is not enough for them.
image_advice() { # IMAGE
  local image="$1" override=', and run again with --parameter image=IMAGE'
  if [ "$step" = dump ]; then override=; fi
  echo "Set the BackupClass parameter image to $image$override."
}
