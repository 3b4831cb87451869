# shellcheck shell=bash disable=SC2154,SC2016
# The restore, which the test runs too. One RENAME sets all old tables aside and opens the journals, and another closes them.
. "${0%/*}/mysql-common.sh"
. "${0%/*}/mysql-archive.sh"
. "${0%/*}/mysql-journal.sh"
shopt -s inherit_errexit

AS_ROOT='Use root, through the parameters secret, user and passwordKey.'
created=() claimed=() phase=checking

each() { local db && for db in "${names[@]}"; do "$@"; done; }
if_killed() { echo "The restore was interrupted. $1" >"${TERMINATION_LOG:-/dev/termination-log}"; }
how_to_recover() {
  echo "The old data is kept on the server. Run the restore again, or put it back${names[1]:+ in each database} with: $(put_back_command "${names[0]}")"
}
# Prints the fix for the server's error, or else $1.
advice() {
  case $(cause) in
    'ERROR 141'[89]*) echo 'Set log_bin_trust_function_creators=1 on the server.' ;;
    'ERROR 1044'* | 'ERROR 114'[23]* | 'ERROR 1227'* | 'ERROR 1370'*) echo "$AS_ROOT" ;;
    'ERROR 1205'*) echo 'Another session holds a lock. Stop the application, or end its open transactions.' ;;
    'ERROR 1062'* | 'ERROR 1050'*) echo 'Stop the application during the restore.' ;;
    'ERROR 1114'* | 'ERROR 1021'*) echo 'Enlarge the volume.' ;;
    *) echo "${1:-}" ;;
  esac
}
must() { sql "$2" 2>error || fail "$1: $(cause). $(advice)"; } # PROBLEM SQL

# A second restore would take this one for killed. The server ends the session a minute after the pod is lost.
lock() {
  local db locks=1 answer
  for db in "${names[@]}"; do locks+=" AND get_lock(sha2($(literal "$OWN $db"), 224), 70)"; done
  coproc holder {
    {
      echo "SET wait_timeout = 60; SELECT $locks;"
      while read -rt 10 || [ $? -gt 128 ]; do echo 'DO 0;'; done
    } | client --unbuffered
  }
  read -r answer <&"${holder[0]}"
  [ "$answer" = 1 ] || fail 'Another restore of these databases is running. Wait for it.'
}

# Creates the database if it is missing, and undoes what a killed restore has left.
claim() {
  local privilege name=$db
  for privilege in SELECT INSERT CREATE DROP ALTER 'CREATE VIEW' TRIGGER; do
    may "$privilege" "$db" || fail "The user $DB_USER lacks the privilege $privilege on $db. Grant it ALL on that database, or use root."
  done
  if ! sql 'DO 0' 2>error; then
    db='' must "The database $name cannot be created" "CREATE DATABASE $(identifier "$name")"
    created+=("$db")
  elif is_half_restored; then
    phase=recovering
    # Another user's script must not run with the privileges of this one.
    [ "$(sql "SELECT hex(definer) = hex(current_user()) FROM information_schema.views WHERE table_schema = database() AND table_name = '$JOURNAL'")" = 1 ] ||
      fail "Another user's restore of $db was interrupted, and only that user should resume it."
    put_back
    echo "The old data of $db was put back after an interrupted restore."
    phase=checking
  fi
  claimed+=("$db")
  clean_up
}

# InnoDB can drop a table that it cannot open, but not rename it. Its file may still hold rows, so the user decides.
check_damage() {
  local damaged
  sql "SELECT concat($(quoted table_schema), '.', $NAME) $TABLES AND table_type <> 'VIEW' AND coalesce(engine, 'InnoDB') = 'InnoDB'" >tables
  sed 's/.*/SHOW CREATE TABLE &;/' tables | client --force >/dev/null 2>error || true
  damaged=$(sed -n "$(sed -nE 's/^ERROR (1030|1812|1877|1932) .* at line ([0-9]+):.*/\2p/p' error)" tables | sed '6,$d' | paste -sd,)
  [ -z "$damaged" ] ||
    fail "Damaged tables cannot be set aside. Copy their files if you need them, and restore again after: SET foreign_key_checks = 0; DROP TABLE $damaged;"
}

check_definers() {
  local db=${names[0]} definer missing=''
  while read -r definer; do
    must "The user $DB_USER cannot create the objects of $definer" "CREATE DEFINER=$definer VIEW $PROBE AS SELECT 1; SHOW WARNINGS; DROP VIEW $PROBE" >warnings
    if grep -qw 1449 warnings && ! grep -qxF "orphan"$'\t'"${definer//\`/}" contents; then missing+=", $definer"; fi
  done < <(listed definer | grep -vxF "${STANDS_FOR:-$account}")
  [ -z "$missing" ] || fail "The server lacks accounts that the Backup's objects run as. Run CREATE USER for ${missing#, }, and grant the privileges that they had."
}

