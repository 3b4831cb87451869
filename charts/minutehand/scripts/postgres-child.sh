# shellcheck shell=bash
# Runs a step's script for one database in its own process, and passes its messages on.
#
# Reads step.
# Leaves $tmp/message, the termination message of the latest script, and the warnings and notes of all scripts in
# $tmp/each.warning and $tmp/each.note.

# The programs would read any other name as a connection string, which can name another server.
is_plain() { # NAME
  local name=$1
  [[ -n $name && $name != *=* && $name != *://* && $name != *$'\n'* ]]
}

require_plain() { # NAME
  local name=$1
  if ! is_plain "$name"; then
    fail "The database \"$name\" cannot be selected by name. Rename it, or give it its own Plan and Secret."
  fi
}

refuse_connection_string() { # MESSAGE...
  if ! is_plain "${PGDATABASE:-unset}"; then fail "$@"; fi
}

# Runs the script in a database's directory. Returns 1 if it fails.
run_child() { # SCRIPT DIRECTORY NAME VARIABLE=VALUE
  local script=$1 directory=$2 name=$3 setting=$4 status=0 line
  : >"$tmp/message"
  echo "Starting the $step step of the database $name."
  (cd "$directory" && env TERMINATION_LOG="$tmp/message" "$setting" bash "$script" 2>&3) || status=1
  while IFS= read -r line; do
    if [[ $line =~ ^(warning|note):\ (.*) ]]; then
      echo "${BASH_REMATCH[1]}: $name: ${BASH_REMATCH[2]}" >>"$tmp/each.${BASH_REMATCH[1]}"
    fi
  done <"$tmp/message"
  return $status
}

# Replaces this process with the script, which then writes the termination message itself.
hand_over() { # SCRIPT
  local script=$1
  rm -rf "$tmp"
  unset SERVER_FILE
  exec bash "$script" 2>&3
}

# Fails with a message that a script has already shortened.
pass_on_failure() { # MESSAGE...
  trap - EXIT
  echo "$*" | tee "$log" >&3
  exit 1
}

# The termination message has room for only some lines, so the notes of single databases come last.
pass_on_success() {
  touch "$tmp/each.warning" "$tmp/each.note"
  cat "$tmp/each.warning" "$tmp/each.note" >>"$tmp/warnings"
  succeed
}
