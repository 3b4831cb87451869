#!/bin/sh
# Shared by the SQLite steps, which command.sh runs.
# shellcheck shell=dash
DAMAGE='malformed|not a database|unsupported file format'

fail() {
  printf '%s\n' "$1" >&2
  exit "${failure:-1}"
}
cause() { sed -E '/^\*\*\*/d; s/^[A-Za-z ]*[Ee]rror[^:]*: (in prepare, |stepping, )?//; s/ \([0-9]+\)$//; q' reply | cut -c -150; }
header() { od -An -tu1 -j"$1" -N"$2" "$3" | xargs; } # OFFSET COUNT FILE
uses_wal() { [ "$(header 18 1 "$1")" = 2 ]; }

# Read-only, SQLite also skips CHECK constraints, which can call the application's functions.
query() { sqlite3 -bail -readonly 'file:copy?immutable=1' "$1" </dev/null; }
tables() { query "SELECT replace(name, '\"', '\"\"') FROM sqlite_master WHERE type = 'table' AND name NOT GLOB 'sqlite_*'"; }

# Fails if the query shows damage, and returns 1 if it cannot run here.
passes() { # SUBJECT SQL
  if query "$2" >reply 2>&1; then
    [ "$(cat reply)" != ok ] || return 0
  else
    grep -qE "$DAMAGE" reply || return 1
  fi
  fail "$1 is damaged, encrypted or too new for SQLite $(sqlite3 -version | cut -d ' ' -f 1): $(cause)."
}
# Checks ./copy. Lists in ./skipped the tables that need a collation, function or module of the application.
check() { # SUBJECT PRAGMA
  local whole=true table
  passes "$1" "PRAGMA $2(1)" || whole=false
  tables >names 2>reply || fail "$1 cannot be read: $(cause)."
  while IFS= read -r table; do
    # The pragma passes a virtual table whose module is missing.
    if passes "$1" "SELECT 'ok' FROM (SELECT count(*) FROM \"$table\" WHERE 0)" && { $whole || passes "$1" "PRAGMA $2(\"$table\")"; }; then continue; fi
    printf '%s (%s)\n' "$table" "$(cause)"
    passes "$1" "SELECT 'ok' FROM (SELECT count(*) FROM \"$table\" NOT INDEXED)" || true
  done <names >skipped
}
skipped() {
  echo "The integrity check skipped $(wc -l <skipped) of $(wc -l <names) tables, which need the application's own SQLite: $(head -n 5 skipped | sed '$!s/$/, /' | tr -d '\n'). Their data is included."
}

# Sets "file" and "directory". SQLite keeps its logs beside the target of a link.
find_file() {
  [ ! -d "${DATA_PATH:-.}" ] || fail 'The parameters dataClaim and path name no file. Set them to the claim, and the database file in it.'
  file=$DATA_PATH
  [ ! -L "$file" ] || file=$(readlink -f "$file") || fail "$PLAN_PATH is a broken link. Set the parameter path to the file itself."
  directory=${file%/*}
}
denied() { # VERB PATH
  echo "User $(id -u) cannot $1 $2 ($(stat -c 'owner %u, mode %a' "$2")). Set runAsUser to the owner, in the application's securityContext or the class's pods.securityContext."
}
# Prints why this user cannot restore the file. It tries, because BusyBox's "test -w" believes that root has capabilities.
obstacle() {
  local path="$directory"
  [ ! -e "$file" ] || (true >>"$file") 2>/dev/null || { denied write "$file" && return; }
  while [ ! -d "$path" ]; do path=${path%/*}; done
  if mktemp "$path/.minutehand-XXXXXX" >reply 2>&1; then rm "$(cat reply)"; else grep -q 'No space' reply || denied write "$path"; fi
}
