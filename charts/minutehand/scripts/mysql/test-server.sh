# shellcheck shell=bash
# The server of a restore test. It runs in this pod, listens only on a socket, and imitates the server that was dumped.
#
# Reads: FORMAT, databases and ./index
# Leaves: a server that ends with the script, its files in ./data, the connection, and DB_USER for messages.
# log_in sets `imitated` to the account whose privileges the login has, or to nothing for root.
. "${0%/*}/../mysql/settings.sh"
. "${0%/*}/../shared/memory.sh"
. "${0%/*}/../shared/sql-check.sh"

use_login() {
  DB_USER=$1
  server=(--no-defaults --socket="$PWD/socket" --user="$DB_USER")
  if [ "$FORMAT" = mariadb ]; then server+=(--skip-ssl-verify-server-cert); fi
}

fail_to_start() { fail "$(grep -i error server.log)"; }

# The arguments are the server's settings.
initialize() {
  if [ "$FORMAT" = mariadb ]; then
    # Some system tables have no primary key.
    mariadb-install-db "$@" --innodb-force-primary-key=0 --auth-root-authentication-method=normal --skip-test-db --force
  else
    mysqld "$@" --initialize-insecure
  fi
}

# Prints the size of the buffer pool in MiB. A load slows down sharply once a table's indexes outgrow the pool.
buffer_pool_size() {
  local limit size
  limit=$(($(pod_memory) / 1048576))
  # The recorded sizes are estimates, and an older dump has none.
  size=$(indexed size | awk '{ bytes += $1 } END { printf "%.0f", 512 + 2 * bytes / 1048576 }')
  if ((size > limit / 2)); then size=$((limit / 2)); fi
  # The rest of the server and the client need room too.
  if ((size > limit - 512)); then size=$((limit - 512)); fi
  # The server would round up to a multiple of its default, 128 MiB.
  echo $((size > 128 ? size / 128 * 128 : 128))
}

start_server() {
  local name value log=(--skip-log-bin) settings=(--no-defaults --datadir="$PWD/data" --tmpdir="$PWD")
  # The data need not survive a crash.
  settings+=(--innodb-flush-log-at-trx-commit=0 --skip-innodb-doublewrite)
  # An older dump has no settings.
  indexed setting | only_load_settings >settings || true
  while read -r name value; do
    if [ "$name" != log_bin ]; then
      settings+=("--loose-$name=$value")
    elif [ "$value" = ON ]; then
      # The rules of the binary log apply, but nothing is written to it.
      log=(--log-bin=binlog --server-id=1 --binlog-do-db="$OWN")
    fi
  done <settings
  if [ "$FORMAT" != mariadb ]; then settings+=(--secure-file-priv=NULL --performance-schema=OFF --loose-mysqlx=OFF); fi

  initialize "${settings[@]}" >server.log 2>&1 || fail_to_start
  "${FORMAT}d" "${settings[@]}" "${log[@]}" --socket="$PWD/socket" --pid-file="$PWD/pid" \
    --innodb-buffer-pool-size="$(buffer_pool_size)M" --loose-innodb-buffer-pool-instances=1 \
    --skip-networking --event-scheduler=OFF >server.log 2>&1 &
  pid=$!
  trap 'kill -9 $pid' EXIT
  # The shell would report the kill.
  disown
  wait_for_server
}

wait_for_server() {
  use_login root
  until any_client <<<'DO 0' 2>error; do
    if ! kill -0 "$pid" 2>error; then
      trap - EXIT
      fail_to_start
    fi
    sleep 0.2
  done
}

print_definers() {
  local definer
  indexed definer | while read -r definer; do
    if [[ $definer == *@* ]]; then echo "CREATE USER $definer;"; else echo "CREATE ROLE $definer;"; fi
    echo "GRANT ALL ON *.* TO $definer;"
  done
}

# An event needs the name of its time zone to exist. It never runs here, so the zone needs no rules.
print_time_zones() {
  local zone
  indexed zone | while read -r zone; do
    echo "INSERT INTO mysql.time_zone () VALUES ();
      INSERT INTO mysql.time_zone_name VALUES ($zone, last_insert_id());
      INSERT INTO mysql.time_zone_transition_type (time_zone_id, transition_type_id) VALUES (last_insert_id(), 0);"
  done
}

# The user OWN gets the privileges of the backup's account, which may be unable to log in from this host.
# This version of the server may reject a privilege, so each has its own statement.
print_test_user() {
  echo "CREATE USER $OWN@localhost;"
  indexed grant | awk -F '\t' -v user="$OWN@localhost" '{
    count = split($1, privileges, ",")
    for (i = 1; i <= count; i++) print "GRANT", privileges[i], "ON", $2, "TO", user ";"
  }'
}

# Creates what the real server has outside the dump. Some of it exists already, so errors are ignored.
imitate_source() {
  {
    print_definers
    print_time_zones
    print_test_user
  } | any_client --force 2>error || true
}

log_in() {
  imitated=''
  # `may` reads the recorded grants, until read_account replaces them with those of the login.
  indexed grant >grants
  # A user that only reads is not the one that restores.
  if is_indexed engine "$FORMAT" && may CREATE "${databases[0]:-}"; then
    imitated=$(indexed account)
    use_login "$OWN"
    DB_USER=$imitated
  else
    echo 'note: The test ran as root. A restore needs a user that may create everything in the Backup.' >&2
  fi
  choose_server 2>error || fail "$(cause)"
  read_account
}

run_check() {
  local options=()
  if [ ${#databases[@]} = 1 ]; then options=(--database="${databases[0]}"); fi
  print_check | client "${options[@]}" >answers 2>error || fail "The check failed: $(cause)"
  judge_check answers "${databases[0]}.TABLE"
}
