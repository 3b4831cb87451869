# shellcheck shell=bash disable=SC2154,SC2016
# Sets the contents of the database $db aside, and writes the script that puts them back.
# Tables and views are renamed. Constraints and stored programs have names that the dump needs, so they are dropped.
# The script is kept in a view: that appears complete or not at all, and records who wrote it.
DRAFT=${OWN}_draft PROBE=${OWN}_probe
TABLES='FROM information_schema.tables WHERE table_schema = database()'
IS_ASIDE="table_name LIKE '$OWN\_old\_%'"
ASIDE="concat('${OWN}_old_', left(sha2(table_name, 256), 16))"
NAME=$(quoted table_name)
CONSTRAINTS="FROM information_schema.table_constraints WHERE table_schema = database()
  AND (constraint_type = 'FOREIGN KEY' OR constraint_type = 'CHECK' AND version() NOT LIKE '%MariaDB%')"
PROGRAMS="FROM (SELECT routine_type kind, $(quoted routine_name) name, 0 place FROM information_schema.routines WHERE hex(routine_schema) = hex(database())
  UNION ALL SELECT 'EVENT', $(quoted event_name), 0 FROM information_schema.events WHERE hex(event_schema) = hex(database())
  UNION ALL SELECT 'TRIGGER', $(quoted trigger_name), action_order FROM information_schema.triggers WHERE event_object_schema = database()) p"

lacks() { grep -qx "$1" < <(listed lacks "$db"); } # routines|events|triggers|tables
# Whether the present objects of this kind stay as they are, because the dump could not read any.
keeps() { # KIND
  local words='FUNCTION|PROCEDURE|PACKAGE'
  case $1 in events) words=EVENT ;; routines) ;; *) return 1 ;; esac
  lacks "$1" && ! grep -qE " DROP ($words) " < <(listed drop "$db")
}
# Selects the stored programs that the restore replaces.
programs() {
  local replaced="kind = 'TRIGGER' OR name = '\`$PROBE\`'"
  keeps events || replaced+=" OR kind = 'EVENT'"
  keeps routines || replaced+=" OR kind <> 'EVENT'"
  echo "$PROGRAMS WHERE $replaced ORDER BY kind, place"
}

# Prints SQL that runs the statement which the query $1 returns, if any.
dynamic() { printf "SET @s = coalesce((%s), 'DO 0'); PREPARE s FROM @s; EXECUTE s;\n" "$1"; }
drop_tables() { # CONDITION
  dynamic "SELECT concat('DROP VIEW ', group_concat($NAME)) $TABLES AND table_type = 'VIEW' AND $1"
  dynamic "SELECT concat('DROP TABLE ', group_concat($NAME)) $TABLES AND table_type <> 'VIEW' AND $1"
}
# MariaDB knows packages only in this mode.
in_mode() { sed -E "s/^(\/\*!50003 )?(DROP|SHOW CREATE) PACKAGE .*/SET sql_mode = ORACLE; & SET sql_mode = '';/"; }
drop_programs() { sql "SELECT concat('DROP ', kind, ' IF EXISTS ', name, ';') $(programs)" | in_mode; }

