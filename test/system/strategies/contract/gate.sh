#!/bin/sh
# Stands in for a database's client, and hangs at the point whose number is in ./wanted. See gate.ts.
gate=${0%/*}
PATH=${PATH#*:}

is_wanted_point() {
  echo >>"$gate/points"
  [ "$(wc -l <"$gate/points")" -ge "$(cat "$gate/wanted")" ] && mkdir "$gate/taken" 2>/dev/null
}

# SIGTERM ends this process, unless the restore is in a commit that it must finish.
hang() {
  : >"$gate/reached"
  for _ in $(seq 400); do
    if [ -e "$RESTORE_STATE/cancelled" ]; then
      if [ -e "$RESTORE_STATE/shielded" ] || [ -e "$RESTORE_STATE/ending" ]; then return; fi
    fi
    sleep 0.05
  done
  : >"$gate/ignored"
}

# Sets "text" to the lines of a file, each after a space. A restore calls its client hundreds of times, so this starts no process.
read_lines() { # FILE
  text=
  while IFS= read -r line || [ -n "$line" ]; do text="$text $line"; done <"$1"
}

is_new_stage() {
  if [ -e "$gate/last-stage" ]; then
    read_lines "$gate/last-stage"
    [ "$text" != " $stage." ] || return 1
  fi
  mkdir "$gate/stage-$(echo "$stage" | md5sum)" 2>/dev/null && return 0
  printf '%s.\n' "$stage" >"$gate/last-stage"
  return 1
}

if [ -e "$gate/taken" ]; then exec "${0##*/}" "$@"; fi
read_lines "$TERMINATION_LOG"
stage=$text
if [ -e "$gate/every-call" ] || is_new_stage; then
  if is_wanted_point; then hang; fi
  case $stage in
    *partly-changed)
      if is_wanted_point; then
        "${0##*/}" "$@"
        status=$?
        hang
        exit $status
      fi
      ;;
  esac
fi
exec "${0##*/}" "$@"
