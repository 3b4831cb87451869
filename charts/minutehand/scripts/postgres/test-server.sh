# shellcheck shell=bash
# Runs the throwaway server of a restore test. It listens only on a socket in the pod.
#
# Reads PRELOAD_LIBRARIES, and what read_dump leaves.
# Leaves the server with its data in $tmp/data, and PGHOST, PGUSER, PGDATA and SERVER_FILE for it. It can set LOCPATH,
# and an outcome that names the libraries that the server lacks.

use_test_server() {
  # No variable may lead to the real server.
  unset "${!PG@}"
  # Each database is tested on its own server.
  export SERVER_FILE=$tmp/server PGHOST=$tmp PGDATA=$tmp/data PGUSER=minutehand_verify PGAPPNAME=minutehand
  # The path of a socket is limited to about 100 bytes.
  if ((${#tmp} >= 80)); then PGHOST=$(mktemp -d); fi
}

stop_test_server() {
  pg_ctl -s -m immediate stop
  if [ "$PGHOST" != "$tmp" ]; then rm -rf "$PGHOST"; fi
}

find_nss_wrapper() {
  local file
  for file in {/usr,}/lib{/*,}/libnss_wrapper.so; do
    if [ -s "$file" ]; then
      echo "$file"
      return
    fi
  done
  fail "User $UID is not in /etc/passwd, and the image has no nss_wrapper." \
    'Apply the current strategy, and run the pod as user 999.'
}

# initdb needs a name for its user. The pod's /etc/passwd has one for 999, and nss_wrapper can add one for any other.
create_test_server() {
  local wrapper variables=()
  if ! id -un >/dev/null 2>&1; then
    wrapper=$(find_nss_wrapper)
    echo "postgres:x:$UID:$(id -g)::$tmp:/bin/false" >"$tmp/passwd"
    variables=("LD_PRELOAD=$wrapper" "NSS_WRAPPER_PASSWD=$tmp/passwd" NSS_WRAPPER_GROUP=/etc/group)
  fi
  env "${variables[@]}" initdb --no-sync --auth=trust --username="$PGUSER" --encoding=UTF8 --locale=C >/dev/null
}

# A Debian image has few compiled locales, but the sources of all. Alpine needs none, and has no localedef.
compile_locales() {
  local locales locale charset
  if ! command -v localedef >/dev/null; then return 0; fi
  # grep fails if the dump names no locale.
  locales=$(definitions dump --create <"$tmp/all" | grep -aE '^CREATE (DATABASE|COLLATION) ' |
    grep -oE '[a-z]{2,3}_[A-Z]{2}\.[-A-Za-z0-9]+' | sort -u) || true
  for locale in $locales; do
    # The program complains about a locale that is missing.
    if [ -n "$(env LC_ALL="$locale" locale 2>&1 >/dev/null)" ]; then export LOCPATH=$tmp; fi
  done
  if [ -z "${LOCPATH:-}" ]; then return 0; fi
  # LOCPATH hides the compiled locales, so all are compiled again. If one fails, the restore names it.
  for locale in $locales en_US.utf8; do
    charset=${locale#*.}
    localedef -i "${locale%.*}" -f "${charset/utf8/UTF-8}" "$tmp/$locale" 2>&3 || true
  done
}

# This server has 100 connections, 8 workers, and autovacuum's launcher and workers. Older records count only the
# connections of the real server.
locks_per_process() {
  local table locks processes
  table=$(sed -nE 's/.*"lockTable": ([0-9]+).*/\1/p' "$tmp/record")
  locks=$(sed -nE 's/.*"locks": ([0-9]+).*/\1/p' "$tmp/record")
  processes=$((109 + $(postgres -C autovacuum_worker_slots 2>/dev/null || echo 3)))
  echo $((table ? (table + processes - 1) / processes : ${locks:-6400} / 100))
}

# The lock table is about as large as the real server's, so a restore that would overflow it there fails here.
# Shared memory is in files, because /dev/shm has 64 MB in a pod.
# With the minimal level, new tables and indexes are not written to the log too.
configure_test_server() {
  local locks
  locks=$(locks_per_process)
  if ((locks < 10)); then locks=10; fi
  cat >>"$PGDATA/postgresql.conf" <<CONF
listen_addresses = ''
unix_socket_directories = '$PGHOST'
max_connections = 100
max_locks_per_transaction = $locks
dynamic_shared_memory_type = mmap
huge_pages = off
fsync = off
wal_level = minimal
max_wal_senders = 0
full_page_writes = off
autovacuum = off
max_wal_size = 256MB
cron.database_name = restored
cron.launch_active_jobs = off
timescaledb.max_background_workers = 0
timescaledb.telemetry_level = off
CONF
}

# Prints the libraries to preload, with commas: the real server's, and those that the dump's extensions need.
list_libraries() {
  local libraries=${PRELOAD_LIBRARIES:-}
  if [ -z "$libraries" ]; then libraries=$(sed -nE 's/.*"preload": "((\\.|[^"\\])*)".*/\1/p' "$tmp/record"); fi
  {
    echo "$libraries"
    sed -nE 's/.* EXTENSION - (pg_stat_statements|pgaudit|pg_cron|timescaledb) $/\1/p' "$tmp/all"
  } | tr -cs 'A-Za-z0-9_$/.-' '\n' | awk 'NF && !seen[$0]++' | paste -sd,
}

start_with_libraries() { # LIBRARIES
  local libraries=${1#,}
  echo "shared_preload_libraries = '$libraries'" >"$PGDATA/postgresql.auto.conf"
  rm -f "$tmp/server.log"
  pg_ctl -s -w -l "$tmp/server.log" start 2>/dev/null 3>&-
}

start_test_server() {
  local libraries library loaded='' skipped=''
  libraries=$(list_libraries)
  if start_with_libraries "$libraries"; then return 0; fi
  if [ -n "${PRELOAD_LIBRARIES:-}" ]; then
    fail "The test server did not start: $(grep -am1 -o 'FATAL.*' "$tmp/server.log")." \
      'Check the parameters preloadLibraries and image.'
  fi
  # The real server's libraries are optional, because a hosted service or an operator adds some that no dump needs.
  for library in ${libraries//,/ }; do
    if start_with_libraries "$loaded,$library"; then
      loaded+=,$library
      pg_ctl -s -m fast stop
    else
      skipped+=", $library"
    fi
  done
  start_with_libraries "$loaded" || fail "The test server did not start: $(grep -am1 FATAL "$tmp/server.log")"
  skipped="The server preloads ${skipped#, }, which this image cannot load."
  set_outcome "$skipped Set the parameter image to the server's image."
  echo "$outcome"
}
