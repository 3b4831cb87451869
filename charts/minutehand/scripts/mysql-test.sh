# shellcheck shell=bash disable=SC2154,SC2034,SC2016
# Restores the dump into a server in this pod, which has the recorded settings and privileges.
. "${0%/*}/mysql-load.sh"

log_in() {
  DB_USER=$1 server=(--no-defaults --socket="$PWD/socket" --user="$1")
  [ "$FORMAT" != mariadb ] || server+=(--skip-ssl-verify-server-cert)
}

start_server() {
  local name value log=(--skip-log-bin)
  local settings=(--no-defaults --datadir="$PWD/data" --tmpdir="$PWD" --innodb-flush-log-at-trx-commit=0 --skip-innodb-doublewrite)
  while read -r name value; do
    # The rules of the binary log apply, but nothing is written to it.
    [ "$name $value" != 'log_bin ON' ] || log=(--log-bin=binlog --server-id=1 --binlog-do-db="$OWN")
    [[ $name == log_bin || ! $name =~ ^($SETTINGS)$ ]] || settings+=("--loose-$name=$value")
  done < <(listed setting)
  if [ "$FORMAT" = mariadb ]; then
    mariadb-install-db "${settings[@]}" --innodb-force-primary-key=0 --auth-root-authentication-method=normal --skip-test-db --force
  else
    settings+=(--secure-file-priv=NULL --performance-schema=OFF --loose-mysqlx=OFF)
    mysqld "${settings[@]}" --initialize-insecure
  fi >server.log 2>&1 || fail "$(grep -i error server.log)"
  "${FORMAT}d" "${settings[@]}" "${log[@]}" --socket="$PWD/socket" --pid-file="$PWD/pid" --skip-networking --event-scheduler=OFF >server.log 2>&1 &
  pid=$!
  trap 'kill -9 $pid' EXIT
  disown
  until sql 'DO 0' 2>error; do
    kill -0 $pid 2>error || { trap - EXIT && fail "$(grep -i error server.log)"; }
    sleep 0.2
  done
}

# Prints SQL for what the real server has outside the dump. This version may reject a privilege, so each has a statement.
surroundings() {
  listed definer | sed -E '/@/s/.*/CREATE USER &;\nGRANT ALL ON *.* TO &;/; t; s/.*/CREATE ROLE &;\nGRANT ALL ON *.* TO &;/'
  listed zone | sed "s/.*/INSERT INTO mysql.time_zone () VALUES (); INSERT INTO mysql.time_zone_name VALUES (&, last_insert_id());\
    INSERT INTO mysql.time_zone_transition_type (time_zone_id, transition_type_id) VALUES (last_insert_id(), 0);/"
  echo "CREATE USER $OWN@localhost;"
  awk -F '\t' -v user="$OWN@localhost" '{ for (i = split($1, list, ","); i; i--) print "GRANT", list[i], "ON", $2, "TO", user ";" }' grants
}

exec </dev/null
scan_dump
listed grant >grants
log_in root
start_server
surroundings | client --force 2>error || true
# A user that only reads is not the one that restores.
if [ "$(listed engine)" = "$FORMAT" ] && may CREATE "${names[0]:-}"; then
  # The real account may be unable to log in from this host.
  STANDS_FOR=$(listed account)
  export STANDS_FOR
  log_in "$OWN"
  DB_USER=$STANDS_FOR
else
  echo 'note: The test ran as root. A restore needs a user that may create everything in the Backup.' >&2
fi
connect
TERMINATION_LOG=/dev/null restore true
TERMINATION_LOG=/dev/null restore_system
each clean_up
[ -n "${CHECK:-}" ] || exit 0
[ ${#names[@]} != 1 ] || server+=(--database="${names[0]}")
answer=$(client <<<"$CHECK" 2>error) || fail "The check failed: $(cause)"
[ "$answer" = 1 ] || fail "The check did not return 1. Write it as a condition, such as SELECT count(*) > 0 FROM ${names[0]}.TABLE"
