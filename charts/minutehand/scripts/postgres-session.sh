# shellcheck shell=bash disable=SC2154,SC2034
# Opens the connections of psql and pg_dump, all to one server. Reads tmp and lock_timeout.
# The first connection writes "IDENTITY|IS_STANDBY" to SERVER_FILE, which the scripts of all databases share.
# The file $tmp/balanced says that a connection has reached another server.
. "${0%/*}/one-server.sh"
export SERVER_FILE=${SERVER_FILE:-$tmp/server}

# A physical clone has the same system identifier, but starts in another microsecond.
IDENTITY="to_char(pg_postmaster_start_time() AT TIME ZONE 'UTC', 'YYYYMMDDHH24MISSUS')"

run_psql() { PGCLIENTENCODING=UTF8 psql -XAtqw -v ON_ERROR_STOP=1 -d "$@"; }
is_standby() { [[ $(<"$SERVER_FILE") = *'|t' ]]; }
is_primary_at() { # HOST PORT
  [ "$(PGHOST=$1 PGPORT=$2 PGCONNECT_TIMEOUT=5 run_psql postgres -c 'SELECT pg_is_in_recovery()')" = f ]
}

# Records the primary if the address leads to it, and otherwise a standby.
choose_server() { # DATABASE
  local answer
  for _ in {1..30}; do
    # Pgpool sends a query with several statements to the primary.
    answer=$(run_psql "$1" -c "SET search_path = pg_catalog; SELECT $IDENTITY, pg_is_in_recovery()") || return
    [[ $answer = *'|t' ]] || break
  done
  echo "$answer" >"$SERVER_FILE"
}

psql_missed() { # STATUS ERRORS
  case $1:$2 in
    1:*minutehand_other_server*) touch "$tmp/balanced" ;;
    # A standby that is behind lacks the restore's new database.
    '2:psql: error: '*'database "minutehand_new_'*'does not exist'*) touch "$tmp/balanced" ;;
    *) return 1 ;;
  esac
}

# Runs standard input, without the limits that are meant for the application.
sql() { # DATABASE [OPTION...]
  local recorded
  [ -s "$SERVER_FILE" ] || choose_server "$1" || return
  IFS='|' read -r recorded _ <"$SERVER_FILE"
  until_reached psql_missed run_psql "$@" -c "
    SET statement_timeout = 0; SET lock_timeout = '${lock_timeout}s'; SET search_path = pg_catalog;
    SELECT 1 WHERE (CASE $IDENTITY WHEN '$recorded' THEN 'false' ELSE 'minutehand_other_server' END)::boolean;
    SET default_transaction_read_only = off; SET idle_in_transaction_session_timeout = 0;
    SET standard_conforming_strings = on; SET client_min_messages = warning;
    SET tcp_keepalives_idle = 20; SET tcp_keepalives_interval = 3" -f -
}

pg_dump_missed() { [[ $2 = *'SET TRANSACTION SNAPSHOT'* ]]; } # STATUS ERRORS

# pg_dump cannot run a check, but it can import a snapshot, which only the server that exports it knows.
dump_snapshot() ( # DATABASE OPTION...
  local snapshot
  rm -f "$tmp/snapshot"
  mkfifo "$tmp/snapshot"
  # The session lasts until this subshell ends and closes the descriptor.
  exec 8> >({ echo 'BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT pg_export_snapshot();' && cat; } |
    sql "$1" >"$tmp/snapshot")
  read -r snapshot <"$tmp/snapshot" || exit
  until_reached pg_dump_missed pg_dump -w --snapshot="$snapshot" -d "$@"
)

# Runs pg_dump on the recorded server. Sets is_confirmed to false if a proxy or a connection limit has prevented the
# check. It fails in that case if the address is known to lead to several servers.
run_pg_dump() { # DATABASE OPTION...
  local status=0
  is_confirmed=true
  dump_snapshot "$@" 2>"$tmp/dump-errors" || status=$?
  if [ $status = "$NOT_REACHED" ] || grep -q 'too many connections' "$tmp/dump-errors"; then
    # This confirms that the recorded server still answers.
    sql "$1" </dev/null || return
    if [ ! -e "$tmp/balanced" ]; then
      is_confirmed=false
      pg_dump -w -d "$@"
      return
    fi
  fi
  cat "$tmp/dump-errors" >&2
  return $status
}
