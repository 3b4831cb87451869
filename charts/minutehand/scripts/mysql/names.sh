# shellcheck shell=bash
# The names that a restore reserves on the server, by which every step recognizes a half-restored database.
# Releases read each other's journals, so these names must not change.
#
# Reads: engine
# Leaves: nothing

# All of a restore's own objects start with this.
OWN=minutehand_restore
# A database has this view while it is half restored. Its column `script` has the SQL that puts the old contents back.
JOURNAL=minutehand_restore
# A dump loads some rows into this table first.
STAGING=${OWN}_rows

# Parts of queries: the tables and views of the session's database, and the condition for the restore's own.
TABLES='FROM information_schema.tables WHERE table_schema = database()'
IS_OWN="left(table_name, ${#OWN}) = '$OWN'"

is_half_restored() {
  local db=$1 count
  count=$(sql_in "$db" "SELECT count(*) $TABLES AND table_name = '$JOURNAL'") || exit
  [ "$count" = 1 ]
}

# Prints the shell command with which a user runs the journal. Each engine's client has the engine's name.
put_back_command() {
  local db=$1
  printf "%s -Nre 'SELECT script FROM %s' %q | %s -c --binary-mode %q" "$engine" "$JOURNAL" "$db" "$engine" "$db"
}
