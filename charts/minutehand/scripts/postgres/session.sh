# shellcheck shell=bash
# Opens the connections of psql and pg_dump, all to one server. A DATABASE is a name or a connection string.
#
# Reads libpq's variables and LOCK_TIMEOUT_SECONDS.
# Leaves:
#   SERVER_FILE       a file with "IDENTITY|IS_STANDBY" of the server that the first connection has chosen
#   $tmp/balanced     exists once a connection has reached another server
#   $tmp/unconfirmed  exists once pg_dump has run without the check of its server
. "${0%/*}/../shared/one-server.sh"

LOCK_TIMEOUT=${LOCK_TIMEOUT_SECONDS:-60}s
# A physical clone has the same system identifier, but starts in another microsecond.
IDENTITY="to_char(pg_postmaster_start_time() AT TIME ZONE 'UTC', 'YYYYMMDDHH24MISSUS')"

# The scripts of a Backup's databases inherit the file, so all of them use the same server.
share_server() { export SERVER_FILE=${SERVER_FILE:-$tmp/server}; }
is_standby() { [[ $(<"$SERVER_FILE") = *'|t' ]]; }

run_psql() { PGCLIENTENCODING=UTF8 psql -XAtqw -v ON_ERROR_STOP=1 -d "$@"; } # DATABASE [OPTION...]

# Records the primary if the address leads to it, and otherwise a standby.
choose_server() { # DATABASE
  local database=$1 answer
  for _ in {1..30}; do
    # Pgpool sends a query with several statements to the primary.
    answer=$(run_psql "$database" -c "SET search_path = pg_catalog; SELECT $IDENTITY, pg_is_in_recovery()") || return
    if [[ $answer != *'|t' ]]; then break; fi
  done
  echo "$answer" >"$SERVER_FILE"
}

psql_missed() { # STATUS ERRORS
  local status=$1 errors=$2
  case $status:$errors in
    1:*minutehand_other_server*) touch "$tmp/balanced" ;;
    # A standby that is behind lacks the restore's new database.
    '2:psql: error: '*'database "minutehand_new_'*'does not exist'*) touch "$tmp/balanced" ;;
    *) return 1 ;;
  esac
}

# Runs standard input, without the limits that are meant for the application. It stops at the first error, with status
# 3. On another server, the cast to boolean fails before psql has read any input, so the connection can be repeated.
# The keepalives end the session of a pod whose node is gone, which releases its locks.
sql() { # DATABASE [OPTION...]
  local database=$1 identity
  if [ ! -s "$SERVER_FILE" ]; then choose_server "$database" || return; fi
  IFS='|' read -r identity _ <"$SERVER_FILE"
  until_reached psql_missed run_psql "$@" -c "
    SET statement_timeout = 0; SET lock_timeout = '$LOCK_TIMEOUT'; SET search_path = pg_catalog;
    SELECT 1 WHERE (CASE $IDENTITY WHEN '$identity' THEN 'false' ELSE 'minutehand_other_server' END)::boolean;
    SET default_transaction_read_only = off; SET idle_in_transaction_session_timeout = 0;
    SET standard_conforming_strings = on; SET client_min_messages = warning;
    SET tcp_keepalives_idle = 20; SET tcp_keepalives_interval = 3" -f -
}

# Runs pg_dump so that another process of this step can stop it.
stoppable_pg_dump() { # OPTION...
  local status=0
  (
    echo $BASHPID >"$tmp/dump-process"
    exec pg_dump -w "$@"
  ) || status=$?
  : >"$tmp/dump-process"
  return $status
}

stop_pg_dump() { kill "$(<"$tmp/dump-process")" 2>/dev/null || true; }

pg_dump_missed() { [[ $2 = *'SET TRANSACTION SNAPSHOT'* ]]; } # STATUS ERRORS

# pg_dump cannot run a check, but it can import a snapshot, which only the server that exports it knows.
dump_snapshot() ( # DATABASE OPTION...
  local database=$1 snapshot
  rm -f "$tmp/snapshot"
  mkfifo "$tmp/snapshot"
  # The session lasts until this subshell ends and closes the descriptor.
  exec 8> >({ echo 'BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT pg_export_snapshot();' && cat; } |
    sql "$database" >"$tmp/snapshot")
  read -r snapshot <"$tmp/snapshot" || exit
  until_reached pg_dump_missed stoppable_pg_dump --snapshot="$snapshot" -d "$@"
)

# Runs pg_dump on the recorded server. A proxy or a connection limit can prevent the check. pg_dump then runs without
# it, unless the address is known to lead to several servers.
run_pg_dump() { # DATABASE OPTION...
  local database=$1 status=0
  dump_snapshot "$@" 2>"$tmp/dump-errors" || status=$?
  if [ $status = "$NOT_REACHED" ] || grep -q 'too many connections' "$tmp/dump-errors"; then
    # This confirms that the recorded server still answers.
    sql "$database" </dev/null || return
    if [ ! -e "$tmp/balanced" ]; then
      touch "$tmp/unconfirmed"
      stoppable_pg_dump -d "$@"
      return
    fi
  fi
  cat "$tmp/dump-errors" >&2
  return $status
}
