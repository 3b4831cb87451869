# shellcheck shell=bash disable=SC2016
# Refuses a restore that would fill the server's volume. The old tables stay until the new ones are loaded, so a restore
# needs room for all of the Backup. SQL cannot measure free space, so both the use and the need are estimates.
#
# Reads: stated_capacity, declared_capacity and UNKNOWN_CAPACITY from shared/capacity.sh, DATABASE, engine, and
# ./index and MIB from archive.sh
# Leaves: has_room_to_repeat, and fresh statistics of the tables, if the user cannot see the sizes of their files

USER_TABLES="FROM information_schema.tables WHERE table_schema NOT IN ('information_schema', 'performance_schema')"

sum_of() { awk -F '\t' -v column="$1" '{ total += $column } END { printf "%.0f\n", total }'; }

# Prints the size of binary logs that the user cannot list. It is the size of the data, or the bytes that the server has
# written within the logs' retention if that is more. A stated capacity is how a user overrules the second guess.
guess_log_bytes() {
  local data=$1
  if [ -n "${stated_capacity:-}" ]; then
    echo "$data"
    return
  fi
  sql "SHOW GLOBAL STATUS; SHOW GLOBAL VARIABLES LIKE 'binlog_expire_logs_seconds'" | awk -v data="$data" '
    { value[$1] = $2 }
    END {
      bytes = ("Binlog_bytes_written" in value) ? value["Binlog_bytes_written"] : value["Innodb_os_log_written"]
      retention = value["binlog_expire_logs_seconds"]
      if (retention > 0 && retention < value["Uptime"]) bytes *= retention / value["Uptime"]
      printf "%.0f\n", (bytes > data ? bytes : data)
    }'
}

# Prints the bytes that the server's files take, as far as the user can see them. has_log is 1 with a binary log, or 0.
used_bytes() {
  local has_log=$1 data files logs redo spaces=innodb_sys_tablespaces setting=innodb_log_file_size
  if [ "$engine" = mysql ]; then
    spaces=innodb_tablespaces
    setting=innodb_redo_log_capacity
  fi
  if files=$(sql "SELECT file_size FROM information_schema.$spaces" 2>error | sum_of 1); then
    data=$(sql "SELECT data_length + index_length $USER_TABLES AND engine <> 'InnoDB'" | sum_of 1)
  else
    # The statistics can be far behind.
    format_rows '' 'ANALYZE LOCAL TABLE `%b`.`%b`;' "SELECT table_schema, table_name $USER_TABLES
      AND engine = 'InnoDB'" | client --force >error 2>&1 || true
    # Each table gets 96 KiB more, for the pages that its statistics do not count.
    data=$(sql "SELECT data_length + index_length + data_free + 98304 $USER_TABLES" | sum_of 1)
    # The system's own tablespaces count with their initial size.
    files=$((64 * MIB))
  fi
  if ! logs=$(sql 'SHOW BINARY LOGS' 2>error | sum_of 2); then
    logs=$(guess_log_bytes "$data")
    logs=$((has_log * logs))
  fi
  redo=$(sql "SHOW GLOBAL VARIABLES LIKE '$setting'" | sum_of 2)
  # The rest is the temporary tablespace and the doublewrite buffer.
  echo $((data + files + logs + redo + 32 * MIB))
}

# Prints the bytes that the load adds.
needed_bytes() {
  local has_log=$1 text overhead recorded tables
  text=$(indexed text)
  overhead=$(indexed overhead)
  recorded=$(indexed size | awk -F '\t' 'ENVIRON["DATABASE"] ~ /^[*]?$/ || ENVIRON["DATABASE"] == $2' | sum_of 1)
  # An older dump records no size, and statistics can be far too low. The estimate from the text then gets a margin.
  if ((recorded > text / 2)); then
    tables=$((text + overhead))
  else
    tables=$((text * 3 / 2 + overhead))
  fi
  if ((recorded > tables)); then tables=$recorded; fi
  # Pages are not filled, the binary log repeats each row, and files grow in steps.
  echo $((tables * 3 / 2 + has_log * text * 5 / 4 + 16 * MIB))
}

check_room() {
  local capacity=${stated_capacity:-${declared_capacity:-}} has_log used needed missing
  if [ -z "$capacity" ]; then
    echo "${UNKNOWN_CAPACITY:-}"
    return
  fi
  has_log=$(sql 'SELECT @@log_bin + 0')
  used=$(used_bytes "$has_log")
  needed=$(needed_bytes "$has_log")
  missing=$((used + needed - capacity))
  # A load that is repeated replaces its tables, but writes its binary log again.
  has_room_to_repeat=$((missing + has_log * $(indexed text) * 5 / 4 <= 0))
  if ((missing > 0)); then
    fail "The restore needs about $((needed / MIB)) MiB." \
      "The server uses about $((used / MIB)) of $((capacity / MIB)) MiB," \
      "so $((missing / MIB + 1)) MiB of room are missing." \
      'Free some space, or enlarge the volume. If it has the room, state its size with --parameter capacity.'
  fi
}
