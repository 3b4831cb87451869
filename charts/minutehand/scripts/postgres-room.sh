# shellcheck shell=bash disable=SC2154,SC2034
needs='' watcher=''

# room SIZE LOGGED sets fits (t, f, or empty if unknown), needs, shortage, and the pause in which the rest cannot fill up.
room() {
  local answer
  answer=$({
    needs
    cat <<'SQL'
BEGIN;
SET LOCAL minutehand.volumes = '[]';
SELECT set_config('minutehand.paths', string_agg(' pg_tblspc/' || oid, ''), true) FROM pg_tablespace WHERE oid >= 16384 \g /dev/null
DO $do$ BEGIN
  CREATE TEMPORARY TABLE volume(path text, device text, blocks numeric, block numeric);
  EXECUTE format('COPY pg_temp.volume FROM PROGRAM %L (DELIMITER '' '')', 'for p in base pg_wal' || current_setting('minutehand.paths')
    || '; do echo $p $(stat -c %d $p/) $(stat -fc "%a %S" $p/); done');
  PERFORM set_config('minutehand.volumes', jsonb_agg(v)::text, true) FROM pg_temp.volume v;
EXCEPTION WHEN OTHERS THEN NULL; END $do$;
WITH wanted(path, bytes) AS (
  SELECT coalesce('pg_tblspc/' || oid, 'base'), value::numeric
  FROM jsonb_each_text(:'size'::jsonb->'tablespaces') LEFT JOIN pg_tablespace ON spcname = key AND oid >= 16384
  UNION ALL VALUES ('base', :sort), ('pg_wal', :log)
), measured AS (SELECT * FROM jsonb_to_recordset(current_setting('minutehand.volumes')::jsonb) v(path text, device text, blocks numeric, block numeric)),
-- Every role can measure the tablespace of its database, which includes the databases that it cannot connect to.
used(base, total) AS MATERIALIZED (
  SELECT base, :wal + greatest(base, (SELECT sum(pg_database_size(oid)) FROM pg_database
    WHERE has_database_privilege(oid, 'CONNECT') AND current_setting('minutehand.paths') <> ''))
  FROM pg_database, coalesce(CASE dattablespace WHEN 1663 THEN pg_tablespace_size(dattablespace) END,
    (SELECT sum(pg_database_size(oid)) FROM pg_database WHERE has_database_privilege(oid, 'CONNECT') AND dattablespace = 1663)) base
  WHERE datname = current_database()),
places(rank, place, need, free) AS (
  SELECT 1, 'of the stated capacity', :need, :stated - total FROM used
  UNION ALL SELECT 2, 'on the volume of ' || string_agg(DISTINCT replace(path, 'base', 'the data'), ' and '), sum(bytes), min(blocks * block)
  FROM wanted JOIN measured USING (path) GROUP BY device
  -- A file system keeps up to 7% of a volume for itself.
  UNION ALL SELECT 3, format('on the application''s %s of %s', name, pg_size_pretty(size)), sum(bytes), size * 0.93 - sum(taken)
  FROM used, LATERAL (VALUES ('base', base, 'volume', :declared::numeric),
    ('pg_wal', :wal, CASE WHEN :declared_log IS NULL THEN 'volume' ELSE 'WAL volume' END, coalesce(:declared_log, :declared::numeric))) d(path, taken, name, size)
  JOIN (SELECT path, sum(bytes) AS bytes FROM wanted GROUP BY path) w USING (path) GROUP BY name, size)
SELECT need <= free, round(least(5, greatest(0.2, (free - need) / 2e9)), 1),
  format('Only %s are free %s, so %s are missing. Free some space%s, or enlarge the volume. If the server can hold %sMi in total, --parameter capacity with its true size overrides this check.',
  pg_size_pretty(greatest(0, floor(free))), place, pg_size_pretty(ceil(need - free)),
  (SELECT ', for example by dropping ' || min(datname::text) FROM pg_database WHERE datname ~ '^undo_.*_[0-9a-f]{8}$'), ceil((total + :need) / 1048576)), :'needs'
FROM used LEFT JOIN places ON free IS NOT NULL ORDER BY rank, free - need LIMIT 1;
ROLLBACK;
SQL
  } | sql "${admin:-$home}" -v size="$1" -v logged="$2" -v reuse=true -v stated="${stated_capacity:-NULL}" \
    -v declared="${declared_capacity:-NULL}" -v declared_log="${declared_log_capacity:-NULL}") || return
  IFS='|' read -r fits pause shortage needs <<<"$answer"
}

# Older Backups have no recorded size. A row has a header and an entry in each index, and long values are compressed.
guess_size() {
  local rows bytes most tables indexes
  script dump <(entries 'ROWS|BLOBS' <"$tmp/all") | wc -lc >"$tmp/counts"
  read -r rows bytes <"$tmp/counts"
  most=$((rows * 2000 + 3 * $(wc -c <dump)))
  tables=$(entries ROWS <"$tmp/all" | wc -l) indexes=$(entries 'INDEX|CONSTRAINT' <"$tmp/all" | wc -l)
  bytes=$((8000000 + (bytes < most ? bytes : most) + rows * 30 + rows * 25 * indexes / (tables ? tables : 1)))
  echo "{\"tablespaces\": {\"pg_default\": $bytes}, \"sort\": $((indexes ? rows * 20 : 0))}"
}

# The estimate can be too low, for example if the archiver falls behind. This ends the load while a reserve is left.
watch_space() {
  local reserve
  reserve=$(sql "$home" -v size="$1" <<'SQL'
SELECT jsonb_build_object('sort', 0, 'tablespaces', jsonb_object_agg(key, least(value::numeric / 20, 5e8))) FROM jsonb_each_text(:'size'::jsonb->'tablespaces')
SQL
  )
  while sleep "$pause"; do
    if ! room "$reserve" true || [ "$fits" != f ]; then continue; fi
    echo "The restore was stopped, because the server was about to run out of space. ${shortage%%, so *}. Free some space, or enlarge the volume." >"$tmp/stopped"
    sql "$home" <<<"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'minutehand load $key'" || true
  done
}
stop_watching() {
  [ -z "$watcher" ] || kill "$watcher" || true
  watcher=''
}

check_space() {
  local size
  read_capacity
  size=$(recorded size)
  [ -n "$size" ] || size=$(guess_size)
  if ! room "$size" true; then
    warn "The free space was not checked: $(cause)"
    return
  fi
  [ "$fits" != f ] || fail "The restore needs $needs. $shortage"
  echo "The restore needs $needs."
  if [ "$fits" = t ]; then
    watch_space "$size" >/dev/null 2>&1 3>&- &
    watcher=$!
  else
    echo "$UNKNOWN_CAPACITY"
  fi
}
