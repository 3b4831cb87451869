# shellcheck shell=bash
# Writes the artifact: facts about the server, followed by the output of the dump program. A fact is an SQL comment,
# "-- minutehand KIND TEXT", so a stock client ignores it. index.awk reads the facts for a restore or a test.
#
# Reads: FORMAT, the connection and dump_flags
# Leaves: ./facts, and a record in CONTENTS
. "${0%/*}/../shared/drain.sh"
. "${0%/*}/../shared/tally.sh"
. "${0%/*}/../mysql/count.sh"
. "${0%/*}/../mysql/dropped.sh"
. "${0%/*}/../mysql/settings.sh"

DUMP_PROGRAM=mysqldump
if [ "$FORMAT" = mariadb ]; then DUMP_PROGRAM=mariadb-dump; fi

# Adds a fact of this kind for each line of standard input.
add_facts() {
  local kind=$1
  sed "s/^/-- minutehand $kind /" >>facts
}

describe_server() {
  add_facts account <<<"$account"
  add_facts grant <grants
  sql 'SHOW GLOBAL VARIABLES' | only_load_settings | add_facts setting
}

# MariaDB creates this table with its data directory, and a copy of the files keeps the time. MySQL has no such table,
# and a login without privileges on it gets no row.
record_identity() {
  local created
  created=$(sql "SELECT unix_timestamp(create_time) FROM information_schema.tables
    WHERE table_schema = 'mysql' AND table_name = 'global_priv'" 2>error) || return 0
  if [ -n "$created" ]; then record identity "$created"; fi
}

# Tells a restore that the dump of a database may lack its tables, triggers, routines or events.
describe_lack() {
  local db=$1 kind=$2
  add_facts lacks <<<"$db"$'\t'"$kind"
}

# An option that one database needs applies to all.
describe_skipped() {
  local db kind
  for db in "$@"; do
    for kind in routines events; do
      if [[ " ${dump_flags[*]} " == *" --skip-$kind "* ]]; then describe_lack "$db" "$kind"; fi
    done
  done
}

# Definers that are missing already must not block a restore. Only an administrator can tell, so an error is ignored.
describe_orphans() {
  local kind
  for kind in views triggers routines events; do
    echo "SELECT DISTINCT definer FROM information_schema.$kind
      WHERE hex(definer) NOT IN (SELECT hex(concat(user, '@', host)) FROM mysql.user);"
  done | sql 2>error | add_facts orphan || true
}

dump_missed() {
  local errors=$2
  [[ $errors == *'(1242)'* ]]
}

# An attempt that reaches another server has written the start of a dump, so each attempt starts the file again.
# The default level of gzip would be slower than the server, for about 5% fewer bytes.
dump_to_file() { { cat facts && "$DUMP_PROGRAM" "$@"; } | gzip -1 >dump.gz; }

# Prints the artifact for these databases.
print_dump() {
  local dropped altered options=("${server[@]}" "${COMMON_OPTIONS[@]}")
  # mariadb-dump cannot run a statement when it connects, so the query of each table checks the server.
  options+=(--where="$(server_check)")
  # --hex-blob is not among these. It would double a value, and take it over the server's max_allowed_packet.
  options+=(--single-transaction --routines --events --no-tablespaces)
  if [ "$FORMAT" != mariadb ]; then options+=(--set-gtid-purged=OFF --column-statistics=0); fi
  # Locks would keep a table from its sequence.
  options+=("${dump_flags[@]}" --skip-add-locks --add-drop-database)
  for _ in 1 2; do
    remember_columns "$@"
    until_reached dump_missed dump_to_file "${options[@]}" --databases -- "$@"
    dropped=$(find_dropped_column "$@")
    altered=$(find_altered_tables "$@")
    if [ -z "$dropped$altered" ]; then break; fi
  done
  if [ -n "$dropped" ]; then
    record uncertain "The data of $dropped may be missing, because it was dropped or changed during the dump." \
      'Take another backup.'
  elif [ -n "$altered" ]; then
    record unchecked "The table ${altered%%$'\n'*} was altered during the dump," \
      'so a new column may have only its default.'
  fi
  if is_countable dump.gz; then record_tallies count_rows dump.gz; fi
  drain dump.gz
}
