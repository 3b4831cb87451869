# shellcheck shell=bash
# Leaves tables or their rows out of a dump, and finds out what the dump then really lacks.
#
# Reads PGDATABASE, and the lists of pg_dump patterns in EXCLUDE_TABLES and EXCLUDE_ROWS.
# Leaves:
#   $tmp/exclusions  the options for pg_dump, one on each line
#   $tmp/chosen      on a standby, the oids of the tables that EXCLUDE_ROWS matches
#   lines in the Backup's contents

# Prints the option once for each pattern. From version 16 on, a pattern includes a table's partitions.
pattern_options() { # OPTION PATTERNS
  local option=$1 patterns=$2 pattern
  if [[ -n $patterns && $(pg_dump --help) = *-and-children* ]]; then option+=-and-children; fi
  while IFS= read -r pattern; do
    if [ -n "$pattern" ]; then echo "$option=$pattern"; fi
  done <<<"${patterns//,/$'\n'}"
}

# Also lists the tables that exist before the dump, so that a newer one does not count as left out.
# Oids from 16384 on are those of users' objects. An extension's tables have no entry in a dump.
prepare_exclusions() {
  pattern_options --exclude-table "${EXCLUDE_TABLES:-}" >"$tmp/exclusions"
  pattern_options --exclude-table-data "${EXCLUDE_ROWS:-}" >>"$tmp/exclusions"
  if [ ! -s "$tmp/exclusions" ]; then return 0; fi
  sql "$PGDATABASE" >"$tmp/tables" <<'SQL'
SELECT oid FROM pg_class c WHERE oid >= 16384 AND relkind IN ('r', 'p') AND relpersistence <> 't'
  AND NOT EXISTS (SELECT FROM pg_depend WHERE (classid, objid, deptype) = (c.tableoid, c.oid, 'e'))
SQL
}

# A standby's dump lacks the rows of every unlogged table, so it does not show which of them the user has chosen.
# Only pg_dump can match its patterns, and it fails if none matches.
list_chosen_tables() {
  local options
  pattern_options --table "${EXCLUDE_ROWS:-}" >"$tmp/patterns"
  mapfile -t options <"$tmp/patterns"
  if [ ${#options[@]} != 0 ] && run_pg_dump "$PGDATABASE" -Fc -s -f "$tmp/rowless" "${options[@]}"; then
    list_entries "$tmp/rowless" | awk '$4 == "TABLE" { print $3 }'
  fi
}

# Prints the record's member "excluded".
report_exclusions() { # NAME of the database
  local name=$1 item
  if is_standby; then list_chosen_tables; fi >"$tmp/chosen"
  forget_errors
  if [ ! -s "$tmp/exclusions" ]; then
    echo null
    return
  fi
  list_entries dump >"$tmp/entries"
  awk '$2 == 1259 { print $3 }' "$tmp/entries" >"$tmp/defined"
  awk '$4 == "ROWS" { print $3 }' "$tmp/entries" >"$tmp/filled"
  compare_with_dump >>"$tmp/warnings"
  while IFS= read -r item; do record excluded "$item in $name"; done <"$tmp/items"
  cat "$tmp/excluded"
}

# Compares the server's tables with those that the dump defines and fills. A table is gone if it has no definition, and
# emptied if it has no rows. Writes them as JSON to $tmp/excluded and as text to $tmp/items. Prints a warning if a
# foreign key or a view needs one of them, and a note that names all.
compare_with_dump() {
  sql "$PGDATABASE" -v tmp="$tmp" <<'SQL'
\set tables `paste -sd, :'tmp'/tables`
\set defined `paste -sd, :'tmp'/defined`
\set chosen `paste -sd, :'tmp'/chosen`
\set filled `paste -sd, :'tmp'/filled`
SELECT coalesce(array_agg(oid::regclass ORDER BY oid::regclass::text) FILTER (WHERE NOT defined), '{}') AS gone,
  coalesce(array_agg(oid::regclass ORDER BY oid::regclass::text) FILTER (
    WHERE defined AND relkind = 'r' AND oid <> ALL(string_to_array(:'filled', ',')::oid[])), '{}') AS emptied
FROM pg_class, LATERAL (SELECT oid = ANY(string_to_array(:'defined', ',')::oid[])) d(defined)
WHERE oid = ANY(string_to_array(:'tables', ',')::oid[]) \gset

SELECT jsonb_build_object('tables', :'gone'::text[], 'rows', :'emptied'::text[]) \g :tmp/excluded

SELECT 'table ' || unnest(:'gone'::text[])
UNION ALL SELECT 'rows of ' || oid::regclass FROM pg_class WHERE oid = ANY(:'emptied'::regclass[])
  AND (relpersistence = 'p' OR NOT pg_is_in_recovery() OR oid = ANY(string_to_array(:'chosen', ',')::oid[]))
\g :tmp/items

SELECT format('warning: A restore will fail, because %s needs %s, which is left out. Leave out both or neither.',
  dependent, needed)
FROM (
  SELECT conrelid::regclass, confrelid::regclass FROM pg_constraint
  WHERE contype = 'f' AND conrelid <> ALL(:'gone'::regclass[]) AND (confrelid = ANY(:'gone'::regclass[])
    OR (confrelid = ANY(:'emptied'::regclass[]) AND conrelid = ANY(string_to_array(:'filled', ',')::oid[])))
  UNION ALL SELECT ev_class, refobjid FROM pg_rewrite r JOIN pg_depend ON (classid, objid) = (r.tableoid, r.oid)
  WHERE refobjid = ANY(:'gone'::regclass[]) AND ev_class = ANY(string_to_array(:'defined', ',')::oid[])
  LIMIT 1
) d(dependent, needed)
UNION ALL SELECT 'note: The Backup leaves out ' || concat_ws(' and ',
  'the tables ' || nullif(array_to_string(:'gone'::text[], ', '), ''),
  'the rows of ' || nullif(array_to_string(:'emptied'::text[], ', '), '')) || '.'
WHERE :'gone' <> '{}' OR :'emptied' <> '{}';
SQL
}
