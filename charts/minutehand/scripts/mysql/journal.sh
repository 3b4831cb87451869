# shellcheck shell=bash disable=SC2016
# Keeps the journal of each database. A journal is a view that returns the script from undo.sh. A view appears
# complete or not at all, records who wrote it, and can be renamed in one statement with the tables.
#
#   draft_journal    creates the view under the name DRAFT, which nothing ever runs
#   open_journals    renames it to JOURNAL, and in the same statement sets all old tables and views aside
#   close_journals   renames it to DRAFT again, which makes the new data final
#   put_back         runs the script instead, which drops the view at its end
#   clean_up         drops the draft and the old tables, unless the journal is open
#
# Each statement changes only its session's database, because that is all that a filter such as binlog-do-db looks at.
#
# Reads: databases
# Leaves: those objects on the server. draft_journal appends to ./renames and ./routine-grants.
. "${0%/*}/../mysql/undo.sh"

DRAFT=${OWN}_draft
# The name of every object that only tries something out.
PROBE=${OWN}_probe
# The sequences of each database, from draft_journal.
declare -A sequences

draft_journal() {
  local db=$1 encoded stored renames
  print_undo_script "$db" >script

  # The server may reject an object that it has today, such as a trigger of another definer.
  sql_in "$db" <rehearsal 2>error ||
    explain "The present contents of $db could not be put back after a failure" 'Repair or drop that object.'

  encoded=$(base64 -w0 script)
  sql_in "$db" "CREATE SQL SECURITY INVOKER VIEW $DRAFT AS SELECT from_base64('$encoded') AS script"
  # Whether the server returns less or fails, the journal would be of no use.
  stored=$(sql_in "$db" "SELECT script FROM $DRAFT") || stored=''
  [ "$stored" = "$(<script)" ] || fail "The server cannot store the definitions of $db. Raise max_allowed_packet."

  renames=$(format_rows "$db" '`%b` TO `%b`' "SELECT table_name,
    if(table_name = '$DRAFT', '$JOURNAL', $ASIDE_NAME) $TABLES" | paste -sd,)
  printf 'USE %s;\nRENAME TABLE %s;\n' "$(identifier "$db")" "$renames" >>renames
  sequences[$db]=$(format_rows "$db" '`%b`' "SELECT table_name $TABLES AND table_type = 'SEQUENCE'")
}

open_journals() { sql <renames 2>error || explain 'The present tables cannot be set aside'; }

# Prints a statement for each sequence that a database had. & stands for its name.
print_for_sequences() {
  local statement=$1 db
  for db in "${databases[@]}"; do
    echo "USE $(identifier "$db");"
    sed -n "s/..*/$statement;/p" <<<"${sequences[$db]}"
  done
}

# Drops the old programs and constraints, whose names the dump needs. The journal has their definitions.
free_names() {
  local db=$1 replaced
  replaced=$(replaced_programs "$db")
  print_program_drops "$db" "$replaced" >drops
  print_constraint_drops "$db" >>drops
  sql_in "$db" <drops
}

# The delimiter makes the client send all statements at once, so that a kill cannot come between two of them.
close_journals() {
  local db statements='DO 0'
  for db in "${databases[@]}"; do statements+="; USE $(identifier "$db"); RENAME TABLE $JOURNAL TO $DRAFT"; done
  printf '%s\n' 'DELIMITER ;;;;' "$statements;;;;" | sql
}

# Another user's script must not run with the privileges of this one.
require_own_journal() {
  local db=$1 is_own
  is_own=$(sql_in "$db" "SELECT hex(definer) = hex(current_user()) FROM information_schema.views
    WHERE table_schema = database() AND table_name = '$JOURNAL'")
  [ "$is_own" = 1 ] || fail "Another user's restore of $db was interrupted, and only that user should resume it."
}

# The frame calls the remaining functions without errexit, so they check each status themselves.
put_back() {
  local db=$1
  sql_in "$db" "SELECT script FROM $JOURNAL" >script || return
  end_key_builds "$db"
  sql_in "$db" <script
}

# Undoes a restore that has failed during or after open_journals. Prints the error if the database stays half restored.
roll_back() {
  local db=$1
  # The RENAME may still be under way after its connection was lost. Dropping the draft waits for it, or makes it fail.
  if sql_in "$db" "DROP VIEW IF EXISTS $DRAFT; DO (SELECT 1 FROM $JOURNAL)" 2>error; then
    if put_back "$db" 2>error; then return 0; fi
  fi
  # Without a journal, nothing was set aside.
  if grep -q "^ERROR 1146.*\.$JOURNAL'" error; then return 0; fi
  cat error
  return 1
}

clean_up() {
  local db=$1 drops
  # The server checks for a journal in the query that selects the tables, so the only copy of the old data stays.
  local unneeded="$IS_OWN AND NOT EXISTS (SELECT 1 $TABLES AND table_name = '$JOURNAL')"
  print_program_drops "$db" "name = '$PROBE'" | sql_in "$db" || return 1
  drops=$(print_table_drops "$unneeded")
  if sql_in "$db" "SET foreign_key_checks = 1; $drops" 2>/dev/null; then return 0; fi

  # Foreign keys in other databases have followed the old tables to their new names, and block the DROP. This drops the
  # old tables regardless. Each new table then takes the old one's name for a moment, and the keys follow it back.
  format_rows "$db" 'RENAME TABLE `%b` TO %b, %b TO `%b`;' "SELECT table_name, $ASIDE_NAME, $ASIDE_NAME, table_name
    $TABLES AND table_type <> 'VIEW'
    AND hex($ASIDE_NAME) IN (SELECT hex(table_name) $TABLES AND $unneeded)" >script || return
  sql_in "$db" "$drops $(<script)"
}
