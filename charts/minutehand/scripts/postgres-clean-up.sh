# shellcheck shell=bash
# Ends a restore. After a failure, it says what has become of the target, and drops the scratch database and the new
# roles. It never changes the target.
#
# Reads outcome, scratch, needed_space, what connect leaves, and the files created, stopped, in-place and committing in
# $tmp. Leaves the termination message, and $tmp/lost if the server may have crashed.

RESTORED='The database was restored.'

# Sets what end_restore reads, because a restore can fail at any point.
prepare_clean_up() {
  set_scratch ''
  watcher=''
  needed_space=''
  announce_interruption
  set_outcome "$UNCHANGED"
}

# A killed pod cannot write its message, so this is written in advance. It does not list the new roles, which the
# restored database may use by then.
announce_interruption() { echo "The restore was interrupted. $UNKNOWN$(advise_clean_up '')" >"$log"; }

advise_clean_up() { # ROLES
  local roles=$1 commands=''
  if [ -n "$scratch" ]; then commands+=" DROP DATABASE IF EXISTS $scratch;"; fi
  if [ -n "$roles" ]; then commands+=" DROP ROLE IF EXISTS $roles;"; fi
  if [ -n "$commands" ]; then echo " To remove what may be left, run:$commands"; fi
}

# After SIGTERM, the outcome can still be "unchanged" although the COMMIT has arrived.
has_unused_roles() { [[ $outcome = "$UNCHANGED" && -s $tmp/created && ! -e $tmp/committing ]]; }

# The EXIT trap. It reports a failure before the clean-up, which can hang, and again with what is left after it.
end_restore() {
  local status=$?
  set +e
  if [ $status != 0 ]; then
    diagnose_failure
    report_failure
  fi
  forget_errors
  clean_up 2>&3
  if [ $status != 0 ]; then
    report_failure
    cat "$log" >&3
  fi
  rm -rf "$tmp"
}

diagnose_failure() {
  # pg_restore, which loads a scratch database, reports a session that the watcher has ended as a lost connection.
  if [ -s "$tmp/stopped" ] && { [ -n "$scratch" ] || grep -aq 'administrator command' "$tmp/errors"; }; then
    cp "$tmp/stopped" "$tmp/failure"
  elif grep -aqE 'PANIC|connection to (the )?server was lost|closed the connection unexpectedly' "$tmp/errors"; then
    touch "$tmp/lost"
  fi
  if [ ! -s "$tmp/failure" ]; then cause "$needed_space" >"$tmp/failure"; fi
  # The COMMIT may have arrived.
  if [[ $outcome = "$UNCHANGED" && -e $tmp/committing ]]; then set_outcome "$UNKNOWN"; fi
}

report_failure() {
  local state=$outcome roles=''
  if [[ $outcome = "$UNCHANGED" && -e $tmp/lost ]]; then
    state='The restore was not committed, but the server may be down.'
    if [ -e "$tmp/in-place" ]; then
      state+=" A crash leaves unused files in the database's directory, until a swap replaces it."
    fi
  fi
  if has_unused_roles; then roles=$(sed 's/, /\n/g' "$tmp/created" | enumerate); fi
  write_failure " $state$(advise_clean_up "$roles")"
}

clean_up() {
  stop_watching
  if [ -z "$scratch" ] && ! has_unused_roles; then return 0; fi
  # A server that has crashed gets a moment to recover.
  for _ in {1..10}; do
    if pg_isready -q -t 3 -d "$home_db"; then break; fi
    sleep 1
  done
  if [ -n "$scratch" ] && drop_database "$scratch"; then set_scratch ''; fi
  if has_unused_roles && sql "$home_db" <<<"DROP ROLE IF EXISTS $(<"$tmp/created")"; then rm "$tmp/created"; fi
}
