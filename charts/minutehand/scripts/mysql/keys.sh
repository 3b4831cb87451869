# shellcheck shell=bash disable=SC2016
# Builds the secondary keys of a table that is larger than the buffer pool after its rows. The server then sorts each
# key once, instead of updating a random page for each row. keys.awk writes the statements.
#
# Reads: ./keys, ./index, engine, has_room_to_repeat from room.sh, and ./output and ./error of a load
# Leaves: has_replicas

# Not empty if other servers may repeat the restore's statements.
has_replicas=''

# MariaDB tells every user whether a replica has connected since its start. MySQL shows only the connected ones, and
# only to a user with PROCESS. For another user, the binary log must count as a replica.
look_for_replicas() {
  local signs hidden=0
  if [ "$engine" = mysql ] && ! may PROCESS; then hidden=@@log_bin; fi
  signs=$(sql "SELECT $hidden, count(*) FROM information_schema.processlist WHERE command LIKE 'Binlog Dump%';
    SHOW GLOBAL STATUS WHERE variable_name IN ('Slave_connections', 'wsrep_cluster_size');
    SHOW GLOBAL VARIABLES LIKE 'group_replication_group_name'")
  if [[ $signs == *[1-9]* ]]; then has_replicas=true; fi
}

# Prints the bytes above which a table gets its keys after its rows, or nothing if no table may.
late_keys_above() {
  # ALTER blocks a whole Galera cluster, and stops a replica that lacks room to sort.
  # Only the shipped script's dump is known to load a second time.
  if [[ -s keys && ${has_room_to_repeat:-1} = 1 && -z $has_replicas && -n $(indexed account) ]]; then
    sql 'SELECT @@innodb_buffer_pool_size'
  fi
}

# Whether the server has lacked room to sort, has rejected a change of keys, or has changed a definition.
have_keys_failed() {
  local status=$1
  # After a lost connection, the lock may be lost too.
  if grep -qa '^ERROR 20[0-9][0-9] ' error; then return 1; fi
  # MariaDB also sorts the first rows of each table in tmpdir.
  if grep -qaE '^ERROR (1030|1878) ' error; then return 0; fi
  awk -v status="$status" '
    /^#keys (drop|add|rows)$/ { step = $2; next }
    { shown[step] = shown[step] $0 "\n" }
    END { exit !(status ? step ~ /drop|add/ : shown["drop"] != shown["add"]) }' output
}

# The server goes on with a key after its client is gone, possibly for hours, and the table cannot be dropped till then.
end_key_builds() {
  local db=$1
  format_rows "$db" 'KILL %b;' "SELECT id FROM information_schema.processlist
    WHERE hex(db) = hex(database()) AND locate('ALTER TABLE /* $OWN */', info) = 1" | client --force 2>/dev/null || true
}
