# shellcheck shell=bash
# Takes the databases out of a Backup's artifact one at a time, and restores or tests each.
#
# Reads ./dump, DATABASE (the only one that is wanted), INTO (its new name), PGDATABASE and CHECK.
# Leaves, from read_index: the arrays selected_names and selected_directories, and all names in $tmp/stored.
# Leaves, from read_checks: named_checks and common_check.

DAMAGED='The dump is damaged. Use another Backup.'

# An archive of pg_dump could have tar's mark by chance.
is_tar_file() {
  [ "$(head -c 262 dump | tail -c 5 | tr -d '\0')" = ustar ] && [ "$(head -c 5 dump | tr -d '\0')" != PGDMP ]
}

# Sets PGDATABASE for a Backup of one database: to INTO, or else to the Secret's, or else to the name in the archive.
choose_only_database() {
  local name
  if [[ -n ${DATABASE:-} || ($step = restore && -z ${INTO:-}${PGDATABASE:-}) ]]; then
    name=$(pg_restore -l dump | sed -n 's/^; *dbname: //p')
    if [ "${DATABASE:-$name}" != "$name" ]; then fail "The Backup has no database $DATABASE. It has only $name."; fi
    if [ -z "${PGDATABASE:-}" ]; then
      require_plain "$name"
      export PGDATABASE=$name
    fi
  fi
  if [ -n "${INTO:-}" ]; then
    refuse_connection_string 'PGDATABASE is a connection string, so the parameter into cannot replace it.'
    export PGDATABASE=$INTO
  fi
}

read_index() {
  local directory name
  selected_directories=()
  selected_names=()
  tar -tf dump | sed -nE 's|^([0-9]+-[A-Za-z0-9_-]*)/name$|\1|p' >"$tmp/index" || fail "$DAMAGED"
  while read -r directory; do
    name=$(tar -xOf dump "$directory/name")
    require_plain "$name"
    echo "$name" >>"$tmp/stored"
    if [ "${DATABASE:-$name}" = "$name" ]; then
      selected_directories+=("$directory")
      selected_names+=("$name")
    fi
  done <"$tmp/index"
  if [ ! -s "$tmp/stored" ]; then fail "$DAMAGED"; fi
  if [ ${#selected_names[@]} = 0 ]; then
    fail "The Backup has no database $DATABASE. It has $(enumerate <"$tmp/stored")."
  fi
}

# A database that fails does not stop the others.
restore_all() { # SCRIPT
  local script=$1 index name directory restored=() failed=() first_failure=''
  refuse_connection_string 'PGDATABASE is a connection string.' \
    'For a Backup of several databases, use PGHOST and PGUSER instead.'
  if [[ -n ${INTO:-} && ${#selected_names[@]} != 1 ]]; then
    fail 'The parameter into needs one database. Pass --parameter database=NAME too.'
  fi
  for index in "${!selected_names[@]}"; do
    name=${selected_names[index]}
    directory=${selected_directories[index]}
    # A killed pod cannot write its message, so this is written in advance.
    echo "The restore was interrupted at the database $name, which is either unchanged or completely restored." \
      'Run it again.' >"$log"
    tar -xf dump "$directory"
    set_outcome ''
    if run_child "$script" "$directory" "$name" PGDATABASE="${INTO:-$name}"; then
      restored+=("$name")
    else
      failed+=("$name")
      first_failure=${first_failure:-"Database $name: $(<"$tmp/message")"}
    fi
    rm -r "$directory"
  done
  if [ ${#failed[@]} = 0 ]; then
    pass_on_success
  elif [ ${#selected_names[@]} = 1 ]; then
    pass_on_failure "$first_failure"
  else
    pass_on_failure "$first_failure Failed: $(printf '%s\n' "${failed[@]}" | enumerate)." \
      "Restored: $(printf '%s\n' "${restored[@]:-none}" | enumerate)."
  fi
}

# CHECK is one query for every database, or has queries of the form "DATABASE: QUERY", which can span lines.
read_checks() {
  local line name=''
  declare -gA named_checks=()
  common_check=''
  while IFS= read -r line; do
    if [[ $line =~ ^([^\ :]+):\ (.+) ]]; then
      name=${BASH_REMATCH[1]}
      named_checks[$name]=${BASH_REMATCH[2]}
      if ! grep -qxF -- "$name" "$tmp/stored"; then
        fail "The check names the database $name, but the Backup has $(enumerate <"$tmp/stored")."
      fi
    elif [ -n "$name" ]; then
      named_checks[$name]+=$'\n'$line
    else
      common_check=${CHECK:-}
      break
    fi
  done <<<"${CHECK:-}"
}

verify_all() { # SCRIPT
  local script=$1 index name directory seconds total=0
  read_checks
  for index in "${!selected_names[@]}"; do
    name=${selected_names[index]}
    directory=${selected_directories[index]}
    tar -xf dump "$directory"
    if ! run_child "$script" "$directory" "$name" CHECK="${named_checks[$name]:-$common_check}"; then
      pass_on_failure "Database $name: $(<"$tmp/message")"
    fi
    # The first line is {"restoreSeconds":N}.
    seconds=$(head -n1 "$tmp/message" | tr -dc 0-9)
    total=$((total + seconds))
    rm -r "$directory"
  done
  echo 'The restore test has passed.'
  echo "{\"restoreSeconds\":$total}" >"$log"
  if [ -f "$tmp/each.warning" ]; then head -n 7 "$tmp/each.warning" | cut -c-500 >>"$log"; fi
}
