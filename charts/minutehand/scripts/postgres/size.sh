# shellcheck shell=bash
# Estimates at the backup how large the database is after a restore.
#
# Reads PGDATABASE. Leaves ./data-bytes and a note.

# Prints a size, as space.sh defines it. A restore has no bloat, so the size on disk would be too large.
# - A table over 1 MB is sampled, up to 16 MB of it. That gives its live rows and the widths of its columns. A row has
#   28 bytes of overhead. The stored size counts if it is at most 20% larger than that.
# - An entry of a B-tree has 12 bytes and its key, and the pages have 15% of slack. Any other index shrinks with its
#   table, with a margin of 2.
# - Building a B-tree sorts its entries in temporary files. The size has only the largest sort.
measure_database() {
  sql "$PGDATABASE" <<'SQL'
DO $do$
DECLARE
  t record; part record;
  share float8; live float8; widths float8[]; raw float8; bytes float8;
  sort float8 = 0; sizes jsonb = '{}';
BEGIN
  FOR t IN
    SELECT oid, reltablespace, pg_table_size(oid) AS stored, pg_relation_size(oid) AS heap,
      relispopulated AND has_table_privilege(oid, 'SELECT') AND has_schema_privilege(relnamespace, 'USAGE')
        AND pg_total_relation_size(oid) > 1e6 AS sampled,
      coalesce(substring(reloptions::text, 'fillfactor=([0-9]+)')::int, 100) / 100.0 AS fill
    FROM pg_class
    WHERE relkind IN ('r', 'm') AND relpersistence <> 't' AND NOT relisshared
      AND (relpersistence = 'p' OR NOT pg_is_in_recovery())
  LOOP
    live = NULL;
    bytes = t.stored;
    IF t.sampled THEN
      share = least(1, 16e6 / (t.heap + 1));
      EXECUTE format('SELECT count(*) / $1, ARRAY[%s]::float8[] FROM ONLY %s TABLESAMPLE SYSTEM ($1 * 100)', (
        SELECT string_agg(
          CASE WHEN attisdropped THEN '0' ELSE format('avg(coalesce(pg_column_size(%I), 0))', attname) END,
          ', ' ORDER BY attnum)
        FROM pg_attribute WHERE attrelid = t.oid AND attnum > 0
      ), t.oid::regclass) INTO live, widths USING share;
      raw = live * (28 + (SELECT coalesce(sum(w), 0) FROM unnest(widths) w)) / t.fill;
      bytes = greatest(raw, least(t.stored, raw * 1.2));
    END IF;
    -- The table, and then each of its indexes.
    FOR part IN
      SELECT t.reltablespace AS place, bytes AS size, 0 AS sorted
      UNION ALL SELECT reltablespace, size, CASE WHEN indpred IS NULL THEN entries ELSE least(entries, size) END
      FROM pg_index JOIN pg_class c ON c.oid = indexrelid JOIN pg_am a ON a.oid = relam,
        pg_relation_size(indexrelid) stored,
        LATERAL (
          SELECT live * (12 + 8 * ceil(sum(coalesce(widths[k], 32)) / 8))
          FROM unnest(indkey::int2[]) k HAVING amname = 'btree'
          UNION ALL SELECT NULL WHERE amname <> 'btree') e(entries),
        LATERAL (SELECT least(stored, coalesce(entries * 1.15, stored * 2 * bytes / (t.stored + 1)))) s(size)
      WHERE indrelid = t.oid
    LOOP
      SELECT jsonb_set(sizes, ARRAY[spcname::text],
        to_jsonb(coalesce((sizes->>spcname)::bigint, 0) + coalesce(part.size, 0)::bigint)) INTO sizes
      FROM pg_tablespace s, pg_database
      WHERE datname = current_database() AND s.oid = coalesce(nullif(part.place, 0), dattablespace);
      IF part.sorted > 1e6 THEN sort = greatest(sort, part.sorted); END IF;
    END LOOP;
  END LOOP;
  PERFORM set_config('minutehand.size', jsonb_build_object('tablespaces', sizes, 'sort', sort::bigint)::text, false);
END $do$;
SHOW minutehand.size;
SQL
}

report_size() { # SIZE
  local size=$1
  grep -oE ': [0-9]+' <<<"$size" | awk '{ sum += $2 } END { printf "%.0f\n", sum }' >data-bytes
  # The note is only advice, so it cannot fail the backup.
  { needed_space_sql && echo "SELECT 'note: A restore needs ' || :'needs' || ' on the server.'"; } |
    sql "$PGDATABASE" -v size="$size" -v logged=true -v reuse=false >>"$tmp/warnings" || true
}

# Without ./data-bytes, a restore test would request its disk by the size of the dump, which depends on the compression.
report_size_on_disk() {
  sql "$PGDATABASE" <<<'SELECT pg_database_size(current_database())' >data-bytes || rm data-bytes
}
