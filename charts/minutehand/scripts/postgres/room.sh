# shellcheck shell=bash
# Keeps a restore from filling the server's volume: it refuses one that does not fit, and watches one that runs.
#
# Reads the capacities of shared/capacity.sh, and what read_dump and connect leave.
# Leaves:
#   needed_space   how much the restore needs, as text
#   loaded_size    the size of the restored database, as in space.sh
#   watch_pause    the seconds until the first measurement, or empty if the free space is unknown
#   watcher        the process that watches the free space, or empty
#   $tmp/room.sql  the query of measure_room
#   $tmp/stopped   the message of the failure, once the watcher has ended the load

# The size of the scratch databases that are checked, but not loaded yet.
reserved_size='{}'
watcher=''

check_space() {
  local size answer fits pause shortage needs
  read_capacity
  {
    needed_space_sql
    volumes_sql
    shortage_sql
  } >"$tmp/room.sql"
  loaded_size=$(read_record "$home_db" size)
  if [ -z "$loaded_size" ]; then loaded_size=$(guess_size); fi
  size=$loaded_size
  if [ "$reserved_size" != '{}' ]; then size=$(add_reserved_size); fi
  if ! answer=$(measure_room "$size" true); then
    warn "The free space was not checked: $(cause)"
    forget_errors
    return
  fi
  IFS='|' read -r fits pause shortage needs <<<"$answer"
  needed_space=${needs%% (*}
  if [ "$fits" = f ]; then fail "The restore needs $needs. $shortage"; fi
  echo "The restore needs $needs."
  if [ "$fits" = t ]; then
    watch_pause=$pause
  else
    echo "$UNKNOWN_CAPACITY"
  fi
  forget_errors
}

# check_space allows for one sort at a time. Several run only if they are known to fit.
has_room_for_sorts() { # COUNT
  local count=$1 size answer
  size=$(sql "$home_db" -v size="$loaded_size" -v count="$count" <<<"
    SELECT :'size'::jsonb || jsonb_build_object('sort', (:'size'::jsonb->>'sort')::numeric * :count)") || return
  answer=$(measure_room "$size" true 2>&3) || return
  [[ $answer = t* ]]
}

reserve_space() {
  if [ ${#destinations[@]} != 1 ]; then reserved_size=$(add_reserved_size); fi
}

# Prints the sum of reserved_size and loaded_size, without the space that the empty scratch database already takes.
add_reserved_size() {
  sql "$home_db" -v a="$reserved_size" -v b="$loaded_size" -v scratch="$scratch" <<'SQL'
SELECT jsonb_build_object('tablespaces', jsonb_object_agg(key, bytes),
  'sort', greatest((:'a'::jsonb->>'sort')::numeric, (:'b'::jsonb->>'sort')::numeric))
FROM (SELECT key, greatest(0, sum(value::numeric)) AS bytes FROM (
  SELECT * FROM jsonb_each_text(:'a'::jsonb->'tablespaces')
  UNION ALL SELECT * FROM jsonb_each_text(:'b'::jsonb->'tablespaces')
  UNION ALL SELECT spcname, (-pg_database_size(datname))::text
    FROM pg_database JOIN pg_tablespace t ON t.oid = dattablespace WHERE datname = :'scratch'
) parts GROUP BY key) sums
SQL
}

# Prints one row:
#   fits      t, f, or empty if the free space is unknown
#   pause     the seconds in which the rest cannot fill up
#   shortage  the message for f
#   needs     the needed space and its parts, as text
measure_room() { # SIZE LOGGED, as in space.sh
  local size=$1 logged=$2
  sql "${admin_db:-$home_db}" -v size="$size" -v logged="$logged" -v reuse=true -v stated="${stated_capacity:-NULL}" \
    -v declared="${declared_capacity:-NULL}" -v declared_log="${declared_log_capacity:-NULL}" <"$tmp/room.sql"
}

# Runs stat on the server for the data, the log and each tablespace, and puts the result into minutehand.volumes.
# That stays empty if the role may not run programs. shortage_sql rolls the transaction back.
volumes_sql() {
  cat <<'SQL'
BEGIN;
SET LOCAL minutehand.volumes = '[]';
SELECT set_config('minutehand.paths', string_agg(' pg_tblspc/' || oid, ''), true)
FROM pg_tablespace WHERE oid >= 16384 \g /dev/null
DO $do$ BEGIN
  CREATE TEMPORARY TABLE volume(path text, device text, blocks numeric, block numeric);
  EXECUTE format('COPY pg_temp.volume FROM PROGRAM %L (DELIMITER '' '')',
    'for p in base pg_wal' || current_setting('minutehand.paths')
    || '; do echo $p $(stat -c %d $p/) $(stat -fc "%a %S" $p/); done');
  PERFORM set_config('minutehand.volumes', jsonb_agg(v)::text, true) FROM pg_temp.volume v;
EXCEPTION WHEN OTHERS THEN NULL; END $do$;
SQL
}

# Selects the row of measure_room, for the tightest place of the first rank that is known.
#   wanted    the bytes that the restore adds to each directory
#   measured  the free blocks of each directory's device
#   used      the present size. Every role can measure the tablespace of its database (1663 is the default one), which
#             includes the databases that it cannot connect to.
#   places    rank 1 is a stated capacity, 2 a measured volume, and 3 a declared one, of which a file system keeps up
#             to 7% for itself
shortage_sql() {
  cat <<'SQL'
WITH wanted(path, bytes) AS (
  SELECT coalesce('pg_tblspc/' || oid, 'base'), value::numeric
  FROM jsonb_each_text(:'size'::jsonb->'tablespaces') LEFT JOIN pg_tablespace ON spcname = key AND oid >= 16384
  UNION ALL VALUES ('base', :sort), ('pg_wal', :log)),
measured AS (
  SELECT * FROM jsonb_to_recordset(current_setting('minutehand.volumes')::jsonb)
    v(path text, device text, blocks numeric, block numeric)),
used(base, total) AS MATERIALIZED (
  SELECT base, :wal + greatest(base, (SELECT sum(pg_database_size(oid)) FROM pg_database
    WHERE has_database_privilege(oid, 'CONNECT') AND current_setting('minutehand.paths') <> ''))
  FROM pg_database, coalesce(
    CASE dattablespace WHEN 1663 THEN pg_tablespace_size(dattablespace) END,
    (SELECT sum(pg_database_size(oid)) FROM pg_database
      WHERE has_database_privilege(oid, 'CONNECT') AND dattablespace = 1663)) base
  WHERE datname = current_database()),
places(rank, place, need, free) AS (
  SELECT 1, 'of the stated capacity', :need, :stated - total FROM used
  UNION ALL
  SELECT 2, 'on the volume of ' || string_agg(DISTINCT replace(path, 'base', 'the data'), ' and '),
    sum(bytes), min(blocks * block)
  FROM wanted JOIN measured USING (path) GROUP BY device
  UNION ALL
  SELECT 3, format('on the application''s %s of %s', name, pg_size_pretty(size)), sum(bytes), size * 0.93 - sum(taken)
  FROM used, LATERAL (VALUES
    ('base', base, 'volume', :declared::numeric),
    ('pg_wal', :wal, CASE WHEN :declared_log IS NULL THEN 'volume' ELSE 'WAL volume' END,
      coalesce(:declared_log, :declared::numeric))) d(path, taken, name, size)
  JOIN (SELECT path, sum(bytes) AS bytes FROM wanted GROUP BY path) w USING (path) GROUP BY name, size)
SELECT need <= free,
  round(least(5, greatest(0.2, (free - need) / 2e9)), 1),
  format('Only %s are free %s, so %s are missing. Free some space%s, or enlarge the volume. '
    'If the server can hold %sMi in total, --parameter capacity with its true size overrides this check.',
    pg_size_pretty(greatest(0, floor(free))), place, pg_size_pretty(ceil(need - free)),
    (SELECT ', for example by dropping ' || min(datname::text) || ' if you no longer need it' FROM pg_database
      WHERE datname ~ '^undo_.*_[0-9a-f]{8}$'),
    ceil((total + :need) / 1048576)),
  :'needs'
FROM used LEFT JOIN places ON free IS NOT NULL ORDER BY rank, free - need LIMIT 1;
ROLLBACK;
SQL
}

# Older Backups have no recorded size, so this estimates it from the text of their rows.
guess_size() {
  local rows bytes packed most tables indexes
  only_types 'ROWS|BLOBS' <"$tmp/all" | archive_sql dump | wc -lc >"$tmp/counts"
  read -r rows bytes <"$tmp/counts"
  # The server compresses values over 2 KB, although less well than gzip. The size of zstd's output says nothing.
  packed=$(stat -c %s dump)
  most=$((rows * 2000 + 3 * packed))
  if ((bytes > most)) && ! has_zstd dump; then bytes=$most; fi
  # An empty database has 8 MB. A row has a header, and an entry in each index of an average table.
  tables=$(only_types ROWS <"$tmp/all" | wc -l)
  indexes=$(only_types 'INDEX|CONSTRAINT' <"$tmp/all" | wc -l)
  bytes=$((8000000 + bytes + rows * 30 + rows * 25 * indexes / (tables ? tables : 1)))
  echo "{\"tablespaces\": {\"pg_default\": $bytes}, \"sort\": $((indexes ? rows * 20 : 0))}"
}

# The estimate can be too low, for example if the archiver falls behind. This ends the load while a reserve is left,
# which is 5% of the size and at most 500 MB for each tablespace.
watch_space() { # SIZE PAUSE
  local size=$1 pause=$2 reserve answer fits shortage
  reserve=$(sql "$home_db" -v size="$size" <<<"
    SELECT jsonb_build_object('sort', 0, 'tablespaces', jsonb_object_agg(key, least(value::numeric / 20, 5e8)))
    FROM jsonb_each_text(:'size'::jsonb->'tablespaces')")
  while sleep "$pause"; do
    answer=$(measure_room "$reserve" true) || continue
    IFS='|' read -r fits pause shortage _ <<<"$answer"
    if [ "$fits" != f ]; then continue; fi
    echo 'The restore was stopped, because the server was about to run out of space.' \
      "${shortage%%, so *}. Free some space, or enlarge the volume." >"$tmp/stopped"
    sql "$home_db" <<<"SELECT pg_terminate_backend(pid) FROM pg_stat_activity
      WHERE application_name = '$PGAPPNAME load'" || true
  done
}

start_watching() {
  if [ -z "$watch_pause" ]; then return 0; fi
  watch_space "$loaded_size" "$watch_pause" >/dev/null 2>&1 3>&- &
  watcher=$!
}

stop_watching() {
  if [ -n "$watcher" ]; then kill "$watcher" 2>/dev/null || true; fi
  watcher=''
}
