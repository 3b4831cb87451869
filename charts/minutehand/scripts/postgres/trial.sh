# shellcheck shell=bash
# Runs the restores and the check of a restore test, on the server of test-server.sh.
#
# Reads ./dump and ./roles. Leaves what read_dump leaves, and the database "restored", which PGDATABASE then names.

# The pod has one volume.
read_dump_without_tablespaces() {
  add_restore_option --no-tablespaces
  read_dump
  sed -Ei "1s/ TABLESPACE = $NAME//" "$tmp/properties"
}

require_matching_versions() {
  local server image
  server=$(dumped_version from dump)
  image=$(postgres -V | sed -E 's/[^0-9]*([0-9]+).*/\1/')
  if [ "$server" != "$dump_client" ]; then
    fail "The backup is from PostgreSQL $server but pg_dump was $dump_client, so a test would not prove it." \
      "$(version_advice "$server"), and take a new backup."
  fi
  if ! [ "$server" -le "$image" ]; then
    fail "The backup is from PostgreSQL $server, and a test on $image would not prove it. $(image_advice "$server")."
  fi
}

# Makes the calls of restore.sh, except those for free space, leftovers, undo copies and other clients.
# The subshell keeps the state of one restore from the next.
restore_once() ( # MODE
  local wanted=$1
  open_target "$wanted"
  check_restore
  create_roles
  find_foreign_entries
  choose_method
  if [ "$method" = swap ]; then
    name_scratch
    try_scratch
  fi
  if [ "$method" = swap ]; then
    # The pod requests twice the size of the data, which leaves room for several sorts.
    fill_scratch true
    analyze "$scratch"
    add_to_swap replaced
    swap_databases
  else
    plan_in_place
    load_in_place
    confirm_in_place
    analyze "$home_db"
  fi
)

rebuild_database() {
  export PGDATABASE=restored
  # pg_cron can be created only in a database with its final name, which makes this a restore in place.
  if grep -q ' EXTENSION - pg_cron $' "$tmp/all"; then
    sed 1q "$tmp/properties" | create_database postgres "$PGDATABASE"
  fi
  restore_once exact
}

# A role that cannot connect counts as none, so that its restore reports why.
is_superuser() { [ "$(sql "$PGDATABASE" <<<'SHOW is_superuser')" = on ]; }

restore_as_real_user() { # MODE
  local wanted=$1 earlier_outcome=$outcome table
  set_outcome "The dump loads, but role $PGUSER cannot restore it in mode $wanted."
  # The role cannot replace the rows of a foreign table, which are equal here only because no application has run.
  connect "$wanted"
  find_foreign_entries
  table=$(first_foreign_table)
  if [ -n "$table" ]; then fail "PGUSER does not own $table. $USE_OWNER, and take a new backup."; fi
  restore_once "$wanted"
  set_outcome "$earlier_outcome"
}
