# shellcheck shell=bash
# The restore step for MariaDB and MySQL. These servers cannot roll back a CREATE or DROP, so the restore keeps the old
# tables under other names until all databases are loaded. A journal in each database says how to put them back.
#
# Reads: DUMP, FORMAT, DATABASE, DISCARD_EXCLUDED, and the connection and the capacity from command.sh
# Leaves: the Backup's databases on the server. After a failure, `settle` puts the old contents back.
. "${0%/*}/mysql-sql.sh"
. "${0%/*}/mysql-connect.sh"
. "${0%/*}/mysql-primary.sh"
. "${0%/*}/mysql-room.sh"
. "${0%/*}/mysql-stages.sh"

begin_restore
trap settle EXIT

# Killed here: nothing has changed.
scan_dump
connect_to_primary

if ! has_whole_databases; then
  # Killed here: the target is partly restored, without a journal. The next attempt loads the dump again.
  restore_as_written
  exit
fi

# The list is empty if only the system database is selected. mysql-test.sh runs the same stages.
if [ ${#databases[@]} != 0 ]; then
  # Killed here: a database that was missing may exist, and is empty. If the data of an earlier attempt was being put
  # back, its journal is still open, and the next attempt runs it again.
  claim_databases

  # Killed here: the data is unchanged. A probe or a draft of the journal may be left, which the next attempt drops.
  check_room
  check_target "$account"
  each_database draft_journal

  # Killed from here on: the journals are open, the old tables are named minutehand_restore_old_*, and the new ones are
  # incomplete. Backups fail. The next attempt runs the journals, which put the old contents back, and starts again.
  set_aside
  load_dump ''

  # Killed after this: the new data is complete, and the journals are closed. `settle` has not dropped all old tables
  # yet, so the next attempt drops them before it restores again.
  confirm
fi

# Killed here: the database mysql is partly restored, and the others are complete. The next attempt restores them all.
restore_system
