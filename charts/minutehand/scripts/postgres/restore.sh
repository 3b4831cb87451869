#!/usr/bin/env bash
# Restores the databases of a Backup. It checks all of them, loads them beside their targets, and swaps all names in one
# transaction. No old data has to be put back, because it stays where it is until then. A database that must be restored
# in place has a transaction of its own.
#
# Reads ./dump, ./roles, and the variables that the sourced files list.
# Leaves the restored databases, new roles, and after a swap the previous databases as undo_...
# trial.sh makes the same calls in a restore test, so change both together.
set -euo pipefail
. "${0%/*}/../shared/restore-frame.sh"
. "${0%/*}/../shared/connection.sh"
. "${0%/*}/../shared/capacity.sh"
. "${0%/*}/../postgres/step.sh"
. "${0%/*}/../postgres/login.sh"
. "${0%/*}/../postgres/unpack.sh"
. "${0%/*}/../postgres/destination.sh"
. "${0%/*}/../postgres/restore-parts.sh"
. "${0%/*}/../postgres/space.sh"
. "${0%/*}/../postgres/room.sh"
. "${0%/*}/../postgres/undo.sh"
. "${0%/*}/../postgres/replicas.sh"
. "${0%/*}/../postgres/progress.sh"
. "${0%/*}/../postgres/clean-up.sh"

resolve_destination() {
  start_step restore
  # The clean-up finds this pod's sessions by their name.
  PGAPPNAME+=" restore $RANDOM$RANDOM"
  report_progress
  on_failure clean_up
  at_end resume_jobs
  share_server
  use_login
  read_index
  name_destinations
}

# If the pod is killed, the targets are unchanged. The next attempt uses the new roles, and drops the scratch databases.
check_destination() {
  unpack
  each_database check_database
}

check_database() {
  read_dump
  open_target "$(configured_mode)"
  if [ "$current" = 0 ] && is_in_doubt; then require_meant_server; fi
  # A session for each lock could use up the server's connections. The other databases are locked while they load.
  if [ "$current" = 0 ]; then lock_target; else require_unlocked; fi
  check_restore
  drop_abandoned_scratches
  check_space
  create_roles
  find_foreign_entries
  choose_method
  if [ "$method" = swap ]; then
    name_scratch
    report_progress
    try_scratch
  fi
  if [ "$method" = swap ]; then reserve_space; else plan_in_place; fi
}

load_backup() {
  # The application still uses the targets.
  each_database load_beside_target swap
  # If the pod is killed before a COMMIT, the server rolls that database back. There is no undo copy.
  each_database replace_in_place in-place
  # If the pod is killed, all names are swapped or none. The next attempt restores again, and keeps the first copies.
  if has_swaps; then swap_all; fi
  # If the pod is killed, older undo copies or a scratch database can stay, and the next attempt drops them.
  each_database tidy_up swap
  each_database report_database
}

run_load() { # COMMAND...
  start_watching
  (
    if [ "$current" != 0 ]; then lock_target; fi
    "$@"
  )
  stop_watching
}

load_beside_target() {
  run_load fill_scratch has_room_for_sorts
  analyze "$(sibling "$scratch")"
  undo=$(name_undo_copy)
  add_to_swap "$undo"
}

replace_in_place() {
  begin_commit in-place
  run_load load_in_place
  confirm_in_place
  end_commit
  analyze "$home_db"
}

swap_all() {
  begin_commit swap
  swap_databases
  end_commit
}

tidy_up() {
  if $target_exists; then
    prune_undo_copies "$undo"
  else
    # An older copy may be all that is left of the target.
    warn "Database $target did not exist and was created."
  fi
}

resume_jobs() { each_database resume_timescale_jobs; }

report_database() {
  local kind text
  warn_about_lost_readers
  warn_about_missing_logins
  warn_about_hidden_mappings
  while read -r kind text; do
    if $is_packed; then text="${selected_names[current]}: $text"; fi
    remark "${kind%:}" "$text"
  done <"$tmp/warnings"
  forget_errors
}

run_restore
