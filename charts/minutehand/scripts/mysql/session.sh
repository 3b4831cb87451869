# shellcheck shell=bash
# Opens the client's connections, all to one server.
#
# Reads: FORMAT, which names the image's programs, DB_PASSWORD, and the array `server` with the address and the user
# Leaves: is_other, an SQL condition that is true on every other server, and on_connect. choose_server sets both.
. "${0%/*}/../shared/one-server.sh"

export MYSQL_PWD=${DB_PASSWORD:-}
# The dump program takes the common options too.
COMMON_OPTIONS=(--default-character-set=utf8mb4 --max-allowed-packet=1G)
CLIENT_OPTIONS=(--connect-timeout=30 --skip-reconnect --binary-mode --comments --skip-column-names)
if [ "$FORMAT" = mariadb ]; then
  CLIENT_OPTIONS+=(--skip-print-query-on-error)
else
  COMMON_OPTIONS+=(--get-server-public-key)
fi

# A clone of the data directory runs on another host or port.
SERVER_IDENTITY="sha2(concat_ws(' ', hex(@@hostname), @@port, @@server_id, hex(@@datadir)), 256)"

# Runs the client on whichever server answers. ShellCheck does not see that `client` passes arguments.
# shellcheck disable=SC2120
any_client() { "$FORMAT" "${server[@]}" "${COMMON_OPTIONS[@]}" "${CLIENT_OPTIONS[@]}" "$@"; }

# Records the server that answers next. The nodes of a Galera cluster count as one server.
choose_server() {
  local answer cluster schema=performance_schema
  answer=$(any_client <<<"SELECT $SERVER_IDENTITY, version(); SHOW GLOBAL STATUS LIKE 'wsrep_cluster_state_uuid'") ||
    return
  # Without Galera, the UUID is missing, empty or all zeros.
  cluster=$(sed -n 's/^wsrep_cluster_state_uuid\t\(.*[1-9a-f].*\)/\1/p' <<<"$answer")
  if [ -z "$cluster" ]; then
    local identity=${answer%%$'\t'*}
    is_other="$SERVER_IDENTITY <> '$identity'"
    on_connect=''
    return
  fi
  if [[ $answer == *MariaDB* ]]; then schema=information_schema; fi
  is_other="NOT EXISTS (SELECT 1 FROM $schema.global_status
    WHERE variable_name = 'wsrep_cluster_state_uuid' AND variable_value = '$cluster')"
  # A node then waits for what earlier connections have written on the others.
  on_connect=', wsrep_sync_wait = 15'
}

# Makes later connections reject the recorded server too, once a switchover has made it read-only.
stay_on_writable_server() { is_other="($is_other) OR concat(@@read_only) NOT IN ('0', 'OFF')"; }

# Prints an expression that is 1 on the recorded server. On every other, it has two rows, which raises error 1242.
server_check() { echo "(SELECT 1 UNION SELECT 2 FROM DUAL WHERE $is_other)" | tr '\n' ' '; }

# The same error from a statement of the input would have a line number.
client_missed() {
  local errors=$2
  [[ $errors =~ (^|$'\n')'ERROR 1242 (21000): ' ]]
}

# Runs the client on the recorded server.
client() { until_reached client_missed any_client --init-command="SET @checked = $(server_check)$on_connect" "$@"; }
