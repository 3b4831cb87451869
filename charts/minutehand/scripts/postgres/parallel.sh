# shellcheck shell=bash
# Lets pg_restore load the tables and indexes of a scratch database, in several sessions.
#
# Reads RESTORE_JOBS, $tmp/remaining, and what read_dump and connect leave.
# Leaves $tmp/remaining without the entries that it has loaded.

# pg_restore cannot check its server, but only the recorded one and its read-only standbys have the scratch database.
# It would fail on a standby, and on a server that is older than itself. It also cannot skip a change of owner.
can_load_directly() { # DATABASE
  local database=$1 client server
  if [ -e "$tmp/balanced" ] || grep -q '^ALTER FOREIGN' "$tmp/skipped"; then return 1; fi
  client=$(pg_restore -V | sed -E 's/[^0-9]*([0-9]+).*/\1/')
  server=$(sql "$database" <<<'SHOW server_version_num') || return
  [ "$client" -le $((server / 10000)) ]
}

# All rows come before the first index, because the function of an index can read another table.
load_directly() { # DATABASE COMMAND that tells whether the server has room for a number of sorts
  local database=$1 has_room=$2 jobs last_types=(ROWS) types
  jobs=$(count_jobs)
  # TimescaleDB does not support a parallel load of its catalog.
  if has_hypertables; then jobs=1; fi
  if [ "$jobs" != 1 ] && ! has_extension_indexes && "$has_room" "$jobs"; then last_types+=('INDEX|(FK )?CONSTRAINT'); fi
  if [ "$jobs" != 1 ]; then load_extension_rows "$database"; fi
  for types in "${last_types[@]}"; do load_up_to "$database" "$jobs" "$types"; done
}

# Prints the number of connections for a large dump. It leaves some to the application.
count_jobs() {
  local bytes
  bytes=$(stat -c %s dump)
  sql "$home_db" -v most="${RESTORE_JOBS:-}" -v bytes="$bytes" <<'SQL'
SELECT greatest(1, least(coalesce(nullif(:'most', '')::int, CASE WHEN :bytes < 16e6 THEN 1 ELSE 4 END),
  current_setting('max_connections')::int - (SELECT count(*) FROM pg_stat_activity) - 10,
  nullif(rolconnlimit, -1) - (SELECT count(*) FROM pg_stat_activity WHERE usename = session_user) - 5))
FROM pg_roles WHERE rolname = session_user
SQL
}

# Such an index can need all of the memory for itself. For example, two HNSW builds would overflow a pod's /dev/shm.
has_extension_indexes() {
  only_types INDEX <"$tmp/remaining" | definitions dump | grep -a '^CREATE ' |
    grep -avE ' USING (btree|hash|gin|gist|spgist|brin) ' >/dev/null
}

# An extension's tables already have their foreign keys, and other rows can need theirs, such as a PostGIS SRID.
# Only one session keeps the dump's order, so it loads the definitions, and the rows of tables that have no definition.
load_extension_rows() { # DATABASE
  local database=$1
  awk '
    $2 == 1259 && $4 == "TABLE" { defined[$3] }
    $4 == "ROWS" && !($3 in defined)' "$tmp/all" >"$tmp/extension-rows"
  if [ ! -s "$tmp/extension-rows" ]; then return 0; fi
  awk '$4 == "ROWS" { exit } { print }' "$tmp/remaining" >"$tmp/next"
  cat "$tmp/extension-rows" >>"$tmp/next"
  load_entries "$database" 1 "$tmp/next"
}

# Loads the remaining entries up to the last one of these types.
load_up_to() { # DATABASE JOBS PATTERN
  local database=$1 jobs=$2 types=$3 last
  last=$(only_types "$types" <"$tmp/remaining" | tail -n1)
  if [ -z "$last" ]; then return 0; fi
  sed "/^${last%%;*};/q" "$tmp/remaining" >"$tmp/next"
  load_entries "$database" "$jobs" "$tmp/next"
}

# The grants stay in the remaining entries, because they must follow all objects.
load_entries() { # DATABASE JOBS FILE
  local database=$1 jobs=$2 entries=$3 settings
  without_types 'ACL|DEFAULT ACL' <"$entries" >"$tmp/direct"
  settings=$(print_job_settings "$jobs")
  # shellcheck disable=SC2086 # A list of options.
  PGAPPNAME="$PGAPPNAME load" PGOPTIONS="${PGOPTIONS:-} $settings" \
    pg_restore -w --exit-on-error --jobs="$jobs" ${restore_options:-} -L "$tmp/direct" -d "$database" dump
  without_lines "$tmp/direct" <"$tmp/remaining" >"$tmp/list"
  mv "$tmp/list" "$tmp/remaining"
}

# The sessions share the memory that the server allows for one index, because its container may have no more.
print_job_settings() { # JOBS
  local jobs=$1
  sql "$home_db" -v jobs="$jobs" <<'SQL'
SELECT string_agg(format('-c %s=%s', name, value), ' ') FROM pg_settings JOIN (VALUES
  ('synchronous_commit', 'off'),
  ('default_transaction_read_only', 'off'),
  ('client_connection_check_interval', '1s'),
  ('maintenance_work_mem', greatest(1024, pg_size_bytes(current_setting('maintenance_work_mem')) / 1024 / :jobs)::text)
) wanted(name, value) USING (name)
SQL
}
