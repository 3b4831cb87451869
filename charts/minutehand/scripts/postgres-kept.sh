# shellcheck shell=bash disable=SC2154,SC2034
# Protects the target's tables and rows that the Backup left out. A merge keeps such tables, whose oids are in kept_tables.
kept_tables=''

# Stops a restore that would remove any of them, unless DISCARD_EXCLUDED allows that.
check_exclusions() {
  local found keep="To keep the tables, $USE_MERGE"
  grep -q '"excluded": {' "$tmp/record" || return 0
  sql "$home" -v tmp="$tmp" -v mode="$mode" -v exists="$exists" >"$tmp/losses" <<'SQL'
\set record `cat :'tmp'/record`
SELECT :'record'::jsonb #> '{excluded,tables}' AS gone, :'record'::jsonb #> '{excluded,rows}' AS emptied \gset
SELECT name FROM jsonb_array_elements_text(:'gone') name \g :tmp/gone
SELECT name FROM jsonb_array_elements_text(:'emptied') name \g :tmp/emptied
SELECT array(SELECT oid FROM pg_class WHERE :exists AND :'gone'::jsonb ? oid::regclass::text) AS present \gset
-- A partition is dropped with its parent.
SELECT array(SELECT id FROM unnest(:'present'::oid[]) id WHERE :'mode' = 'merge' AND coalesce(pg_partition_root(id), id) = ANY(:'present'::oid[])) AS kept \gset
SELECT nullif(:'kept', '{}') \g :tmp/kept
SELECT id::regclass::text FROM unnest(:'present'::oid[]) id WHERE id <> ALL(:'kept'::oid[]) ORDER BY 1 \g :tmp/dropped
SELECT format('SELECT %L WHERE EXISTS (SELECT FROM %s)', name, to_regclass(name))
FROM jsonb_array_elements_text(:'emptied') name WHERE :exists AND to_regclass(name) IS NOT NULL \gexec
SQL
  found=$(enumerate <"$tmp/losses")
  if [[ ${DISCARD_EXCLUDED:-} != true && -s $tmp/dropped ]]; then
    [ "$mode" = exact ] || keep='To keep these partitions, detach them first'
    fail "The Backup leaves out $(enumerate <"$tmp/dropped"), so a restore would drop these tables${found:+, and remove the rows of $found}. $keep. To have them dropped, pass --parameter discardExcluded=true."
  fi
  [[ -z $found || ${DISCARD_EXCLUDED:-} = true ]] ||
    fail "The Backup leaves out $found, so a restore would remove their rows. To accept that, pass --parameter discardExcluded=true."
  [ ! -s "$tmp/gone" ] || warn "These tables were left out of the Backup, and are not restored: $(enumerate <"$tmp/gone")."
  [ ! -s "$tmp/emptied" ] || warn "These tables are now empty, because their rows were left out of the Backup: $(enumerate <"$tmp/emptied")."
  kept_tables=$(<"$tmp/kept")
  [ -z "$kept_tables" ] || keep_dependencies
}

# Takes what the kept tables need, such as their sequences and types, off the list of objects to replace.
keep_dependencies() {
  sql "$home" -v kept="$kept_tables" -v encoding="$encoding" >"$tmp/needed" <<'SQL'
\encoding :encoding
WITH RECURSIVE needed(class, id) AS (
  SELECT 'pg_class'::regclass::oid, unnest(:'kept'::oid[])
  UNION SELECT d.* FROM needed n, LATERAL (
    SELECT refclassid, refobjid FROM pg_depend WHERE (classid, objid) = (n.class, n.id)
    UNION ALL SELECT classid, objid FROM pg_depend WHERE (refclassid, refobjid) = (n.class, n.id) AND deptype IN ('a', 'i')) d(class, id)
  WHERE d.id >= 16384 AND (d.class, d.id) NOT IN (
    SELECT tableoid, oid FROM pg_constraint WHERE contype = 'f' UNION ALL SELECT tableoid, oid FROM pg_class WHERE relkind IN ('r', 'p')))
SELECT concat_ws(' ', type, coalesce(nspname, '-'), name) FROM needed JOIN (
  SELECT tableoid, oid, 'SEQUENCE', relnamespace, relname::text FROM pg_class WHERE relkind = 'S'
  UNION ALL SELECT tableoid, oid, CASE typtype WHEN 'd' THEN 'DOMAIN' ELSE 'TYPE' END, typnamespace, typname FROM pg_type
  UNION ALL SELECT tableoid, oid, 'FUNCTION', pronamespace, format('%s(%s)', proname, oidvectortypes(proargtypes)) FROM pg_proc
  UNION ALL SELECT tableoid, oid, 'COLLATION', collnamespace, collname FROM pg_collation
  UNION ALL SELECT tableoid, oid, 'EXTENSION', 0, extname FROM pg_extension
  UNION ALL SELECT tableoid, oid, 'SCHEMA', 0, nspname FROM pg_namespace
) o(class, id, type, schema, name) USING (class, id) LEFT JOIN pg_namespace s ON s.oid = schema
SQL
  # An entry ends with its owner.
  awk -v to="$tmp/spared" 'FILENAME == ARGV[1] { needed[$0]; next }
    { id = $0; sub(/^[0-9]+; [0-9]+ [0-9]+ /, "", id); sub(/^SEQUENCE SET /, "SEQUENCE ", id); sub(/ [^ ]*$/, "", id)
      if (id in needed) print id >to; else print }' "$tmp/needed" "$tmp/all" >"$tmp/list"
  mv "$tmp/list" "$tmp/all"
  [ ! -s "$tmp/spared" ] ||
    warn "The tables that were left out need these objects, which were kept as they are: $(sort -u "$tmp/spared" | sed 's/ /./2;s/ -\./ /' | enumerate)."
}

# These print the SQL that drops the foreign keys from kept tables to others, and that adds them again.
detach_kept() {
  [ -z "$kept_tables" ] || cat <<SQL
SELECT coalesce(string_agg(format('ALTER TABLE %s DROP CONSTRAINT %I;', conrelid::regclass, conname), ''), '') AS detach,
  coalesce(array_agg(format('ALTER TABLE %s ADD CONSTRAINT %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid))), '{}') AS attach,
  coalesce(array_agg(conname) FILTER (WHERE convalidated), '{}') AS validated
FROM pg_constraint WHERE contype = 'f' AND conparentid = 0 AND conrelid = ANY('$kept_tables') AND confrelid <> ALL('$kept_tables') \gset
SELECT :'detach' \gexec
SQL
}
attach_kept() {
  [ -z "$kept_tables" ] || cat <<SQL
SELECT format('DO %L', format('BEGIN %s; EXCEPTION WHEN foreign_key_violation THEN %s NOT VALID; END', command, command)) FROM unnest(:'attach'::text[]) command \gexec
SELECT conname FROM pg_constraint WHERE conrelid = ANY('$kept_tables') AND conname = ANY(:'validated') AND NOT convalidated \g :tmp/unvalidated
SQL
}
