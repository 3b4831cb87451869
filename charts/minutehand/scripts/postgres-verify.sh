#!/usr/bin/env bash
# Restores ./dump into a throwaway server, and runs the query in CHECK.
# shellcheck source-path=SCRIPTDIR
. "${0%/*}/postgres-common.sh"
. "${0%/*}/postgres-archive.sh"
. "${0%/*}/postgres-roles.sh"
. "${0%/*}/postgres-kept.sh"
. "${0%/*}/postgres-load.sh"
. "${0%/*}/postgres-extensions.sh"

# Nothing outlives the pod, and its server has no other users.
progress() { :; }
check_space() { :; }
stop_watching() { :; }
leave_replicas() { :; }

unset "${!PG@}"
# Each database is tested on its own server.
SERVER_FILE=$tmp/server
# The path of a socket is limited to about 100 bytes.
PGHOST=$tmp
[ ${#tmp} -lt 80 ] || PGHOST=$(mktemp -d)
export PGHOST PGDATA=$tmp/data PGUSER=minutehand_verify
stop() {
  pg_ctl -s -m immediate stop
  [ "$PGHOST" = "$tmp" ] || rm -rf "$PGHOST"
}
trap 'on_exit stop' EXIT

options+=(--no-tablespaces)
read_dump
sed -Ei "1s/ TABLESPACE = $NAME//" "$tmp/properties"
server=$(dumped from) client=$(dumped by) image=$(postgres -V | sed -E 's/[^0-9]*([0-9]+).*/\1/')
[ "$server" = "$client" ] ||
  fail "The backup is from PostgreSQL $server but pg_dump was $client, so a test would not prove it. Set the BackupClass parameter image to postgres:$server, or use the chart's class postgres-$server, and take a new backup."
[ "$server" -le "$image" ] || fail "The backup is from PostgreSQL $server, and a test on $image would not prove it. $(use_image "$server")."

# initdb needs a name for its user. The pod's /etc/passwd has one for 999, and nss_wrapper can add one for any other.
as_named=()
if ! id -un >/dev/null 2>&1; then
  for wrapper in {/usr,}/lib{/*,}/libnss_wrapper.so ''; do [ ! -s "$wrapper" ] || break; done
  [ -n "$wrapper" ] || fail "User $UID is not in /etc/passwd, and the image has no nss_wrapper. Apply the current strategy, and run the pod as user 999."
  echo "postgres:x:$UID:$(id -g)::$tmp:/bin/false" >"$tmp/passwd"
  as_named=("LD_PRELOAD=$wrapper" "NSS_WRAPPER_PASSWD=$tmp/passwd" NSS_WRAPPER_GROUP=/etc/group)
fi
env "${as_named[@]}" initdb --no-sync --auth=trust --username="$PGUSER" --encoding=UTF8 --locale=C >/dev/null

# A Debian image has few compiled locales, but the sources of all. LOCPATH hides the compiled ones. Alpine needs none.
mapfile -t locales < <(definitions dump "$tmp/all" --create | grep -aE '^CREATE (DATABASE|COLLATION) ' | grep -oE '[a-z]{2,3}_[A-Z]{2}\.[-A-Za-z0-9]+' | sort -u)
for locale in "${locales[@]}"; do
  ! command -v localedef >/dev/null || [ -z "$(env LC_ALL="$locale" locale 2>&1 >/dev/null)" ] || export LOCPATH=$tmp
done
for locale in ${LOCPATH:+"${locales[@]}" en_US.utf8}; do
  charset=${locale#*.}
  localedef -i "${locale%.*}" -f "${charset/utf8/UTF-8}" "$tmp/$locale" 2>&3 || true
done

# The lock table is about as large as the real server's, so a restore that would overflow it there fails here.
locks=$(sed -nE 's/.*"locks": ([0-9]+).*/\1/p' "$tmp/record")
cat >>"$PGDATA/postgresql.conf" <<CONF
listen_addresses = ''
unix_socket_directories = '$PGHOST'
max_connections = 100
max_locks_per_transaction = $((${locks:-6400} < 1000 ? 10 : ${locks:-6400} / 100))
dynamic_shared_memory_type = mmap # /dev/shm has 64 MB in a pod.
huge_pages = off
fsync = off
full_page_writes = off
autovacuum = off
max_wal_size = 256MB
cron.database_name = restored
cron.launch_active_jobs = off
CONF
start() {
  echo "shared_preload_libraries = '${1#,}'" >"$PGDATA/postgresql.auto.conf"
  rm -f "$tmp/server.log"
  pg_ctl -s -w -l "$tmp/server.log" start 2>/dev/null 3>&-
}
# The server's libraries are optional, because a hosted service or an operator adds some that no dump needs.
libraries=$({
  echo "${PRELOAD_LIBRARIES:-$(sed -nE 's/.*"preload": "((\\.|[^"\\])*)".*/\1/p' "$tmp/record")}"
  sed -nE 's/.* EXTENSION - (pg_stat_statements|pgaudit|pg_cron) $/\1/p' "$tmp/all"
} | tr -cs 'A-Za-z0-9_$/.-' '\n' | awk 'NF && !seen[$0]++' | paste -sd,)
loaded='' skipped=''
if ! start "$libraries"; then
  [ -z "${PRELOAD_LIBRARIES:-}" ] ||
    fail "The test server did not start: $(grep -am1 -o 'FATAL.*' "$tmp/server.log"). Check the parameters preloadLibraries and image."
  for library in ${libraries//,/ }; do
    if start "$loaded,$library"; then
      loaded+=,$library
      pg_ctl -s -m fast stop
    else
      skipped+=", $library"
    fi
  done
  start "$loaded" || fail "The test server did not start: $(grep -am1 FATAL "$tmp/server.log")"
  skipped="The server preloads ${skipped#, }, which this image cannot load. Set the parameter image to the server's image."
  echo "$skipped"
fi
outcome=$skipped

skip_absent_extensions
# The warnings of the restores below are about this pod's server.
cp "$tmp/warnings" "$tmp/test-warnings"
home=postgres
user=$(recorded user) real_mode=$(recorded mode)
user=${user:-$PGUSER} real_mode=${real_mode:-$mode}
export PGDATABASE=restored

# The first restore rebuilds the live database. The second replaces it, with the role and mode of a real restore.
mode=exact SECONDS=0
# pg_cron can be created only in a database with its final name, which makes this a restore in place.
if grep -q ' EXTENSION - pg_cron $' "$tmp/all"; then
  sed 1q "$tmp/properties" | execute | sql postgres -v db="$PGDATABASE" -c "\\encoding $encoding"
fi
(restore)
PGUSER=$user mode=$real_mode
if [[ $mode != exact || $(sql "$PGDATABASE" <<<'SHOW is_superuser') != on ]]; then
  outcome="The dump loads, but role $user cannot restore it in mode $mode." SECONDS=0
  (
    # The real role may be unable to change these rows, which are equal here only because no application has run.
    connect
    find_foreign
    [ -z "$(foreign_table)" ] || fail "PGUSER does not own $(foreign_table). $USE_OWNER, and take a new backup."
    restore
  )
fi
seconds=$SECONDS outcome=$skipped

if [ -n "${CHECK:-}" ]; then
  forget_errors
  result=$(PGCLIENTENCODING=UTF8 psql -XAtqw -P null=NULL -c "$CHECK") || fail "The check failed: $(cause)"
  [ "$result" != f ] || fail 'The check returned false. Inspect the data of this Backup.'
  [ "$result" = t ] || fail 'The check did not return true. It must return one row with one boolean.'
fi
echo "{\"restoreSeconds\":$seconds}" | cat - "$tmp/test-warnings" >"$log"
