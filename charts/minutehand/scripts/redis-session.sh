#!/bin/sh
# Tells which servers the address leads to, and lets a connection write only on the recorded one.
# Uses "remote", and the server's INFO in ./info. Leaves the directories of "survey", and the files answer and reply.
# shellcheck shell=dash disable=SC2154
. "${0%/*}/one-server.sh"

# Connects many times, and saves the INFO of each server that answers as DIRECTORY/server-RUN_ID.
survey() { # DIRECTORY
  rm -rf "$1"
  mkdir "$1"
  for _ in $(seq 20); do
    remote INFO 2>/dev/null || break
    echo END
  done | awk -v prefix="$1/server-" '
    /^run_id:/ { id = substr($0, 8); sub(/\r/, "", id) }
    $0 != "END" { text = text $0 "\n"; next }
    { file = prefix id; printf "%s", text >file; close(file); text = id = "" }'
}
# Whether only the recorded server answers.
is_alone() {
  survey reached
  [ "$(ls reached)" = "server-$(field run_id)" ]
}

# Prints the name of each server in the survey ./after that has sent a snapshot since the survey ./before.
snapshot_sources() {
  local name
  for name in after/*; do
    name=${name#after/}
    [ -f "before/$name" ] || continue
    [ "$(number sync_full "after/$name")" = "$(number sync_full "before/$name")" ] || echo "$name"
  done
}

# redis-cli --pipe shows only errors. EVAL fails on another server, WAIT on a replica, and the last command everywhere.
print_check() {
  local script="local info = redis.call('INFO', 'server') .. redis.call('INFO', 'replication')"
  script="$script if info:find('run_id:' .. ARGV[1], 1, true) and info:find('role:master') then return 1 end"
  printf 'EVAL "%s return {err = ARGV[2]}" 0 "%s" OTHERSERVER\n' "$script" "$(field run_id)"
  printf 'WAIT 0 0\nminutehand-checked\n'
}
check_has_failed() { sed '/minutehand-checked/q' answer | grep -qE 'OTHERSERVER|WAIT cannot|^(LOADING|BUSY) '; }

# Prints the check, and then standard input if the answer in ./answer allows that.
print_after_check() {
  print_check
  until grep -q minutehand-checked answer; do
    # redis-cli --pipe reads replies only after it has written 128 KiB. The server ignores empty lines.
    printf '%132000s' '' | tr ' ' '\n' || return
    sleep 0.01
  done
  check_has_failed || cat
}
write_once() { # OPTION...
  : >answer
  print_after_check 2>/dev/null | remote "$@" >>answer 2>&1 || true
  ! check_has_failed
}

# Sends the commands on standard input to the recorded server. Writes what redis-cli has printed for them to ./reply.
write() { # OPTION...
  until_reached true write_once "$@" 2>reply || return
  if grep -q minutehand-checked answer; then
    awk 'checked; /minutehand-checked/ { checked = 1 }' answer >reply
  else
    cp answer reply
    return 1
  fi
}

# Sends many commands at once. If one fails, the errors are in ./errors.
send() {
  local status=0
  write --pipe --pipe-timeout 0 || status=$?
  sed -E '/^(All data transferred|Last reply received|errors: )/d' reply >errors
  [ $status = 0 ] && [ ! -s errors ] && grep -q '^Last reply received' reply
}
