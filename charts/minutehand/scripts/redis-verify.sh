#!/bin/sh
# Restores ./dump into a throwaway server in this pod, then runs the Redis commands in CHECK, one per line.
# shellcheck shell=dash
. "${0%/*}/redis-load.sh"

unset REDISCLI_AUTH
remote() { in_pod throwaway.sock "$@"; }
stage ''
# The dump records the limits of its server in ./roles. Older Backups have none.
[ -f roles ] || : >roles
reason=$(field "refuses-$program-$(minor "$version")" roles)
[ -z "$reason" ] || fail "A restore into the Backup's server would fail. $reason"
# shellcheck disable=SC2046
start throwaway none $(encodings '|maxmemory|maxmemory-policy|proto-max-bulk-len' <roles)
began=$(date +%s)
check_target
prepare
cat commands functions | send || fail "Copying the keys failed: $(cause). Check the pod's memory."
{ has_keys expected && has_functions; } || fail "$difference"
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
