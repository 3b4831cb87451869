# shellcheck shell=dash
# Turns the exit status and the error output of a command into the pod's termination message.
#
# Reads: ./errors, ATOMIC, and `outcome`, which command.sh sets and the statuses 98 and 99 overrule
# Leaves: TERMINATION_LOG

export TERMINATION_LOG="${TERMINATION_LOG:-/dev/termination-log}"
UNCHANGED='The target was not changed.'
PARTLY='The restore is not atomic, so the target may be partly restored. Run it again.'

fail() {
  printf '%.600s%s\n' "$*" "${outcome:+ $outcome}" | tee "$TERMINATION_LOG" >&2
  exit 1
}

report_failure() {
  local step="$1" script="$2" status="$3" cause
  cause=$(sed -E '/^(warning|note): /d; /^[[:space:]]*$/d' errors | tail -n 3 |
    tr '\n' ' ' | tail -c 550 | sed 's/[. ]*$//')
  case $step:$status in
    # A killed restore keeps its message and its exit code, so that the Job tries again.
    restore:137 | restore:143) exit "$status" ;;
    # The restore has changed nothing.
    restore:99)
      outcome=$UNCHANGED
      fail "${cause:-The restore command has rejected the Backup}."
      ;;
    # The restore's own message says what it has changed.
    restore:98)
      outcome=''
      fail "${cause:-The restore command has failed}."
      ;;
  esac
  if [ -n "$script" ] && [ -n "$cause" ]; then fail "$cause."; fi
  fail "The $step command exited with $status${cause:+: $cause}."
}

# Prints the message of a step that has succeeded. Kubernetes keeps only 4 KiB of it.
report_success() {
  local step="$1" script="$2" began="$3"
  if [ "$step" = test ]; then
    printf '{"restoreSeconds":%d}\n' $(($(date +%s) - began))
  elif [ "$step" = dump ] && [ -z "$script" ] && [ "${ATOMIC:-}" != true ]; then
    echo 'note: A restore is not atomic: if it fails, the target can be partly restored.'
  fi
  sed -nE '/^(warning|note): /p' errors | cut -c -500 | head -n 7
}
