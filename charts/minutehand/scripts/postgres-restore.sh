#!/usr/bin/env bash
# Restores one database, completely or not at all. One COMMIT changes the target: that of a swap of names, or that of
# a load in place. No old data has to be put back, because it stays where it is until then.
#
# Reads ./dump, ./roles, libpq's variables (PGDATABASE is the target), and the variables that the sourced files list.
# Leaves the restored database, new roles, after a swap the previous database as undo_..., and the termination message.
# postgres-trial.sh makes the same calls in a restore test, so change both together.
set -euo pipefail
. "${0%/*}/capacity.sh"
. "${0%/*}/postgres-step.sh"
. "${0%/*}/postgres-restore-parts.sh"
. "${0%/*}/postgres-space.sh"
. "${0%/*}/postgres-room.sh"
. "${0%/*}/postgres-replicas.sh"
. "${0%/*}/postgres-clean-up.sh"

start_step restore
prepare_clean_up
trap end_restore EXIT

# Connect and check. If the pod is killed, nothing has changed, and the lock ends with its session.
read_dump
share_server
open_target "$(configured_mode)"
check_restore
drop_abandoned_scratches
check_and_watch_space

# Create the missing roles. After SIGKILL they stay, and the next attempt uses them. A failure drops them.
create_roles

# Choose the method. If the pod is killed from here to the swap, the target is unchanged, and the scratch database
# minutehand_new_... stays. The next attempt drops it in drop_abandoned_scratches.
find_foreign_entries
choose_method
if [ "$method" = swap ]; then
  name_scratch
  announce_interruption
  try_scratch
fi

if [ "$method" = swap ]; then
  # Load the scratch database, while the application still uses the target.
  fill_scratch
  stop_watching
  analyze "$(sibling "$scratch")"

  # Set the target aside, and give the scratch database its name. If the pod is killed, both have happened or neither.
  # The next attempt restores again, and keeps the first undo copy of its Job, which has the original data.
  undo=$(name_undo_copy)
  swap_databases "$undo"

  # Tidy up. If the pod is killed, the target is restored. Older undo copies or a scratch database can stay, and the
  # next attempt drops them.
  copies=$(prune_undo_copies "$undo")
  set_outcome "$RESTORED"
  for copy in $copies; do end_replica_sessions "$copy"; done
else
  # Drop and load in one transaction. If the pod is killed before its COMMIT, the server rolls it back, and otherwise
  # the target is restored. There is no undo copy. The next attempt restores again.
  plan_in_place
  load_in_place
  stop_watching
  confirm_in_place
fi

warn_about_lost_readers
set_outcome "$RESTORED"
succeed
