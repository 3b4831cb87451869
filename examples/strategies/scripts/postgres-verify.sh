#!/usr/bin/env bash
# Restores ./dump into a throwaway server, and runs the query in CHECK.
# shellcheck source-path=SCRIPTDIR
. "${0%/*}/postgres-common.sh"
. "${0%/*}/postgres-archive.sh"
. "${0%/*}/postgres-roles.sh"
. "${0%/*}/postgres-load.sh"

unset "${!PG@}"
# The path of a socket is limited to about 100 bytes.
PGHOST=$tmp
[ ${#tmp} -lt 80 ] || PGHOST=$(mktemp -d)
export PGHOST PGDATA=$tmp/data PGUSER=minutehand_verify
stop() {
  pg_ctl -s -m immediate stop
  rm -rf "$PGHOST"
}
trap 'on_exit stop' EXIT

options+=(--no-tablespaces)
read_dump
sed -Ei "1s/ TABLESPACE = $NAME//" "$tmp/properties"
server=$(dumped from) image=$(postgres -V | sed -E 's/[^0-9]*([0-9]+).*/\1/')
[ "$server" = "$image" ] ||
  fail "The backup is from PostgreSQL $server, and a test on $image would not prove it. Set the BackupClass parameter image to postgres:$server and take a new backup."

initdb --no-sync --auth=trust --username="$PGUSER" --encoding=UTF8 --locale=C >/dev/null
# The image has few compiled locales, but the sources of all. LOCPATH hides the compiled ones.
mapfile -t locales < <(definitions dump "$tmp/all" --create | grep -aE '^CREATE (DATABASE|COLLATION) ' | grep -oE '\b[a-z]{2,3}_[A-Z]{2}\.[-A-Za-z0-9]+' | sort -u)
for locale in "${locales[@]}"; do
  [ -z "$(env LC_ALL="$locale" locale 2>&1 >/dev/null)" ] || export LOCPATH=$tmp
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
shared_preload_libraries = '$(sed -nE 's/.* EXTENSION - (pg_stat_statements|pgaudit) $/\1/p' "$tmp/all" | paste -sd,)'
max_connections = 100
max_locks_per_transaction = $((${locks:-6400} < 1000 ? 10 : ${locks:-6400} / 100))
dynamic_shared_memory_type = mmap # /dev/shm has 64 MB in a pod.
huge_pages = off
fsync = off
full_page_writes = off
autovacuum = off
CONF
pg_ctl -s -w -l "$tmp/server.log" start 3>&- || fail "The test server did not start: $(grep -am1 FATAL "$tmp/server.log")"

recorded() { sql postgres -v tmp="$tmp" <<<"\set record \`cat :'tmp'/record\`
  SELECT :'record'::jsonb->>'$1'"; }
user=$(recorded user) real_mode=$(recorded mode)
user=${user:-$PGUSER} real_mode=${real_mode:-$mode}
export PGDATABASE=restored

# The first restore rebuilds the live database. The second replaces it, with the role and mode of a real restore.
mode=exact SECONDS=0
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
seconds=$SECONDS outcome=''

if [ -n "${CHECK:-}" ]; then
  forget_errors
  result=$(PGCLIENTENCODING=UTF8 psql -XAtqw -P null=NULL -c "$CHECK") || fail "The check failed: $(cause)"
  [ "$result" != f ] || fail 'The check returned false. Inspect the data of this Backup.'
  [ "$result" = t ] || fail 'The check did not return true. It must return one row with one boolean.'
fi
echo "{\"restoreSeconds\":$seconds}" >"$log"
