# shellcheck shell=bash disable=SC2154,SC2034
capacity=${REQUESTED_CAPACITY:-${CAPACITY:-}} needs=''

# room SIZE LOGGED sets fits (t, f, or empty if unknown), needs, and shortage.
room() {
  {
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
), used(bytes) AS (SELECT :wal + sum(pg_database_size(oid)) FROM pg_database WHERE has_database_privilege(oid, 'CONNECT')),
places(place, need, free) AS (
  SELECT 'of the stated capacity', :need, m[1]::numeric * (CASE WHEN m[4] IS NULL THEN 1000 ELSE 1024 END)::numeric
    ^ coalesce(strpos('KMGTP', upper(m[3])), 0) - bytes
  FROM used, regexp_matches(:'capacity', '^([0-9]+(\.[0-9]+)?)([kKMGTP])?(i)?') m
  UNION ALL SELECT 'on the volume of ' || string_agg(DISTINCT replace(path, 'base', 'the data'), ' and '), sum(bytes), min(blocks * block)
  FROM wanted JOIN jsonb_to_recordset(current_setting('minutehand.volumes')::jsonb) v(path text, device text, blocks numeric, block numeric) USING (path)
  WHERE :'capacity' = '' GROUP BY device)
SELECT need <= free, format('Only %s are free %s. Free some space%s, or enlarge the volume. If the server can hold %sMi in total, pass --parameter capacity with its size.',
  pg_size_pretty(greatest(0, floor(free))), place,
  (SELECT ', for example by dropping ' || min(datname::text) FROM pg_database WHERE datname ~ '^undo_.*_[0-9a-f]{8}$'), ceil((bytes + :need) / 1048576)), :'needs'
FROM used LEFT JOIN places ON true ORDER BY free - need LIMIT 1;
ROLLBACK;
SQL
  } | sql "${admin:-$home}" -v size="$1" -v logged="$2" -v reuse=true -v capacity="$capacity" >"$tmp/room" || return
  IFS='|' read -r fits shortage needs <"$tmp/room"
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

check_space() {
  local size
  [[ $capacity =~ ^([0-9]+(\.[0-9]+)?([kKMGTP]i?)?B?)?$ ]] ||
    fail "The capacity \"$capacity\" is not a size. Give the size of the server's volumes, such as 20Gi."
  size=$(recorded size)
  [ -n "$size" ] || size=$(guess_size)
  if ! room "$size" true; then
    warn "The free space was not checked: $(cause)"
    return
  fi
  [ "$fits" != f ] || fail "The restore needs $needs. $shortage"
  echo "The restore needs $needs."
  [ "$fits" = t ] || echo 'PGUSER cannot see the free space of the server. To have it checked, pass --parameter capacity with the size of its volumes.'
}
