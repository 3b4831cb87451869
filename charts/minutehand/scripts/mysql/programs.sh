# shellcheck shell=bash disable=SC2016
# Prints the SQL that drops a database's stored programs, and the SQL that creates them again. Stored programs are
# triggers, routines and events. They cannot be renamed, and the dump needs their names.
#
# Reads: the server's catalog and ./index
# Leaves: a trial of each program under the name PROBE, appended to ./rehearsal. It changes nothing on the server.

# The programs of the session's database. Triggers with the same event must be created in the order of `place`.
# hex() compares names with their case, which some of these columns ignore.
PROGRAMS="FROM (
  SELECT routine_type kind, routine_name name, 0 place
    FROM information_schema.routines WHERE hex(routine_schema) = hex(database())
  UNION ALL SELECT 'EVENT', event_name, 0 FROM information_schema.events WHERE hex(event_schema) = hex(database())
  UNION ALL SELECT 'TRIGGER', trigger_name, action_order
    FROM information_schema.triggers WHERE event_object_schema = database()) programs"

# Prints the condition for the programs that the restore replaces.
replaced_programs() {
  local db=$1 where="kind = 'TRIGGER' OR name = '$PROBE'"
  keeps_present "$db" events || where+=" OR kind = 'EVENT'"
  keeps_present "$db" routines || where+=" OR kind <> 'EVENT'"
  echo "$where"
}

# Wraps each statement about a package in the only mode in which MariaDB knows packages.
with_package_mode() {
  sed -E "s/^(\/\*!50003 )?(DROP|SHOW CREATE) PACKAGE .*/SET sql_mode = ORACLE; & SET sql_mode = '';/"
}

# Prints a DROP for each present program that meets the condition.
print_program_drops() {
  local db=$1 where=$2
  format_rows "$db" 'DROP %b IF EXISTS `%b`;' "SELECT kind, name $PROGRAMS WHERE $where ORDER BY kind, place" |
    with_package_mode
}

# Prints two lines for each program that meets the condition: its kind, and its row of SHOW CREATE, with escapes.
show_programs() {
  local db=$1 where=$2
  {
    # Each text stays in the character set that it was created with.
    echo "USE $(identifier "$db"); SET character_set_results = binary;"
    format_rows "$db" "SELECT '%b';\nSHOW CREATE %b \`%b\`;" \
      "SELECT kind, kind, name $PROGRAMS WHERE $where ORDER BY kind, place" | with_package_mode
  } | client
}

# Prints the SQL that creates each program that meets the condition.
print_programs() {
  local db=$1 where=$2 kind fields
  # `read` would merge the tabs around an empty field, so they become another separator.
  show_programs "$db" "$where" | tr '\t' '\037' | while read -r kind && IFS=$'\037' read -ra fields; do
    print_program "$db" "$kind" "${fields[@]}"
  done
}

# The arguments after the kind are the fields of SHOW CREATE. Only an event has a time zone among them.
print_program() {
  local db=$1 kind=$2 name=$3 settings="sql_mode = '$4'" text
  shift 4
  if [ "$kind" = EVENT ]; then
    settings+=", time_zone = '$1'"
    shift
  fi
  local escaped=$1 charset=$2 collation=$3 db_collation=$4
  settings+=", character_set_client = $charset, collation_connection = $collation"
  printf -v text %b "$escaped"
  [[ $text == CREATE* ]] ||
    fail "The user $DB_USER cannot read the routine $db.$name, so it could not put it back. $AS_ROOT"
  # A program remembers the collation that its database had when it was created.
  echo "ALTER DATABASE COLLATE $db_collation;"
  print_definition "$settings" "$text"
  print_trial "$db" "$kind" "$name" "$settings" "$text" >>rehearsal
}

# Prints a CREATE with the session's settings that it needs. The text can contain semicolons.
print_definition() {
  local settings=$1 text=$2
  printf '%s\n' "SET $settings;" 'DELIMITER ;;;;' "$text" ';;;;' 'DELIMITER ;' "SET NAMES utf8mb4, sql_mode = '';"
}

# Prints SQL that creates a harmless copy of a program, with the same definer, and drops it. A package has no trial.
print_trial() {
  local db=$1 kind=$2 name=$3 settings=$4 text=$5
  [[ $text =~ ^CREATE(\ DEFINER=([\`\"][^\`\"]*[\`\"]@?)+)? ]]
  local create="${BASH_REMATCH[0]} $kind $PROBE"
  case $kind in
    TRIGGER) print_trigger_trial "$db" "$name" "$settings" "$text" "$create" ;;
    FUNCTION | PROCEDURE)
      # Each ? matches a quote around the name.
      print_definition "$settings" "${text/ $kind ?"$name"?/ $kind $PROBE}"
      echo "DROP $kind $PROBE;"
      ;;
    EVENT) echo "$create ON SCHEDULE EVERY 1 DAY DISABLE DO DO 0; DROP EVENT $PROBE;" ;;
  esac
}

# The copy of a trigger is on an empty copy of its table, so it never fires.
print_trigger_trial() {
  local db=$1 name=$2 settings=$3 text=$4 create=$5 row
  row=$(format_rows "$db" '%b %b\t`%b`' "SELECT action_timing, event_manipulation, event_object_table
    FROM information_schema.triggers
    WHERE event_object_schema = database() AND hex(trigger_name) = hex($(literal "$name"))")
  local event=${row%%$'\t'*} table=${row#*$'\t'}
  # The match is in upper case, so only its length is used. A text without a match ends the restore here.
  [[ ${text^^} =~ FOR[[:space:]]+EACH[[:space:]]+ROW.* ]]
  local body=${text: -${#BASH_REMATCH[0]}}
  echo "CREATE TABLE $PROBE LIKE $table;"
  print_definition "$settings" "$create $event ON $PROBE $body"
  echo "DROP TABLE $PROBE;"
}

note_hidden_routine_grants() {
  local db=$1
  if ! keeps_present "$db" routines && [ -n "$(print_program_drops "$db" "kind NOT IN ('EVENT', 'TRIGGER')")" ]; then
    remark warning "Any grants on single routines of $db are gone, because the user $DB_USER cannot read them." \
      'Grant them again, or restore as root to keep them.'
  fi
}

# Prints each GRANT and DENY on a single routine, which the server removes when the routine is dropped.
# Only an administrator can read them.
print_routine_grants() {
  local db=$1 line quoted
  quoted=$(identifier "$db")
  sql_in "$db" "SELECT concat(
      'GRANT ', replace(proc_priv, 'Grant', 'GRANT OPTION'),
      ' ON ', p.routine_type, ' ', $(quoted db), '.', $(quoted p.routine_name),
      ' TO ', quote(user), if(host = '', '', concat('@', quote(host))), ';')
    FROM mysql.procs_priv p JOIN information_schema.routines r
      ON hex(concat(routine_schema, '.', lower(r.routine_name), r.routine_type))
      = hex(concat(db, '.', lower(p.routine_name), p.routine_type))
    WHERE hex(db) = hex(database()) AND proc_priv <> ''" 2>/dev/null || note_hidden_routine_grants "$db"
  if [ "$engine" = mariadb ]; then
    show_accounts | while IFS= read -r line; do
      printf -v line %b "$line"
      if [[ $line =~ ^DENY\ [A-Z,\ ]+\ ON\ [A-Z\ ]+"$quoted". ]]; then printf '%s;\n' "$line"; fi
    done
  fi
}
