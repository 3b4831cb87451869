# shellcheck shell=bash disable=SC2154
# The old tables stay until the new ones are loaded, so a restore needs room for all of the Backup.

sum() { awk -F '\t' -v column="$1" '{ total += $column } END { printf "%.0f\n", total }'; }

# Prints the size of binary logs that the user cannot list: that of the data $1, or what was written while they are kept.
guess_logs() {
  [ -z "${stated_capacity:-}" ] || { echo "$1" && return; }
  sql "SHOW GLOBAL STATUS; SHOW GLOBAL VARIABLES LIKE 'binlog_expire_logs_seconds'" | awk -v data="$1" '{ of[$1] = $2 } END {
    bytes = ("Binlog_bytes_written" in of) ? of["Binlog_bytes_written"] : of["Innodb_os_log_written"]
    kept = of["binlog_expire_logs_seconds"]; if (kept > 0 && kept < of["Uptime"]) bytes *= kept / of["Uptime"]
    printf "%.0f\n", (bytes > data ? bytes : data) }'
}

# Prints the bytes that the server's files take, as far as the user can see them.
used_bytes() {
  local data files logs fixed spaces=innodb_sys_tablespaces redo=innodb_log_file_size
  [ "$engine" = mariadb ] || spaces=innodb_tablespaces redo=innodb_redo_log_capacity
  local tables="FROM information_schema.tables WHERE table_schema NOT IN ('information_schema', 'performance_schema')"
  if files=$(sql "SELECT file_size FROM information_schema.$spaces" 2>error | sum 1); then
    data=$(sql "SELECT data_length + index_length $tables AND engine <> 'InnoDB'" | sum 1)
  else
    # The statistics can be far behind. The system's own tablespaces count with their initial size.
    sql "SELECT concat('ANALYZE LOCAL TABLE ', $(quoted table_schema), '.', $NAME, ';') $tables AND engine = 'InnoDB'" | client --force >error 2>&1 || true
    data=$(sql "SELECT data_length + index_length + data_free + 98304 $tables" | sum 1) files=$((64 << 20))
  fi
  logs=$(sql 'SHOW BINARY LOGS' 2>error | sum 2) || logs=$((logged * $(guess_logs "$data")))
  fixed=$(sql "SHOW GLOBAL VARIABLES LIKE '$redo'" | sum 2)
  # The rest is the temporary tablespace and the doublewrite buffer.
  echo $((data + files + logs + fixed + (32 << 20)))
}

check_room() {
  local capacity=${stated_capacity:-${declared_capacity:-}} free logged text need recorded
  [ -n "$capacity" ] || { echo "${UNKNOWN_CAPACITY:-}" && return; }
  logged=$(sql 'SELECT @@log_bin + 0')
  free=$((capacity - $(used_bytes)))
  text=$(listed text)
  recorded=$(listed size | awk -F '\t' 'ENVIRON["DATABASE"] == "" || ENVIRON["DATABASE"] == $2' | sum 1)
  need=$((text * (recorded > text / 2 ? 2 : 3) / 2 + $(listed overhead)))
  # Pages are not filled, and files grow in steps.
  need=$(((need > recorded ? need : recorded) * 3 / 2 + logged * text * 5 / 4 + (16 << 20)))
  [ $need -le "$free" ] || fail "The restore needs about $((need >> 20)) MiB. The server uses about $(((capacity - free) >> 20)) of $((capacity >> 20)) MiB, so $((((need - free) >> 20) + 1)) MiB of room are missing. \
Free some space, or enlarge the volume. If it has the room, state its size with --parameter capacity."
}
