# shellcheck shell=dash
# The restore step for SQLite. It overwrites the database in one transaction if SQLite can open it. Otherwise it writes
# a new file, and keeps the old one under another name.
#
# Reads: DUMP, DATA_PATH, IS_APPLICATION_RUNNING and ../roles
# Leaves: the restored database at DATA_PATH
. "${0%/*}/../shared/restore-frame.sh"
. "${0%/*}/../sqlite/common.sh"
. "${0%/*}/../sqlite/file.sh"
. "${0%/*}/../sqlite/check.sh"
. "${0%/*}/../sqlite/replace.sh"

# command/restore.sh has compared the path with the Backup's, and printed it.
resolve_destination() { find_file; }

# Killed here: nothing has changed.
check_destination() {
  local obstacle
  ln -sf "$DUMP" copy
  size=$(stat -Lc %s copy)
  [ "$size" -gt 0 ] || fail 'The Backup is empty. Use another one.'
  check_copy 'The Backup' quick_check
  obstacle=$(find_obstacle)
  [ -z "$obstacle" ] || fail "$obstacle"
  # The application would apply its old log to the restored file.
  if [ -n "${IS_APPLICATION_RUNNING:-}" ] && has_hidden_log; then
    fail "$PLAN_PATH $HIDDEN_LOG Scale the application to 0, and restore again."
  fi
  remove_new_file
}

load_backup() {
  if can_open "$size"; then
    # Killed here: SQLite rolls the transaction back when a program, such as the next attempt, opens the file.
    # If the page size differs, a database that was in WAL mode is left with a rollback journal.
    prepare_overwrite "$size"
    if overwrite; then return 0; fi
  fi

  # The file is missing or damaged.
  # Killed here: the old files are untouched. FILE.minutehand-new may be left, which the next attempt removes.
  read_permissions
  write_new_file "$size"

  # Killed here: each old file is at its own name or at FILE.damaged-TIME, and FILE may be missing. The next attempt
  # writes the new file again, and sets aside what is left.
  uninterrupted replace_file
}

run_steps
