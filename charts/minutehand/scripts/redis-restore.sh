#!/bin/sh
# Restores ./dump into the server at REDIS_HOST, and waits until that server has it on disk.
# shellcheck shell=dash
. "${0%/*}/redis-replace.sh"

# Reads the target's INFO into ./now. A restart can lose the keys, and resets the status of the last save.
refresh() {
  remote INFO >now 2>errors || fail "The target stopped answering before it had saved the keys: $(cause). Check its memory limit and restore again."
  [ "$(field run_id now)" = "$(field run_id)" ] ||
    fail "The target restarted before it had saved the keys, or another server has answered. Check its memory limit and restore again."
}
wait_while() { # FIELD_PATTERN
  while refresh && grep -qE "^($1):1" now; do sleep 0.1; done
}
# Runs a command that writes all data in a child process, and waits for it. A child that is already running may have
# started before the last key arrived, and the server allows only one.
in_background() { # COMMAND PROGRESS_FIELD STATUS_FIELD
  while :; do
    wait_while '(rdb_bgsave|aof_rewrite|module_fork)_in_progress'
    if remote "$1" >reply 2>errors; then break; fi
    grep -qE 'already in progress|child process is active' errors || return
  done
  # Another child was faster, and the command starts after it.
  if grep -q scheduled reply; then
    while refresh && [ "$(field aof_rewrite_scheduled now)$(field "$3" now)" = 1ok ]; do sleep 0.1; done
  fi
  wait_while "$2"
  echo "$1 failed; see the server's log" >errors
  [ "$(field "$3" now)" = ok ]
}

save_snapshot() {
  [ "$(field rdb_changes_since_last_save now)" = 0 ] || in_background BGSAVE rdb_bgsave_in_progress rdb_last_bgsave_status
}

# WAITAOF confirms the writes of its own connection, and all earlier ones with them. It needs Redis 7.2, and times out
# if the server does not call fsync. A rewrite always ends with fsync.
sync_append_only_file() {
  { cat marker && printf 'DEL %s\nWAITAOF 1 0 3000\n' "$probe"; } | write || true
  [ "$(xargs <reply 2>/dev/null)" = "OK 1 1 0" ] || in_background BGREWRITEAOF aof_rewrite_in_progress aof_last_bgrewrite_status
}

persist() {
  local unsaved="The keys were restored, but are not on disk"
  refresh
  if [ "$snapshots" = on ] && ! save_snapshot; then
    if [ "$(field aof_enabled now)" = 0 ]; then
      problem="$unsaved: $(cause). A restart loses them until a snapshot succeeds. Run BGSAVE as an administrator."
    elif [ "$(field rdb_last_bgsave_status now)" != ok ]; then
      problem="The keys were restored, but the target cannot write its snapshot and may reject writes. See the server's log."
    fi
  fi
  if [ "$(field aof_enabled now)" = 1 ]; then
    sync_append_only_file ||
      problem="The keys were restored, but may not be on disk yet. WAITAOF did not confirm them, and a rewrite was not possible: $(cause). Run BGREWRITEAOF as an administrator."
  elif [ "$snapshots" = off ]; then
    problem="$unsaved, because the target has persistence turned off. A restart loses them."
  elif [ "$snapshots" = unknown ]; then
    problem="$unsaved. The target rejects CONFIG GET, so the restore cannot tell whether it should have snapshots. If it should, run BGSAVE."
  fi
}

stage "$UNCHANGED"
find_server
[ -n "${REDIS_HOST:-}" ] || fail "REDIS_HOST is not set. Add it to the application's Secret."
restore
stage "The target was changed, and the restored keys may not be on disk."
problem=
persist
: >"$log"
[ -z "$remark" ] || echo "$remark" | tee -a "$log" >&2
[ -z "$problem" ] || warn "$problem"
[ -z "$state" ] ||
  warn "The module data outside keys ($state), such as search indexes, was not restored. The target kept its own. Create what is missing."
expired=$(number rdb_last_load_keys_expired loaded)
[ "$expired" = 0 ] || warn "$expired keys have expired since the backup and were not restored."
