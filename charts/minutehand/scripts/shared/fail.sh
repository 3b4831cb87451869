# shellcheck shell=dash
# Ends a step with a message. A script sources this file once, and can then set the variables failure_*.
#
# Reads: TERMINATION_LOG
# Leaves:
#   log             the path of the termination message
#   failure_writer  the function that gets the message of `fail`
#   failure_length  the length to which publish_failure cuts the message
#   failure_ending  a text that publish_failure adds after the cut
#   failure_status  the exit status of `fail`
log=${TERMINATION_LOG:-/dev/termination-log}
failure_writer=print_failure
failure_length=600
failure_ending=
failure_status=1

# A dump exits with this status only if it has confirmed that there is no database. A restore then needs no undo Backup.
NO_DATABASE_STATUS=66
mark_no_database() { failure_status=$NO_DATABASE_STATUS; }

# Joins its arguments with spaces.
fail() { # TEXT...
  "$failure_writer" "$*"
  exit "$failure_status"
}

# For a script that the strategy `command` runs. That strategy makes the termination message from the error output.
print_failure() { printf '%s\n' "$1" >&2; } # TEXT

# For a script that writes the termination message itself.
publish_failure() { # TEXT
  printf "%.${failure_length}s%s\n" "$1" "$failure_ending" | tee "$log" >&2
}