# Objects that the backup could not read must not be lost to its restore.
check_left_out() {
  local kind
  for kind in tables triggers routines events; do
    lacks $kind || continue
    [ "$(sql "SELECT count(*) FROM information_schema.$kind WHERE ${kind%s}_schema = database()")" != 0 ] || continue
    if keeps $kind; then
      echo "warning: The Backup lacks the $kind of $db, so the present ones were kept." >&2
    elif [ "${DISCARD_EXCLUDED:-}" != true ]; then
      fail "The Backup may lack $kind of $db, and a restore would drop the present ones. Save them, and pass --parameter discardExcluded=true."
    fi
  done
}

check_programs() {
  local kind try
  for kind in $(listed kind "$db"); do
    case $kind in
      TRIGGER) try="CREATE TABLE $PROBE (i int PRIMARY KEY); CREATE TRIGGER $PROBE AFTER INSERT ON $PROBE FOR EACH ROW DO 0; DROP TABLE $PROBE" ;;
      FUNCTION) try="CREATE FUNCTION $PROBE() RETURNS int NO SQL RETURN 0; DROP FUNCTION $PROBE; DROP FUNCTION IF EXISTS $PROBE" ;;
      *) try="DROP $kind IF EXISTS $PROBE" ;;
    esac
    must "The user $DB_USER cannot create the ${kind,,}s of $db" "$try"
  done
}

# A session keeps the limit that it started with, so the server's is raised only while the load connects.
check_packet() {
  local limit need=$((($(listed longest) + 1024 >> 20) + 1 << 20))
  limit=$(sql 'SELECT @@global.max_allowed_packet') raise='' lower=''
  [ $need -gt "$limit" ] || return 0
  raise="SET GLOBAL max_allowed_packet = $need;" lower="SET GLOBAL max_allowed_packet = $limit;"
  sql "$lower" 2>error || fail "A row of the dump exceeds the server's max_allowed_packet. Restore as root, or have root run: ${raise%;}"
}

load() {
  sql "$raise" && {
    echo "$lower SET autocommit = 1, lock_wait_timeout = 600 /*M!100101 , max_statement_time = 0 */ $ANY_KEY;"
    statements
  } | client
}

# Runs at every exit. 99 means that the data is as it was, and 98 that the message has the outcome.
settle() {
  local status=$? db
  set +e
  if [ $phase = loading ]; then
    phase=checking
    for db in "${names[@]}"; do
      # This waits for a RENAME that is still under way.
      { sql "DROP VIEW IF EXISTS $DRAFT; DO (SELECT 1 FROM $JOURNAL)" && put_back; } 2>error ||
        grep -q "^ERROR 1146.*\.$JOURNAL'" error || { phase=recovering && cat error; }
    done
  fi
  [ $phase != recovering ] || { echo "The restore is half done. $(how_to_recover)" >&2 && exit 98; }
  for db in "${claimed[@]}"; do
    clean_up 2>error || echo "warning: Drop the tables and views ${OWN}_* of $db: $(cause)." >&2
  done
  [ $phase != finished ] || exit $((status ? 98 : 0))
  for db in "${created[@]}"; do
    sql "DROP DATABASE $(identifier "$db")" 2>error && continue
    echo "No data was changed, but the new, empty database $db may be left." >&2
    exit 98
  done
  exit 99
}

# The server's own tables cannot be set aside. They are in a Backup only if its Plan names the database mysql.
restore_system() {
  [ -f has-system ] || return 0
  if_killed 'The database mysql may be partly restored. Run the restore again before the server restarts.'
  DATABASE=mysql load_as_written ||
    fail "The database mysql may be partly restored, and all others are restored: $(cause)."
}

restore_as_written() {
  local partly='The dump does not replace whole databases, so the target may be partly restored.'
  phase=finished
  if_killed "$partly Run the restore again."
  load_as_written || fail "The dump does not load: $(cause). $partly"
  rm -f has-system
  echo 'note: The dump was loaded as it is written. For an exact and atomic restore, dump with --add-drop-database --databases.' >&2
}

close_journal() { echo "$(identifier "$db").$JOURNAL TO $(identifier "$db").$DRAFT"; }

# Runs the command $@ as one more check. The caller has run scan_dump and connect, and runs settle at its exit.
restore() {
  has_whole_databases || { restore_as_written && return; }
  [ ${#names[@]} != 0 ] || { phase=finished && return; }
  if_killed "$(how_to_recover)"
  lock
  each claim
  "$@"
  each check_damage
  each check_left_out
  check_packet
  check_definers
  each check_programs
  each draft_journal

  phase=loading
  must 'The present tables cannot be set aside' "RENAME TABLE $(paste -sd, renames)"
  # A table cannot be altered while the sequence in its default is missing.
  # Galera rejects a sequence with a cache.
  sed 's/;$/ NOCACHE;/' sequences | sql
  each free_names
  sed s/CREATE/DROP/ sequences | sql
  load 2>error || fail "The dump does not load: $(cause). $(advice)"
  # The Backup may lack some of the routines.
  client --force <routine-grants 2>error || true

  phase=recovering
  sql "RENAME TABLE $(each close_journal | paste -sd,)"
  phase=finished
  if_killed "The Backup is loaded. Drop the old tables and views ${OWN}_*, or run the restore again."
}