# Each save function prints SQL that creates objects again, and on descriptor 3, SQL that tries this under the name PROBE.
save_constraints() {
  local line table name keep version='!'
  [ "$engine" = mysql ] || version='M!100502'
  sql "SELECT DISTINCT concat('SHOW CREATE TABLE ', $NAME, ';') $CONSTRAINTS" | sql | while IFS= read -r line; do
    if [[ $line == *$'\tCREATE TABLE '* ]]; then
      table=${line%%$'\t'*} keep=''
    elif [[ $line =~ ^\ \ KEY\ (\`([^\`]|\`\`)+\`) ]]; then
      # A new foreign key replaces the index that the server made for the old one, unless that was ever renamed.
      keep+="/*$version RENAME INDEX ${BASH_REMATCH[1]} TO ${BASH_REMATCH[1]}, */ "
    elif [[ ${line%,} =~ ^\ \ CONSTRAINT\ \`(([^\`]|\`\`)+)\`\ (.*) ]]; then
      name=${BASH_REMATCH[1]//\`\`/\`}
      [[ $engine == mysql || ${BASH_REMATCH[3]} == FOREIGN* ]] || continue
      echo "CREATE TABLE $PROBE LIKE $(identifier "$table"); ALTER TABLE $PROBE $keep ADD ${BASH_REMATCH[3]}; DROP TABLE $PROBE;" >&3
      dynamic "SELECT if(count(*), NULL, $(literal "ALTER TABLE $(identifier "$table") $keep ADD ${line%,}")) $CONSTRAINTS
        AND hex(concat(table_name, '.', constraint_name)) = hex($(literal "$table.$name"))"
    fi
  done
}
save_programs() {
  local kind table field text probe context
  {
    use_database
    echo 'SET character_set_results = binary;'
    sql "SELECT concat('SELECT ', quote(kind), ';\nSHOW CREATE ', kind, ' ', name, ';') $(programs)" | in_mode
  } | client | tr '\t' '\037' |
    while read -r kind && IFS=$'\037' read -ra field; do
      # The fields: name, mode, an event's time zone, text, character set, collation, and the database's collation.
      context="sql_mode = '${field[1]}'"
      [ "$kind" != EVENT ] || context+=", time_zone = '${field[2]}'" field=("${field[@]:0:2}" "${field[@]:3}")
      context+=", character_set_client = ${field[3]}, collation_connection = ${field[4]}"
      printf -v text %b "${field[2]}"
      [[ $text == CREATE* ]] || fail "The user $DB_USER cannot read the routine $db.${field[0]}, so it could not put it back. $AS_ROOT"
      echo "ALTER DATABASE COLLATE ${field[5]};"
      program "$context" "$text"
      [[ $text =~ ^CREATE(\ DEFINER=([\`\"][^\`\"]*[\`\"]@?)+)? ]]
      probe="${BASH_REMATCH[0]} $kind $PROBE"
      case $kind in
        TRIGGER)
          table=$(sql "SELECT action_timing, event_manipulation, $(quoted event_object_table) FROM information_schema.triggers
            WHERE event_object_schema = database() AND hex(trigger_name) = hex($(literal "${field[0]}"))")
          [[ ${text^^} =~ FOR[[:space:]]+EACH[[:space:]]+ROW.* ]]
          echo "CREATE TABLE $PROBE LIKE ${table##*$'\t'};"
          program "$context" "$probe ${table%$'\t'*} ON $PROBE ${text: -${#BASH_REMATCH[0]}}"
          echo "DROP TABLE $PROBE;"
          ;;
        FUNCTION | PROCEDURE)
          program "$context" "${text/ $kind ?"${field[0]}"?/ $kind $PROBE}"
          echo "DROP $kind $PROBE;"
          ;;
        EVENT) echo "$probe ON SCHEDULE EVERY 1 DAY DISABLE DO DO 0; DROP EVENT $PROBE;" ;;
      esac >&3
    done
}
program() { printf "SET %s;\nDELIMITER ;;;;\n%s\n;;;;\nDELIMITER ;\nSET NAMES utf8mb4, sql_mode = '';\n" "$1" "$2"; }

# The server revokes these with the routine. Only an administrator can read them.
routine_grants() {
  sql "SELECT concat('GRANT ', replace(proc_priv, 'Grant', 'GRANT OPTION'), ' ON ', p.routine_type, ' ', $(quoted db), '.', $(quoted p.routine_name),
      ' TO ', quote(user), if(host = '', '', concat('@', quote(host))), ';')
    FROM mysql.procs_priv p JOIN information_schema.routines r ON hex(concat(routine_schema, '.', lower(r.routine_name), r.routine_type))
      = hex(concat(db, '.', lower(p.routine_name), p.routine_type)) WHERE hex(db) = hex(database()) AND proc_priv <> ''" 2>/dev/null || true
}

# The script works from every state that a restore, or the script itself, can leave.
put_back_script() {
  local count back
  count=$(sql "SELECT count(*) $TABLES AND NOT $IS_OWN")
  back=$(sql "SELECT coalesce(concat('RENAME TABLE ', group_concat($ASIDE, ' TO ', $NAME)), 'DO 0') $TABLES AND NOT $IS_OWN")
  echo "$SESSION SET lock_wait_timeout = 600, @aside = (SELECT count(*) = $count $TABLES AND $IS_ASIDE); DO (SELECT 1 FROM $JOURNAL);"
  dynamic "SELECT if(count(*) IN (0, $count), NULL, 'DO \`Some old tables are gone. Rename the others back by hand\`') $TABLES AND $IS_ASIDE"
  drop_tables "@aside AND NOT $IS_OWN"
  listed drop "$db" | in_mode
  drop_programs
  dynamic "SELECT if(@aside, $(literal "$back"), NULL)"
  save_constraints
  save_programs
  routine_grants | tee -a routine-grants
  sql "SELECT concat('ALTER DATABASE COLLATE ', default_collation_name /*M!100500 , ' COMMENT ', quote(schema_comment) */, ';')
    FROM information_schema.schemata WHERE schema_name = database()"
  echo "DROP VIEW $JOURNAL;"
}

# Creates DRAFT, and appends to the file named renames what makes it the journal and sets the tables aside.
draft_journal() {
  local in
  put_back_script >script 3>rehearsal
  sql <rehearsal 2>error || fail "The present contents of $db could not be put back after a failure: $(cause). $(advice 'Repair or drop that object.')"
  sql "CREATE SQL SECURITY INVOKER VIEW $DRAFT AS SELECT from_base64('$(base64 -w0 script)') AS script"
  [ "$(sql "SELECT script FROM $DRAFT")" = "$(<script)" ] || fail "The server cannot store the definitions of $db. Raise max_allowed_packet."
  sql "SELECT concat('CREATE SEQUENCE ', $(quoted table_schema), '.', $NAME, ';') $TABLES AND table_type = 'SEQUENCE'" >>sequences
  in="$(quoted table_schema), '.'"
  sql "SELECT concat($in, $NAME, ' TO ', $in, if(table_name = '$DRAFT', '$JOURNAL', $ASIDE)) $TABLES" >>renames
}

free_names() {
  {
    drop_programs
    sql "SELECT concat('ALTER TABLE ', $NAME, group_concat(' DROP ', constraint_type, $(quoted constraint_name)), ';') $CONSTRAINTS GROUP BY table_name"
  } >drops
  sql <drops
}

put_back() { sql "SELECT script FROM $JOURNAL" >script && sql <script; }

# Drops the restore's own objects, unless the journal needs them.
clean_up() {
  local safe="$IS_OWN AND NOT EXISTS (SELECT 1 $TABLES AND table_name = '$JOURNAL')"
  drop_programs | sed "/\`$PROBE\`/!d" | sql || return 1
  sql "SET foreign_key_checks = 1; $(drop_tables "$safe")" 2>/dev/null && return 0
  # Foreign keys in other databases have followed the old tables. They follow the new ones back from the same names.
  sql "SELECT concat('RENAME TABLE ', $NAME, ' TO ', $ASIDE, ', ', $ASIDE, ' TO ', $NAME, ';') $TABLES AND table_type <> 'VIEW'
    AND hex($ASIDE) IN (SELECT hex(table_name) $TABLES AND $safe)" >script && sql "$(drop_tables "$safe") $(<script)"
}
