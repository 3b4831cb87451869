# shellcheck shell=dash
# Counts the rows of each table in ./copy, for shared/tally.sh.
#
# Reads: PLAN_PATH, which names the database
# Leaves: nothing

# A full-text index keeps its data in up to five shadow tables, which would all lose their rows together.
# NOT INDEXED avoids an index that needs a collation of the application.
count_rows() {
  local statements counts rows
  statements=$(query "SELECT format('SELECT count(*) FROM (SELECT 1 FROM \"%w\" NOT INDEXED LIMIT 1000);', name)
    FROM pragma_table_list WHERE schema = 'main' AND type = 'table' AND name NOT GLOB 'sqlite_*'") || return
  counts=$(printf '%s\n' "$statements" | sqlite3 -bail -readonly 'file:copy?immutable=1') || return
  for rows in 0 $counts; do printf '%s %s\n' "$rows" "$PLAN_PATH"; done
}
