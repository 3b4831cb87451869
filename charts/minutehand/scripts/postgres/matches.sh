# shellcheck shell=bash
# Finds the patterns of tables to leave out that match nothing in any of a Backup's databases.
#
# Reads PGDATABASE, EXCLUDE_TABLES, EXCLUDE_ROWS, and the files defined and filled from exclusions.sh.
# Leaves warnings, and for each parameter two files in the directory MATCHES: PARAMETER.matched has the patterns that
# have matched, and PARAMETER.held the tables that the parameter could still leave out.
. "${0%/*}/../shared/unmatched.sh"

# The scripts of a Backup's databases inherit the directory.
share_matches() { export MATCHES=${MATCHES:-$tmp}; }

collect_matches() {
  collect_matches_of excludeTables "${EXCLUDE_TABLES:-}" defined
  collect_matches_of excludeRows "${EXCLUDE_ROWS:-}" filled
}

# psql matches a pattern as pg_dump does, with the role's own search_path. It prints nothing if there is no match.
collect_matches_of() { # PARAMETER PATTERNS FILE in $tmp with the oids of the tables that the dump holds
  local parameter=$1 patterns=$2 held=$3 pattern found
  if [ -z "$patterns" ]; then return 0; fi
  while IFS= read -r pattern; do
    if [[ $pattern = *'*'* ]]; then continue; fi
    found=$(sql "$PGDATABASE" -v pattern="$pattern" <<<'RESET search_path; \dtvmsE :pattern')
    if [ -n "$found" ]; then printf '%s\n' "$pattern"; fi
  done <<<"${patterns//,/$'\n'}" >>"$MATCHES/$parameter.matched"
  sql "$PGDATABASE" -v file="$tmp/$held" >>"$MATCHES/$parameter.held" <<'SQL'
\set held `paste -sd, :'file'`
SELECT oid::regclass FROM pg_class WHERE relkind IN ('r', 'p') AND oid IN (
  SELECT unnest(ARRAY[id, pg_partition_root(id)]) FROM unnest(string_to_array(:'held', ',')::oid[]) id)
SQL
}

report_unmatched_tables() {
  report_unmatched_of excludeTables "${EXCLUDE_TABLES:-}"
  report_unmatched_of excludeRows "${EXCLUDE_ROWS:-}"
}

report_unmatched_of() { # PARAMETER PATTERNS
  local parameter=$1 patterns=$2
  if [ -z "$patterns" ]; then return 0; fi
  { grep -vxFf "$MATCHES/$parameter.matched" <<<"${patterns//,/$'\n'}" || true; } |
    report_unmatched "$parameter" table "$MATCHES/$parameter.held" >>"$tmp/warnings"
}
