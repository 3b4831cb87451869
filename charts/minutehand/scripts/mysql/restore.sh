# shellcheck shell=bash
# The restore step for MariaDB and MySQL. These servers cannot roll back a CREATE or DROP, so the restore keeps the old
# tables under other names until all databases are loaded. A journal in each database says how to put them back.
# A dump of the target would be no substitute, because it could fail to load for the same reason as the Backup.
#
# Reads: DUMP, FORMAT, DATABASE, DISCARD_EXCLUDED, and the connection and the capacity from command/restore.sh
# Leaves: the Backup's databases on the server. After a failure or SIGTERM, `undo_restore` puts the old contents back.
. "${0%/*}/../shared/other-application.sh"
. "${0%/*}/../mysql/sql.sh"
. "${0%/*}/../mysql/connect.sh"
. "${0%/*}/../mysql/new-accounts.sh"
. "${0%/*}/../mysql/primary.sh"
. "${0%/*}/../mysql/room.sh"
. "${0%/*}/../mysql/stages.sh"

# The views, triggers and events of a renamed copy could still refer to the original.
RENAME_ADVICE="This class cannot restore into another name. For a copy, use another server."

# Killed here: nothing has changed.
resolve_destination() {
  local stored named=${DB_NAME:-} noun=databases
  scan_dump
  stored=$(stored_databases)
  if [[ $named =~ ^(mysql|sys|(information|performance)_schema)$ ]]; then named=''; fi
  choose_destination "$stored" "$named" "${USUAL_DB_NAME:-${OWN_DB_NAME:-}}"
  if [ -n "$new_name" ]; then reject_destination "$stored" "$new_name"; fi
  connect_to_primary
  require_other_identity data_identity
  if is_one_line "$stored"; then noun=database; fi
  report_destination "$noun $(listed "$stored") on ${DB_HOST:-localhost}:${DB_PORT:-3306}"
}

undo_with_accounts() {
  undo_restore
  drop_new_accounts
}

check_destination() {
  uses_journals || return 0
  on_failure undo_with_accounts
  at_end drop_own_objects

  # Killed here: a database that was missing may exist, and is empty. If the data of an earlier attempt was being put
  # back, its journal is still open, and the next attempt runs it again.
  claim_databases

  # Killed here: the data is unchanged. A probe or a draft of the journal may be left, which the next attempt drops.
  # New accounts are locked, and the next attempt completes them.
  check_room
  begin_accounts
  check_target "$account"
  each_database draft_journal
}

load_backup() {
  load_databases ''
  finish_accounts
  warn_of_missing_users
}

run_steps
