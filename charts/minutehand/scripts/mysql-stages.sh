# shellcheck shell=bash
# The stages of a restore, and `settle`, which ends a restore according to the stage that it has reached.
#
# Reads: databases, and the files that draft_journal leaves
# Leaves: the restored databases, and these variables, which no other file uses:
#   phase    unchanged  the data is as it was
#            loading    the journals may be open, so a failure must run them
#            half-done  a journal may be open, and this attempt must not touch it again
#            final      there is no way back
#   claimed  the databases that are locked and have no journal of an earlier attempt
#   created  those of them that this attempt has created
. "${0%/*}/mysql-advice.sh"
. "${0%/*}/mysql-archive.sh"
. "${0%/*}/mysql-checks.sh"
. "${0%/*}/mysql-journal.sh"

begin_restore() {
  phase=unchanged
  claimed=()
  created=()
}

# Holds a lock for each database until this script ends. Without it, a second restore would take this one for killed.
# The server ends the session 60 seconds after the pod is lost, so the next attempt waits for 70.
lock_databases() {
  local db locks=1 answer
  for db in "${databases[@]}"; do locks+=" AND get_lock(sha2($(literal "$OWN $db"), 224), 70)"; done
  coproc holder {
    {
      echo "SET wait_timeout = 60; SELECT $locks;"
      # The read times out with a status above 128 while the script runs, and fails with 1 once it has ended.
      while read -rt 10 || [ $? -gt 128 ]; do echo 'DO 0;'; done
    } | client --unbuffered
  }
  read -r answer <&"${holder[0]}"
  [ "$answer" = 1 ] || fail 'Another restore of these databases is running. Wait for it.'
}

# Creates the database if it is missing, and undoes what a killed restore has left.
claim() {
  local db=$1
  require_privileges "$db"
  if ! sql_in "$db" 'DO 0' 2>error; then
    sql "CREATE DATABASE $(identifier "$db")" 2>error || explain "The database $db cannot be created"
    created+=("$db")
  elif is_half_restored "$db"; then
    phase=half-done
    require_own_journal "$db"
    put_back "$db"
    echo "The old data of $db was put back after an interrupted restore."
    phase=unchanged
  fi
  claimed+=("$db")
  clean_up "$db"
}

claim_databases() {
  if_killed "$(how_to_recover)"
  lock_databases
  each_database claim
}

set_aside() {
  phase=loading
  open_journals
  # A table cannot be altered while the sequence in its default is missing, so each sequence gets a placeholder.
  # Galera rejects a sequence with a cache.
  sed 's/.*/CREATE SEQUENCE & NOCACHE;/' sequences | sql
  each_database free_names
  sed 's/.*/DROP SEQUENCE &;/' sequences | sql
}

# Runs without errexit, so it checks each status itself.
send_statements() {
  local imitated=$1 needed limit
  needed=$(packet_needed)
  limit=$(sql 'SELECT @@global.max_allowed_packet') || return
  local setup="SET autocommit = 1, lock_wait_timeout = 600 /*M!100101 , max_statement_time = 0 */ $ALLOW_ANY_KEY;"
  # A session keeps the limit that it started with, so the load's first statement can reset the server's.
  # A kill between the two leaves the limit raised until the server restarts.
  if [ "$needed" -gt "$limit" ]; then
    sql "SET GLOBAL max_allowed_packet = $needed" || return
    setup="SET GLOBAL max_allowed_packet = $limit; $setup"
  fi
  {
    echo "$setup"
    print_statements "$imitated"
  } | client
}

# A test passes the account that its user replaces. A restore passes an empty one.
load_dump() {
  local imitated=$1
  send_statements "$imitated" 2>error || explain 'The dump does not load'
  # The Backup may lack some of the routines.
  client --force <routine-grants 2>error || true
}

confirm() {
  # If the RENAME reports a failure, it may still have taken effect.
  phase=half-done
  close_journals
  phase=final
  if_killed "The Backup is loaded. Drop the old tables and views ${OWN}_*, or run the restore again."
}

# The server's own tables cannot be set aside. They are in a Backup only if its Plan names the database mysql.
restore_system() {
  phase=final
  [ -f has-system ] || return 0
  if_killed 'The database mysql may be partly restored. Run the restore again before the server restarts.'
  load_as_written mysql 2>error ||
    fail "The database mysql may be partly restored, and all others are restored: $(cause)."
}

restore_as_written() {
  local partly='The dump does not replace whole databases, so the target may be partly restored.'
  phase=final
  if_killed "$partly Run the restore again."
  load_as_written "${DATABASE:-}" 2>error || fail "The dump does not load: $(cause). $partly"
  echo 'note: The dump was loaded as it is written.' \
    'For an exact and atomic restore, dump with --add-drop-database --databases.' >&2
}

# Runs at every exit of a restore. The status 99 says that the data is as it was, and 98 that the message has the
# outcome.
settle() {
  local status=$? db
  set +e
  if [ "$phase" = loading ]; then
    phase=unchanged
    for db in "${databases[@]}"; do
      roll_back "$db" || phase=half-done
    done
  fi
  if [ "$phase" = half-done ]; then
    echo "The restore is half done. $(how_to_recover)" >&2
    exit 98
  fi

  for db in "${claimed[@]}"; do
    clean_up "$db" 2>error || echo "warning: Drop the tables and views ${OWN}_* of $db: $(cause)." >&2
  done
  if [ "$phase" = final ]; then
    if [ "$status" = 0 ]; then exit 0; fi
    exit 98
  fi

  for db in "${created[@]}"; do
    if ! sql "DROP DATABASE $(identifier "$db")" 2>error; then
      echo "No data was changed, but the new, empty database $db may be left." >&2
      exit 98
    fi
  done
  exit 99
}
