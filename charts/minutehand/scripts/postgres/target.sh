# shellcheck shell=bash
# Connects a restore to its target, and opens the sessions that load it.
#
# Reads PGDATABASE, and what read_dump leaves.
# Leaves, from connect, the state that all files of a restore read:
#   mode           exact or merge
#   target         the name of the database
#   target_exists  true or false
#   owns_target    t or f: whether PGUSER has the privileges of its owner
#   target_key     a digest of the name, for the lock and for the names of other databases
#   admin_db       another database that accepts PGUSER, or empty. No session can rename or drop its own database.
#   home_db        the database for queries: the target if it exists, and otherwise admin_db
# Leaves on the server a session that holds the lock.

USE_OWNER='Put the owner or a superuser into the restore Secret'
IS_RUNNING='Another restore of this database is running. Wait until it has ended.'
USE_MERGE='pass --parameter restoreMode=merge'

digest() { sha256sum | cut -c-8; }

# Prints how to reach another database of the same server. PGDATABASE can be a URI or a connection string.
sibling() { # NAME
  local name=$1
  case $PGDATABASE in
    postgres*://*\?*) echo "$PGDATABASE&dbname=$name" ;;
    postgres*://*) echo "$PGDATABASE?dbname=$name" ;;
    *=*) echo "$PGDATABASE dbname=$name" ;;
    *) echo "$name" ;;
  esac
}

open_target() { # MODE
  local wanted=$1
  if [[ ! $wanted =~ ^(exact|merge)$ ]]; then fail "The restore mode \"$wanted\" is unknown. Use exact or merge."; fi
  connect "$wanted"
  if is_standby; then
    fail "The server is a standby. Pass --parameter service, or put the primary's PGHOST into the restore Secret."
  fi
}

connect() { # MODE
  mode=$1
  target_exists=true
  if ! target=$(sql "$PGDATABASE" <<<'SELECT current_database()'); then
    target_exists=false
    target=$PGDATABASE
  fi
  target_key=$(digest <<<"$target")
  admin_db=$(find_admin_database)
  if $target_exists; then
    home_db=$PGDATABASE
    forget_errors
    owns_target=$(sql "$home_db" <<<"
      SELECT pg_has_role(datdba, 'USAGE') FROM pg_database WHERE datname = current_database()")
  else
    # The printed move to an operator asks for a merge, and a superuser may restore databases that the Cluster lacks.
    # A missing database has nothing to keep, so both modes mean the same. A merge by default never creates one.
    if [ "${REQUESTED_RESTORE_MODE:-}" = merge ]; then mode=exact; fi
    require_creatable
    home_db=$admin_db
    owns_target=t
    # The failed connection was expected, so it does not go to the pod's log.
    : >"$tmp/errors"
  fi
}

find_admin_database() {
  local name database
  for name in postgres template1; do
    database=$(sibling $name)
    if [ $name != "$target" ] && sql "$database" </dev/null; then
      echo "$database"
      return
    fi
  done
}

# The connection to the target has failed. The restore goes on only if the database is really absent and can be
# created. Each "exit 1" reports the error of that connection.
require_creatable() {
  local count role
  # A connection string does not tell the name to create.
  if [[ $mode != exact || ! $admin_db =~ ^(postgres|template1)$ ]]; then exit 1; fi
  count=$(sql "$admin_db" -v db="$target" <<<"SELECT count(*) FROM pg_database WHERE datname = :'db'") || exit 1
  if [ "$count" != 0 ]; then exit 1; fi
  role=$(sql "$admin_db" <<<'
    SELECT quote_ident(rolname) FROM pg_roles WHERE rolname = current_user AND NOT (rolsuper OR rolcreatedb)')
  if [ -n "$role" ]; then
    fail "The database $target does not exist, and role $role may not create it." \
      "Run ALTER ROLE $role CREATEDB as a superuser, or create the database with the owner $role."
  fi
}

# Keeps a second restore out. The lock belongs to an idle session, so it ends with the pod.
# A swap also ends that session, with all others of the target.
lock_target() {
  local is_locked
  coproc LOCK { sql "$home_db"; }
  echo "SELECT set_config(name, '0', false) FROM pg_settings WHERE name = 'transaction_timeout' \g /dev/null
    BEGIN; SELECT pg_try_advisory_xact_lock($((16#$target_key)));" >&"${LOCK[1]}"
  read -r is_locked <&"${LOCK[0]}"
  if [ "$is_locked" != t ]; then fail "$IS_RUNNING"; fi
}

require_unlocked() {
  local is_free
  is_free=$(sql "$home_db" <<<"SELECT pg_try_advisory_xact_lock($((16#$target_key)))")
  if [ "$is_free" != t ]; then fail "$IS_RUNNING"; fi
}

# Runs input that was made from the dump. The watcher of the free space finds the session by its application name.
load() { # DATABASE
  local database=$1
  { load_settings_sql && cat; } | PGAPPNAME="$PGAPPNAME load" sql "$database" -o /dev/null \
    -v mode="$mode" -v encoding="$dump_encoding" -v client="$dump_client" -v tmp="$tmp"
}

# With client_connection_check_interval, the server notices a killed pod during a long statement too.
load_settings_sql() {
  cat <<'SQL'
\set record `cat :'tmp'/record`
SET minutehand.record = :'record';
\encoding :encoding
SELECT set_config(name, '1s', false) FROM pg_settings WHERE name = 'client_connection_check_interval';
SELECT current_database() AS db \gset
SQL
}

# A dump has no statistics for the planner. The data is complete without them, so a failure is ignored.
analyze() { sql "$1" <<<'ANALYZE' 2>/dev/null || true; } # DATABASE
