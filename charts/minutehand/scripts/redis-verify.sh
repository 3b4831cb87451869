#!/bin/sh
# Restores ./dump into a throwaway server in this pod, then runs the Redis commands in CHECK, one per line.
# shellcheck shell=dash
. "${0%/*}/redis-load.sh"

unset REDISCLI_AUTH
throwaway=true
remote() { in_pod throwaway.sock "$@"; }
start throwaway none
began=$(date +%s)
restore
seconds=$(($(date +%s) - began))

if [ -n "${CHECK:-}" ]; then
  # redis-cli splits and unquotes the commands on its input, but its exit code ignores their replies.
  printf '%s\n' "$CHECK" | $program-cli -s throwaway.sock --no-raw >replies 2>&1 || echo "(error) redis-cli failed" >>replies
  [ -s replies ] || fail "The check returned nothing. Set it to a Redis command."
  if grep -E '^([ 0-9)]*\((error|nil|empty)|\(integer\) 0$|"0?"$|Invalid argument|Error|Could not connect)' replies >errors; then
    fail "The Backup was restored, but the check returned $(cause). Look at the data, or correct the check."
  fi
fi
printf '{"restoreSeconds":%d}' "$seconds" >"$log"
