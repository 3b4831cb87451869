# shellcheck shell=dash
# Takes a consistent copy of a database that the application may be writing to.
#
# Reads: `file`, and PLAN_PATH for messages
# Leaves: ./copy

require_readable() {
  # A file in a directory that this user cannot enter gives another error.
  case $(LC_ALL=C stat "$file" 2>&1 >/dev/null) in *'No such file or directory') mark_no_database ;; esac
  [ -f "$file" ] ||
    fail "The Plan's parameters dataClaim and path name no file that user $(id -u) can see: $PLAN_PATH." \
      "The path starts at the root of the claim, not of the application's container."
  (true <"$file") 2>/dev/null || fail "$(denial read "$file")"
  if has_hidden_log; then
    fail "$PLAN_PATH $HIDDEN_LOG A Backup would lack the newest data. Mount the file's directory in the application."
  fi
}

# Copies the bytes of a database in WAL mode that no program has open. Fails if one has opened or changed it meanwhile.
copy_closed() {
  if ! uses_wal || [ -e "$file-wal" ]; then return 1; fi
  cat "$file" >copy || return 1
  [ ! -e "$file-wal" ] && cmp -s "$file" copy
}

# The obstacle is the reason why this user cannot write the file, if there is one.
copy_database() {
  local obstacle="$1"
  # To open a closed database, a mere reader would have to create a log, which the application then could not write.
  if [ -n "$obstacle" ] && copy_closed 2>/dev/null; then return 0; fi
  rm -f copy
  # The read transaction keeps writers from restarting the copy.
  sqlite3 -bail "$file" '.timeout 60000' BEGIN 'SELECT count(*) FROM sqlite_master' '.backup copy' >/dev/null 2>reply ||
    fail "Cannot copy $PLAN_PATH: $(cause)." \
      "${obstacle:-It must be an intact, unencrypted database that the application does not keep locked.}"
}
