#!/bin/sh
# Replaces the data of the remote server with ./dump, in the safest way that the server allows.
#
# Reads: ./dump, the connection (connect.sh), and the settings in the headers of the files below
# Leaves the Backup's keys and functions on the server, and on its disk unless a warning says otherwise.
#
# "stage" states what a kill leaves from there on. "on_failure" names the function that undoes the work so far after an
# error or SIGTERM. After SIGKILL nothing runs, and the Job's next attempt starts again at the top.
# shellcheck shell=dash
set -eu
. "${0%/*}/../shared/restore-frame.sh"
. "${0%/*}/../redis/common.sh"
. "${0%/*}/../redis/load.sh"
. "${0%/*}/../redis/room.sh"
. "${0%/*}/../redis/erase.sh"
. "${0%/*}/../redis/swap.sh"
. "${0%/*}/../redis/overwrite.sh"
. "${0%/*}/../redis/persistence.sh"
EITHER='The target has either all of its previous keys or all of the Backup. Restore again.'
UNSAVED='The target was changed, and the restored keys may not be on disk.'

resolve_destination() {
  set_up restore
  find_server
  [ -n "${REDIS_HOST:-}" ] || fail "REDIS_HOST is not set. Add it to the application's Secret."
  require_target_server "$REDIS_HOST" "${REDIS_PORT:-}"
  report_destination "all databases on $REDIS_HOST:${REDIS_PORT:-6379}"
}

# A kill leaves the application's keys as they were.
check_destination() {
  read_limits
  check_target
  check_container_memory
  find_indexes "$uncopied"
  discard_earlier_working_copy
  find_snapshot_rules
  check_volume
}

load_backup() {
  if can_swap; then load_and_swap; else load_in_place; fi
  # A kill leaves the new keys in memory, and perhaps the previous ones on disk. The next attempt restores again.
  on_failure report_unsaved
  stage restored "$UNSAVED"
  persist
  if [ -n "$unsaved" ]; then warn "$unsaved"; fi
  warn_of_unrestored_data
}

# Saving fails only if the target has stopped or restarted, which can have lost the keys.
report_unsaved() { was_cancelled || stage partly-changed "$UNSAVED"; }

load_and_swap() {
  plan_swap
  prepare_keys
  leftover="The databases $spares may hold a working copy, which the next restore removes."

  # A kill leaves the previous keys in use, and a marked working copy that the next attempt discards.
  on_failure abandon_swap
  stage unchanged "The target's keys were not changed. $leftover"
  load_into_spares
  confirm_keys expected "$spares"

  # A kill leaves all previous keys or all new keys in use. The others are the marked working copy, so the next attempt
  # discards them and restores again.
  uninterrupted swap_in
  discard_previous_keys
}

load_in_place() {
  # A kill still leaves the target as it was. The copy of its keys lasts only as long as this pod.
  prepare_keys
  check_overwrite
  set_aside

  # With a transaction, a kill leaves all previous keys or all new keys. Without one, which needs eraseFirst or an empty
  # target, it leaves a part of either, and the previous keys are lost. The next attempt replaces whatever it finds.
  # "overwrite" sets the stage, because it chooses between the two.
  wait_before_flush
  on_failure put_back
  overwrite commands functions || fail "Copying the keys failed: $(cause). Fix that and restore again."
  confirm_keys expected
  confirm_functions
  notice_snapshot_of_flush
}

run_restore
