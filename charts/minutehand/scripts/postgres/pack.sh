# shellcheck shell=bash
# Makes a Backup's artifact from the dumps of its databases. If one dump fails, there is no artifact.
# pg_dump writes files of its own, because only then does it record the offsets for a parallel restore.
#
# Reads DATABASES and PGDATABASE.
# Leaves ./dump, ./data-bytes (the size of the largest database), and for a single database ./roles.

# Dumps the Secret's database.
dump_one() { # SCRIPT
  local script=$1
  record_other_databases
  if ! bash "$script" 2>&3; then
    # The script has written the termination message.
    trap - EXIT
    exit 1
  fi
  expect_tables dump
  cat "$log" >>"$tmp/warnings"
  report_unmatched_tables
  succeed >/dev/null
}

dump_all() { # SCRIPT
  local script=$1 names name directory directories=() listed
  refuse_connection_string 'PGDATABASE is a connection string. To select databases, use PGHOST and PGUSER instead.'
  select_databases >"$tmp/names"
  mapfile -d '' names <"$tmp/names"
  if [ ${#names[@]} = 0 ]; then
    mark_if_server_is_empty
    fail "The server has no database to back up. Check the Secret, $ANNOTATION.databases and .excludeDatabases."
  fi
  for name in "${names[@]}"; do
    # The number keeps names apart that differ only in special characters.
    directory=$((${#directories[@]} + 1))-${name//[^A-Za-z0-9_-]/_}
    directories+=("$directory")
    # Only the last database records all roles, so that a restore creates an owner when it gets to its database.
    if [[ ${DATABASES:-*} = *'*'* && $name = "${names[-1]}" ]]; then export ALL_ROLES=true; fi
    dump_into "$script" "$directory" "$name"
  done
  expect_tables "${directories[@]/%//dump}"
  move_into_tar dump "${directories[@]}"
  # A restore test loads one database at a time.
  if [ -f "$tmp/sizes" ]; then sort -n "$tmp/sizes" | tail -n1 >data-bytes; fi
  listed=$(printf '%s\n' "${names[@]}" | enumerate)
  note "The Backup has the databases $listed. To restore one alone, pass --parameter database=NAME."
  report_unmatched_databases "${names[@]}"
  report_unmatched_tables
  pass_on_success
}

dump_into() { # SCRIPT DIRECTORY NAME
  local script=$1 directory=$2 name=$3
  require_plain "$name"
  mkdir "$directory"
  printf %s "$name" >"$directory/name"
  run_child "$script" "$directory" "$name" PGDATABASE="$name" || pass_on_failure "Database $name: $(<"$tmp/message")"
  if [ -f "$directory/data-bytes" ]; then
    cat "$directory/data-bytes" >>"$tmp/sizes"
    rm "$directory/data-bytes"
  fi
}

# A Backup without a table is more often of the wrong database or server than of a new application.
expect_tables() { # ARCHIVE...
  local archive tables advice="If that is intended, name the databases in $ANNOTATION.databases."
  if [[ ${DATABASES:-*} != *'*'* ]]; then return 0; fi
  for archive; do
    # grep fails if it counts no line. 1259 is the catalog pg_class.
    tables=$(pg_restore -l "$archive" | grep -acE '^[0-9]+; 1259 [0-9]+ TABLE ') || true
    if [ "$tables" != 0 ]; then return 0; fi
  done
  record uncertain "The Backup has no table. Check the server and the Secret. $advice"
}
