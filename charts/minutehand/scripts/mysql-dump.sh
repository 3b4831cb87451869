# shellcheck shell=bash disable=SC2154,SC2016
# Prints a gzipped dump. Its first lines are comments that describe the server to the test and the restore.
. "${0%/*}/contents.sh"
. "${0%/*}/mysql-common.sh"

fact() { sed "s/^/-- minutehand $1 /" >>facts; }

# Tells a restore which kinds of object the dump of $db may lack.
lacks() { for kind; do printf '%s\t%s\n' "$db" "$kind"; done | fact lacks; }

select_databases() {
  local name
  sql 'SHOW DATABASES' | sed -E '/^(mysql|sys|(information|performance)_schema|lost\+found|#mysql50#.*)$/d' >visible
  if [ "${DATABASES:-*}" = '*' ]; then
    cp visible names
    may SELECT || may 'SHOW DATABASES' ||
      record uncertain "The user $DB_USER cannot see whether the server has other databases. Name those to back up in the Plan's parameter databases, or back up as root."
  else
    tr , '\n' <<<"$DATABASES" | sed 's/^ *//; s/ *$//; /^$/d' | awk '!seen[$0]++' >names
    while IFS= read -r name; do grep -qxFe "$name" names || record excluded "database $name"; done <visible
  fi
  mapfile -t names <names
  [ ${#names[@]} != 0 ] || fail "The server has no database that the user $DB_USER can see"
}

check_replica() {
  local lag signs="'Slave_running', 'Com_change_master', 'Com_change_replication_source'"
  if ! replica_status >replica 2>error; then
    local advice
    advice="Grant $([ "$engine" = mysql ] && echo REPLICATION CLIENT || echo SLAVE MONITOR) to the user $DB_USER."
    sql "SELECT @@read_only /*M! OR @@gtid_slave_pos <> '' */; SHOW GLOBAL STATUS WHERE variable_name IN ($signs)" >replica
    if grep -qvwE '0|OFF' replica; then
      record uncertain "The server may be a replica, and its lag cannot be read. $advice"
    else
      record unchecked "The state of replication was not read. $advice"
    fi
    return
  fi
  lag=$(sed -nE 's/^ *Seconds_Behind_(Master|Source): ([0-9]+)$/\2/p' replica | sort -n | tail -n 1)
  [ -z "$lag" ] || record lagSeconds "$lag"
  if grep -qE '^ *(Slave|Replica)_(IO|SQL)_Running: [^Y]' replica; then
    record stale 'The server is a replica that has stopped replicating. Repair it, or back up the primary. If it is the primary now, run RESET REPLICA ALL.'
  elif [ "${lag:-0}" -gt 60 ]; then
    record stale "The server is a replica that was $lag seconds behind. Let it catch up, or back up the primary."
  fi
}

check_whole() {
  ! is_half_restored ||
    fail "A restore of $db is running or was interrupted. Let it finish, run it again, or put the old data back with: $(put_back_command "$db")"
}

# The server hides what a user has no privilege for, and the dump program does not notice.
check_privileges() {
  local kinds='' grant=''
  may SELECT "$db" || kinds+=', tables' grant+=', SELECT'
  may TRIGGER "$db" || kinds+=', triggers' grant+=', TRIGGER'
  may EVENT "$db" || kinds+=', events' grant+=', EVENT' flags+=(--skip-events)
  # shellcheck disable=SC2086
  lacks ${kinds//,/}
  [ -z "$kinds" ] || record uncertain "Any ${kinds#, } of $db may be left out. Grant ${grant#, } on it to the user $DB_USER."
  grant=$([ "$engine" = mysql ] && echo 'SHOW_ROUTINE on *.*' || echo 'SELECT on mysql.proc')
  kinds=$(sql 'SELECT min(routine_name) FROM information_schema.routines WHERE routine_schema = database() AND routine_definition IS NULL')
  if [ "$kinds" != NULL ]; then
    flags+=(--skip-routines)
    record missing "All routines are left out, because the user $DB_USER cannot read $db.$kinds. Back up as root. Or grant it $grant, and restore as root."
  elif ! { may SELECT || may SHOW_ROUTINE || may EXECUTE "$db" || may 'ALTER ROUTINE' "$db" || sql 'DO (SELECT count(body) FROM mysql.proc)' 2>error; }; then
    lacks routines
    record uncertain "Any routines of $db may be left out. Grant $grant to the user $DB_USER."
  fi
}

check_history() {
  local table
  table=$(sql "SELECT table_name $TABLES AND table_type = 'SYSTEM VERSIONED' LIMIT 1")
  [ -n "$table" ] || return 0
  if [[ $("$dumper" --help) == *--dump-history* ]] && [ "$(sql "DO @@system_versioning_insert_history; SELECT count(*) FROM information_schema.columns
    WHERE table_schema = database() AND generation_expression = 'ROW START' AND data_type = 'bigint'" 2>error)" = 0 ]; then
    flags=(--dump-history "${flags[@]}")
  else
    flags+=(--loose-skip-dump-history)
    record missing "The history of system-versioned tables, such as $db.$table, is left out. It needs MariaDB 10.11, and versioning by time in all tables."
  fi
}

check_floats() {
  local column
  column=$(sql "SELECT concat(table_name, '.', column_name) FROM information_schema.columns
    WHERE table_schema = database() AND data_type = 'float' AND numeric_scale IS NULL LIMIT 1")
  [ -z "$column" ] || record unchecked "The dump rounds FLOAT columns, such as $db.$column, to six digits. Use DOUBLE for values with more."
}

TABLES='FROM information_schema.tables t WHERE table_schema = database()'
dumper=mariadb-dump flags=() total=0 dumped=0
[ "$FORMAT" = mariadb ] || dumper=mysqldump flags=(--set-gtid-purged=OFF --column-statistics=0)
connect
[ "$engine" = "$FORMAT" ] || echo "warning: The server is MySQL, but this class dumps and tests with MariaDB's programs. Use the class mysql." >&2
select_databases
check_replica
fact account <<<"$account"
fact grant <grants
sql 'SHOW GLOBAL VARIABLES' | grep -E "^($SETTINGS)"$'\t' | fact setting
for db in "${names[@]}"; do
  if ! size=$(sql "SELECT coalesce(sum(data_length + index_length), 0) $TABLES" 2>error); then
    if [ "${DATABASES:-*}" != '*' ] || ! grep -q '^ERROR 1044' error; then fail "$(cause). The user $DB_USER sees the databases $(paste -sd, visible | cut -c -200)"; fi
    record missing "The user $DB_USER cannot read the database $db. Back up as root, or name those to back up in the Plan's parameter databases."
    continue
  fi
  check_whole
  check_privileges
  check_history
  check_floats
  [ "$engine" = "$FORMAT" ] || [ -z "$(sql 'SELECT 1 FROM information_schema.triggers WHERE trigger_schema = database() AND action_order > 1')" ] ||
    record uncertain "MariaDB's dump program may lose the order of the triggers of $db on MySQL. Use the class mysql."
  record databases "$db"
  readable[dumped++]=$db total=$((total + size))
  fact size <<<"$size"$'\t'"$db"
  sql "SELECT concat('warning: ', table_schema, '.', table_name, ' uses ', engine, ', so its dump is consistent only if nothing writes to it.')
    $TABLES AND t.engine IN (SELECT engine FROM information_schema.engines WHERE transactions = 'NO') LIMIT 1" >&2
  mapfile -t -O ${#flags[@]} flags < <(sql "SELECT concat('--ignore-table=', table_schema, '.', table_name) $TABLES AND $IS_OWN")
done
[ $dumped != 0 ] || fail "The user $DB_USER cannot read any database"
for db in "${readable[@]}"; do
  [[ " ${flags[*]} " != *' --skip-routines '* ]] || lacks routines
  [[ " ${flags[*]} " != *' --skip-events '* ]] || lacks events
done
# Definers that are missing already must not block a restore. Only an administrator can tell.
for kind in views triggers routines events; do
  echo "SELECT DISTINCT definer FROM information_schema.$kind WHERE hex(definer) NOT IN (SELECT hex(concat(user, '@', host)) FROM mysql.user);"
done | db='' sql 2>error | fact orphan || true
echo "$total" >../data-bytes
echo 'note: Users and grants are not included.' >&2

# --hex-blob would double a value, and take it over the server's max_allowed_packet. Locks would keep a table from its sequence.
run_dump "$dumper" --single-transaction --routines --events --no-tablespaces "${flags[@]}" \
  --skip-add-locks --add-drop-database --databases -- "${readable[@]}"
cat dump.gz
for db in "${readable[@]}"; do check_whole; done
