# shellcheck shell=bash disable=SC2016
# Builds the secondary keys of a table that is larger than the buffer pool after its rows. The server then sorts each
# key once, instead of updating a random page for each row. keys.awk writes the statements.
#
# Reads: ./keys, ./index, has_room_to_repeat from room.sh, and ./output and ./error of a load
# Leaves: nothing

# Prints the bytes above which a table gets its keys after its rows, or nothing if no table may.
late_keys_above() {
  # ALTER blocks a whole Galera cluster. Only the shipped script's dump is known to load a second time.
  if [[ -s keys && ${has_room_to_repeat:-1} = 1 && -n $(indexed account) ]] && ! is_galera; then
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
