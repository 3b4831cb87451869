# shellcheck shell=bash
# Puts the scratch database in the target's place, and keeps the previous database as an undo copy.
#
# Reads HOSTNAME, scratch, and what connect leaves.
# Leaves the restored target and the copy undo_NAME_KEY_DATE_TIME_ATTEMPT. It drops the target's older copies.

UNKNOWN='The database is either unchanged or completely restored: run the restore again.'

undo_prefix() {
  local name=${target//[^a-z0-9]/_}
  echo "undo_${name:0:20}_$target_key"
}

# ATTEMPT is equal for all pods of one Job, whose names differ only in the last five characters.
name_undo_copy() {
  local attempt time
  attempt=$({ echo "${HOSTNAME%?????}" && head -c 65536 dump; } | digest)
  time=$(sql "$admin_db" <<<"SELECT to_char(now() AT TIME ZONE 'UTC', 'YYYYMMDD_HH24MISSMS')")
  echo "$(undo_prefix)_${time}_$attempt"
}

# RENAME holds new clients back and waits five seconds for the others, which a second session disconnects.
# Unlike ALLOW_CONNECTIONS false, this leaves nothing behind if the pod is killed.
swap_databases() { # UNDO
  local undo=$1 oids renaming disconnecting status=0
  oids=$(sql "$admin_db" -v db="$target" <<<"
    SELECT array_agg(oid) FROM pg_database WHERE datname = '$scratch' OR ($target_exists AND datname = :'db')")
  set_outcome "$UNKNOWN"
  rename_databases "$undo" &
  renaming=$!
  disconnect_clients_sql "$renaming" "$oids" 2>/dev/null | sql "$admin_db" >/dev/null 2>&3 &
  disconnecting=$!
  wait "$renaming" || status=$?
  wait "$disconnecting" || true
  # Status 3 means that the server has rejected a statement. After a lost connection, the COMMIT may have arrived.
  if [ $status = 3 ]; then set_outcome "$UNCHANGED"; fi
  if [ $status != 0 ]; then exit 1; fi
  set_scratch ''
  if ! $target_exists; then warn "Database $target did not exist and was created."; fi
}

rename_databases() { # UNDO
  local undo=$1
  sql "$admin_db" -v db="$target" -v undo="$undo" -v new="$scratch" -v exists="$target_exists" <<'SQL'
BEGIN;
\if :exists
  ALTER DATABASE :"db" RENAME TO :"undo";
\endif
ALTER DATABASE :"new" RENAME TO :"db";
COMMIT;
SQL
}

# Prints the same SQL until the process ends. It ends a database's sessions only while RENAME has its lock, so no client
# is disconnected after the swap. A session that PGUSER may not end is an error, which must not stop the others.
disconnect_clients_sql() { # PROCESS OIDS of the databases
  local process=$1 oids=$2
  while kill -0 "$process"; do
    printf '%s\n' '\set ON_ERROR_STOP off'
    echo "SELECT format('SELECT pg_terminate_backend(%s)', pid) FROM pg_stat_activity
      WHERE datid = ANY('$oids') AND datid IN (
        SELECT objid FROM pg_locks WHERE classid = 'pg_database'::regclass AND mode = 'AccessExclusiveLock') \gexec"
    sleep 0.05
  done
}

# Drops the target's older copies, and prints those that stay: the new one, and the first of the same Job. After a
# retry, only that one has the data from before the restore. The target is restored, so no failure here counts.
prune_undo_copies() { # UNDO
  local undo=$1 attempt=${1##*_} names name has_first=false
  # If the target was absent, an older copy may be all that is left of it.
  if ! $target_exists; then return 0; fi
  names=$(list_databases "^$(undo_prefix)_[0-9_]{19}[0-9a-f]{8}$") || true
  for name in $names; do
    if [[ $name = "$undo" || ($has_first = false && $name = *_$attempt) ]]; then
      has_first=true
      warn "The previous database is kept as $name until the next restore. Drop it to free its space."
      echo "$name"
    else
      drop_database "$name" >&3 || warn "The older copy $name could not be dropped."
    fi
  done
}
