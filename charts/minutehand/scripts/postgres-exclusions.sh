# shellcheck shell=bash disable=SC2154,SC2034
# Leaves out the tables in EXCLUDE_TABLES and the rows of those in EXCLUDE_ROWS, which are lists of pg_dump patterns.

# Sets exclusions to the options of pg_dump, and lists the tables that exist before the dump.
prepare_exclusions() {
  local pattern suffix=''
  exclusions=()
  [[ $(pg_dump --help) != *-and-children* ]] || suffix=-and-children
  while read -r pattern; do
    [ -z "$pattern" ] || exclusions+=("--exclude-table$suffix=$pattern")
  done < <(tr , '\n' <<<"${EXCLUDE_TABLES:-}")
  while read -r pattern; do
    [ -z "$pattern" ] || exclusions+=("--exclude-table-data$suffix=$pattern")
  done < <(tr , '\n' <<<"${EXCLUDE_ROWS:-}")
  [ ${#exclusions[@]} = 0 ] || sql "$PGDATABASE" >"$tmp/tables" <<'SQL'
SELECT oid FROM pg_class c WHERE oid >= 16384 AND relkind IN ('r', 'p') AND relpersistence <> 't'
  AND NOT EXISTS (SELECT FROM pg_depend WHERE (classid, objid, deptype) = (c.tableoid, c.oid, 'e'))
SQL
}

# Sets excluded to the JSON of what the dump really lacks, and reports that.
report_exclusions() {
  excluded=null
  [ ${#exclusions[@]} != 0 ] || return 0
  list dump >"$tmp/entries"
  awk '$2 == 1259 && $4 == "TABLE" { print $3 }' "$tmp/entries" >"$tmp/defined"
  awk '$4 == "ROWS" { print $3 }' "$tmp/entries" >"$tmp/filled"
  sql "$PGDATABASE" -v tmp="$tmp" >>"$tmp/warnings" <<'SQL'
\set tables `paste -sd, :'tmp'/tables`
\set defined `paste -sd, :'tmp'/defined`
\set filled `paste -sd, :'tmp'/filled`
SELECT coalesce(array_agg(oid::regclass ORDER BY oid::regclass::text) FILTER (WHERE NOT defined), '{}') AS gone,
  coalesce(array_agg(oid::regclass ORDER BY oid::regclass::text) FILTER (WHERE defined AND relkind = 'r' AND oid <> ALL(string_to_array(:'filled', ',')::oid[])), '{}') AS emptied
FROM pg_class, LATERAL (SELECT oid = ANY(string_to_array(:'defined', ',')::oid[])) d(defined) WHERE oid = ANY(string_to_array(:'tables', ',')::oid[]) \gset
SELECT jsonb_build_object('tables', :'gone'::text[], 'rows', :'emptied'::text[]) \g :tmp/excluded
SELECT format('warning: A restore will fail, because %s needs %s, which is left out. Leave out both or neither.', dependent, needed) FROM (
  SELECT conrelid::regclass, confrelid::regclass FROM pg_constraint WHERE contype = 'f' AND conrelid <> ALL(:'gone'::regclass[])
    AND (confrelid = ANY(:'gone'::regclass[]) OR (confrelid = ANY(:'emptied'::regclass[]) AND conrelid = ANY(string_to_array(:'filled', ',')::oid[])))
  LIMIT 1) d(dependent, needed)
UNION ALL SELECT 'note: The Backup leaves out ' || concat_ws(' and ',
  'the tables ' || nullif(array_to_string(:'gone'::text[], ', '), ''), 'the rows of ' || nullif(array_to_string(:'emptied'::text[], ', '), '')) || '.'
  WHERE :'gone' <> '{}' OR :'emptied' <> '{}';
SQL
  excluded=$(<"$tmp/excluded")
}

# Stops a restore that would remove rows which the Backup left out, unless DISCARD_EXCLUDED allows that.
check_exclusions() {
  local found
  grep -q '"excluded": {' "$tmp/record" || return 0
  sql "$home" -v tmp="$tmp" -v mode="$mode" -v exists="$exists" >"$tmp/losses" <<'SQL'
\set record `cat :'tmp'/record`
SELECT :'record'::jsonb #> '{excluded,tables}' AS gone, :'record'::jsonb #> '{excluded,rows}' AS emptied \gset
SELECT name FROM jsonb_array_elements_text(:'gone') name \g :tmp/gone
SELECT name FROM jsonb_array_elements_text(:'emptied') name \g :tmp/emptied
SELECT format('SELECT %L WHERE EXISTS (SELECT FROM %s)', name, to_regclass(name))
FROM jsonb_array_elements_text(:'emptied'::jsonb || CASE :'mode' WHEN 'exact' THEN :'gone'::jsonb ELSE '[]' END) name
WHERE :exists AND to_regclass(name) IS NOT NULL \gexec
SQL
  found=$(enumerate <"$tmp/losses")
  [[ -z $found || ${DISCARD_EXCLUDED:-} = true ]] ||
    fail "The Backup leaves out $found, so a restore would remove their rows. To accept that, pass --parameter discardExcluded=true."
  [ ! -s "$tmp/gone" ] || warn "These tables were left out of the Backup, and are not restored: $(enumerate <"$tmp/gone")."
  [ ! -s "$tmp/emptied" ] || warn "These tables are now empty, because their rows were left out of the Backup: $(enumerate <"$tmp/emptied")."
}
