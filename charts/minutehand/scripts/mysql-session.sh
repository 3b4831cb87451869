# shellcheck shell=bash disable=SC2154,SC2119,SC2120
# Opens the connections of the client and the dump program, all to one server. Reads FORMAT, server and options.
# choose_server sets is_other, an SQL condition that is true on every other server.
. "${0%/*}/one-server.sh"

# A clone of the data directory runs on another host or port.
SERVER_IDENTITY="sha2(concat_ws(' ', hex(@@hostname), @@port, @@server_id, hex(@@datadir)), 256)"
is_other=false on_connect=''

any_client() {
  "$FORMAT" "${server[@]}" "${options[@]}" "${quiet[@]}" \
    --connect-timeout=30 --skip-reconnect --binary-mode --comments --skip-column-names "$@"
}

# A user who may not see the state of replication relies on read_only. A restore checks further.
is_primary_at() ( # HOST PORT
  DB_PORT=$2 set_host "$1"
  [[ $(any_client <<<'SELECT @@read_only') =~ ^(0|OFF)$ && -z $(any_client <<<'SHOW REPLICA STATUS') ]]
)

# Records the server that answers next. The nodes of a Galera cluster count as one server.
choose_server() {
  local answer identity cluster status=performance_schema.global_status
  answer=$(any_client <<<"SELECT $SERVER_IDENTITY, version(); SHOW GLOBAL STATUS LIKE 'wsrep_cluster_state_uuid'") ||
    return
  identity=${answer%%$'\t'*}
  cluster=$(sed -n 's/^wsrep_cluster_state_uuid\t\(.*[1-9a-f].*\)/\1/p' <<<"$answer")
  if [ -z "$cluster" ]; then
    is_other="$SERVER_IDENTITY <> '$identity'" on_connect=''
    return
  fi
  [[ $answer != *MariaDB* ]] || status=information_schema.global_status
  is_other="NOT EXISTS (SELECT 1 FROM $status
    WHERE variable_name = 'wsrep_cluster_state_uuid' AND variable_value = '$cluster')"
  # A node then waits for what earlier connections have written on the others.
  on_connect=', wsrep_sync_wait = 15'
}

# Prints an expression that is 1 on the recorded server, and raises error 1242 on every other.
server_check() { echo "(SELECT 1 UNION SELECT 2 FROM DUAL WHERE $is_other)" | tr '\n' ' '; }

# An error in the input would have a line number.
client_missed() { [[ $2 =~ (^|$'\n')'ERROR 1242 (21000): ' ]]; } # STATUS ERRORS
client() { until_reached client_missed any_client --init-command="SET @checked = $(server_check)$on_connect" "$@"; }

dump_missed() { [[ $2 == *'(1242)'* ]]; } # STATUS ERRORS
dump_to_file() { { cat facts && "$@"; } | gzip >dump.gz; } # COMMAND...
# Writes ./facts and the dump to ./dump.gz.
# mariadb-dump cannot run a statement when it connects, so the query of each table has the check.
run_dump() { # PROGRAM OPTION...
  until_reached dump_missed dump_to_file "$1" "${server[@]}" "${options[@]}" --where="$(server_check)" "${@:2}"
}
