# shellcheck shell=bash
# Refuses a restore that would break replication, and warns about what a restore does not bring back.
#
# Reads what read_dump and connect leave. Leaves warnings, $tmp/readers and $tmp/mappings. It changes nothing on the
# server.

check_restore() {
  check_index_memory
  if $target_exists; then check_replication; fi
  if $target_exists; then list_readers; fi >"$tmp/readers"
  if [ -n "$(only_types SUBSCRIPTION <"$tmp/all")" ]; then
    warn 'The subscriptions of the backup were not restored. Create them again.'
  fi
  check_timescale
  check_exclusions
  warn_about_standby_backup
  if grep -q '"hiddenMappings": "F' "$tmp/record"; then read_record "$home_db" hiddenMappings; fi >"$tmp/mappings"
  forget_errors
}

check_replication() {
  local subscriptions slots
  subscriptions=$(sql "$home_db" <<<"
    SELECT string_agg(subname, ', ') FROM pg_subscription JOIN pg_database d ON d.oid = subdbid
    WHERE datname = current_database()")
  if [ -n "$subscriptions" ]; then fail "A restore would break the subscriptions $subscriptions. Drop them first."; fi
  slots=$(sql "$home_db" <<<"
    SELECT string_agg(slot_name, ', ') FROM pg_replication_slots WHERE database = current_database()")
  if [ -z "$slots" ]; then return 0; fi
  if [ "$mode" != merge ]; then
    fail "A restore would break the replication slots $slots. Stop their consumers and drop them first."
  fi
  warn "Resynchronize the consumers of the replication slots $slots."
}

warn_about_standby_backup() {
  local tables is_current time
  tables=$(unlogged_without_rows /dev/null)
  # If the Backup lists emptied tables, check_exclusions has named these among them.
  if [[ -n $tables && ! -s $tmp/emptied ]]; then
    warn "These unlogged tables are now empty, because the backup was taken from a standby: $tables."
  fi
  is_current=$(read_record "$home_db" standby,current)
  if [ "$is_current" = false ]; then
    time=$(read_record "$home_db" standby,dataTime)
    warn "The backup was taken from a standby that was behind. Its data is from $time."
  fi
}

# A restore in place keeps the mappings of another role's server.
warn_about_hidden_mappings() {
  if [ ! -s "$tmp/mappings" ]; then return 0; fi
  if [[ $method = in-place && -z $(only_types 'USER MAPPING' <"$tmp/own") ]]; then return 0; fi
  warn 'The backup could not read the options of some user mappings, which now have no user or password.' \
    "Set them with ALTER USER MAPPING: $(<"$tmp/mappings")."
}

# Lists the roles that can log in and read a table. The owner of an empty database counts as one.
list_readers() {
  sql "$PGDATABASE" <<'SQL'
SELECT rolname FROM pg_roles r
WHERE rolcanlogin AND NOT rolsuper AND has_database_privilege(r.oid, current_database(), 'CONNECT') AND (
  EXISTS (SELECT FROM pg_class c
    WHERE c.oid >= 16384 AND relkind IN ('r', 'p') AND has_table_privilege(r.oid, c.oid, 'SELECT'))
  OR (r.oid = (SELECT datdba FROM pg_database WHERE datname = current_database())
    AND NOT EXISTS (TABLE pg_stat_user_tables)))
SQL
}

# This runs after the commit, so its own failure must not fail the restore.
warn_about_lost_readers() {
  local lost
  list_readers >"$tmp/readers.now" || return 0
  lost=$(without_lines "$tmp/readers.now" <"$tmp/readers" | enumerate) || return 0
  if [ -n "$lost" ]; then
    warn "These roles can no longer read any table, because the backup grants them none: $lost." \
      'To give the tables to one of them, restore as that role into a new database that it owns,' \
      'with --parameter restoreMode=merge.'
  fi
}

# Only a restore of all databases creates these. The data is restored by now, so an error must not fail the restore.
warn_about_missing_logins() {
  local missing
  missing=$(sql "$home_db" -v tmp="$tmp" <<'SQL' | enumerate
\set record `cat :'tmp'/record`
SELECT jsonb_array_elements_text(:'record'::jsonb->'readers') EXCEPT SELECT rolname FROM pg_roles ORDER BY 1
SQL
  ) || return 0
  if [ -n "$missing" ]; then
    warn "The server lacks logins that had access through PUBLIC: $missing. Create those that you need."
  fi
}
