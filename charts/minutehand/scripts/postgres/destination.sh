# shellcheck shell=bash
# Names the databases that a restore writes to, and switches between them. The other files know only one database.
#
# Reads PGDATABASE, what read_index leaves, and the inputs of shared/restore-destination.sh.
# Leaves the array destinations, and current, the index of the database that the variables below describe.

DATABASE_VARIABLES=(dump_encoding dump_client restore_options mode target target_exists owns_target target_key admin_db
  home_db kept_tables method swap_obstacle scratch undo loaded_size needed_space watch_pause)
declare -A saved_variables=()
destinations=()
current=''
work=$PWD

name_destinations() {
  local named=${PGDATABASE:-} name text
  if [ -n "${INTO:-}" ]; then
    refuse_connection_string 'PGDATABASE is a connection string, so the parameter into cannot replace it.'
  fi
  if $is_packed; then
    refuse_connection_string 'PGDATABASE is a connection string.' \
      'For a Backup of several databases, use PGHOST and PGUSER instead.'
    if [[ $named =~ ^(postgres|template1)$ ]]; then named=''; fi
    choose_destination "$stored_names" "$named" "${USUAL_DB_NAME:-${OWN_PGDATABASE:-}}"
  else
    # The Secret has selected this Backup's database, so the name that it has today is never just for the login.
    PLAN_SELECTS='' choose_destination "$stored_names" "$named" ''
  fi
  for name in "${selected_names[@]}"; do
    name=${new_name:-$name}
    if [ "$name" != "$named" ]; then require_plain "$name"; fi
    destinations+=("$name")
  done
  text=$(describe_destinations)
  report_destination "$text"
}

describe_destinations() {
  local noun=database
  if [ ${#destinations[@]} != 1 ]; then noun=databases; fi
  if is_plain "${destinations[0]}"; then
    echo "$noun $(printf '%s\n' "${destinations[@]}" | enumerate)${PGHOST:+ on $PGHOST:${PGPORT:-5432}}"
  else
    # A connection string can contain a password.
    sql "${destinations[0]}" <<<"SELECT format('database %s on %s:%s', :'DBNAME', :'HOST', :'PORT')"
  fi
}

# The client knows the address even if it is in a connection string.
require_meant_server() {
  local address
  address=$(sql "$home_db" <<<"SELECT :'HOST', :'PORT'")
  require_target_server "${PGHOSTADDR:-${address%|*}}" "${address##*|}"
  require_other_identity sql "$home_db" <<<'SELECT system_identifier FROM pg_control_system()'
}

# Each database has its own directory, $tmp and variables. SIGTERM can end this function at any line.
enter_database() { # INDEX
  local index=$1 name
  if [ -n "$current" ]; then
    for name in "${DATABASE_VARIABLES[@]}"; do saved_variables[$current.$name]=${!name}; done
  fi
  current=''
  for name in "${DATABASE_VARIABLES[@]}"; do printf -v "$name" %s "${saved_variables[$index.$name]:-}"; done
  current=$index
  export PGDATABASE=${destinations[index]}
  mkdir -p "$RESTORE_STATE/$index" "$work/${selected_directories[index]}"
  cd "$work/${selected_directories[index]}" || exit
  use_directory "$RESTORE_STATE/$index"
}

each_database() { # FUNCTION [METHOD of the databases to run it for]
  local action=$1 only=${2:-} position
  for position in "${!destinations[@]}"; do
    enter_database "$position"
    if [ "${only:-$method}" = "$method" ]; then "$action"; fi
  done
}
