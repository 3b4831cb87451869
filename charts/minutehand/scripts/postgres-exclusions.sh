# shellcheck shell=bash disable=SC2154,SC2034
# Leaves out the tables in EXCLUDE_TABLES and the rows of those in EXCLUDE_ROWS, which are lists of pg_dump patterns.

# Sets exclusions to the options of pg_dump, and lists the tables that exist before the dump.
prepare_exclusions() {
  local pattern suffix=''
  exclusions=() rowless=()
  [[ $(pg_dump --help) != *-and-children* ]] || suffix=-and-children
  while read -r pattern; do
    [ -z "$pattern" ] || exclusions+=("--exclude-table$suffix=$pattern")
  done < <(tr , '\n' <<<"${EXCLUDE_TABLES:-}")
  while read -r pattern; do
    [ -z "$pattern" ] || exclusions+=("--exclude-table-data$suffix=$pattern") rowless+=("--table$suffix=$pattern")
  done < <(tr , '\n' <<<"${EXCLUDE_ROWS:-}")
  [ ${#exclusions[@]} = 0 ] || sql "$PGDATABASE" >"$tmp/tables" <<'SQL'
SELECT oid FROM pg_class c WHERE oid >= 16384 AND relkind IN ('r', 'p') AND relpersistence <> 't'
  AND NOT EXISTS (SELECT FROM pg_depend WHERE (classid, objid, deptype) = (c.tableoid, c.oid, 'e'))
SQL
}

# Sets excluded to the JSON of what the dump really lacks, and reports that.
report_exclusions() {
  local item
  excluded=null
  # A standby's dump lacks the rows of every unlogged table, so it does not show which of them the user has chosen.
  if [[ $standby != null && ${#rowless[@]} != 0 ]] && run_pg_dump "$PGDATABASE" -Fc -s -f "$tmp/rowless" "${rowless[@]}"; then
    list "$tmp/rowless" | awk '$4 == "TABLE" { print $3 }'
  fi >"$tmp/chosen"
  forget_errors
  [ ${#exclusions[@]} != 0 ] || return 0
  list dump >"$tmp/entries"
  awk '$2 == 1259 { print $3 }' "$tmp/entries" >"$tmp/defined"
  awk '$4 == "ROWS" { print $3 }' "$tmp/entries" >"$tmp/filled"
  sql "$PGDATABASE" -v tmp="$tmp" >>"$tmp/warnings" <<'SQL'
\set tables `paste -sd, :'tmp'/tables`
\set defined `paste -sd, :'tmp'/defined`
\set chosen `paste -sd, :'tmp'/chosen`
\set filled `paste -sd, :'tmp'/filled`
SELECT coalesce(array_agg(oid::regclass ORDER BY oid::regclass::text) FILTER (WHERE NOT defined), '{}') AS gone,
  coalesce(array_agg(oid::regclass ORDER BY oid::regclass::text) FILTER (WHERE defined AND relkind = 'r' AND oid <> ALL(string_to_array(:'filled', ',')::oid[])), '{}') AS emptied
FROM pg_class, LATERAL (SELECT oid = ANY(string_to_array(:'defined', ',')::oid[])) d(defined) WHERE oid = ANY(string_to_array(:'tables', ',')::oid[]) \gset
SELECT jsonb_build_object('tables', :'gone'::text[], 'rows', :'emptied'::text[]) \g :tmp/excluded
SELECT 'table ' || unnest(:'gone'::text[]) UNION ALL SELECT 'rows of ' || oid::regclass FROM pg_class WHERE oid = ANY(:'emptied'::regclass[])
  AND (relpersistence = 'p' OR NOT pg_is_in_recovery() OR oid = ANY(string_to_array(:'chosen', ',')::oid[])) \g :tmp/items
SELECT format('warning: A restore will fail, because %s needs %s, which is left out. Leave out both or neither.', dependent, needed) FROM (
  SELECT conrelid::regclass, confrelid::regclass FROM pg_constraint WHERE contype = 'f' AND conrelid <> ALL(:'gone'::regclass[])
    AND (confrelid = ANY(:'gone'::regclass[]) OR (confrelid = ANY(:'emptied'::regclass[]) AND conrelid = ANY(string_to_array(:'filled', ',')::oid[])))
  UNION ALL SELECT ev_class, refobjid FROM pg_rewrite r JOIN pg_depend ON (classid, objid) = (r.tableoid, r.oid)
    WHERE refobjid = ANY(:'gone'::regclass[]) AND ev_class = ANY(string_to_array(:'defined', ',')::oid[])
  LIMIT 1) d(dependent, needed)
UNION ALL SELECT 'note: The Backup leaves out ' || concat_ws(' and ',
  'the tables ' || nullif(array_to_string(:'gone'::text[], ', '), ''), 'the rows of ' || nullif(array_to_string(:'emptied'::text[], ', '), '')) || '.'
  WHERE :'gone' <> '{}' OR :'emptied' <> '{}';
SQL
  excluded=$(<"$tmp/excluded")
  while IFS= read -r item; do record excluded "$item in $database"; done <"$tmp/items"
}
