# shellcheck shell=dash
# The two ways to replace the database with ./copy: through SQLite, or as a new file. `size` is always that of ./copy.
#
# Reads: `file`, `directory`, ./copy, ../roles, DATA_DIRECTORY, stated_capacity, and PLAN_PATH for messages
# Leaves: the database, any old files as FILE.damaged-TIME, and these variables:
#   mode, owner, group, directory_mode  from read_permissions
#   moved                               from set_aside, once it has moved a file
#   old_version                         from overwrite

NEW=.minutehand-new

on_target() { sqlite3 -bail -cmd '.timeout 15000' "$file" "$@" </dev/null >answer 2>reply; }

fail_to_write() {
  if grep -qE 'locked|busy' reply; then fail "The application keeps $PLAN_PATH locked. Stop it, and restore again."; fi
  fail "Cannot write $PLAN_PATH: $(cause)." \
    "Check the claim's free space, and the owner of the file and of its -wal and -shm."
}

need_room() {
  # The margin is for the header of each page in a log.
  local needed=$(($1 * 21 / 20 + 262144)) used free
  if [ -n "${stated_capacity:-}" ]; then
    # du fails on a directory that it cannot read, such as lost+found, but still prints the rest.
    used=$(du -sk "$DATA_DIRECTORY" 2>/dev/null | cut -f 1) || true
    free=$((stated_capacity - ${used:?} * 1024))
  else
    free=$(stat -fc '%a %S' "$DATA_DIRECTORY") || exit
    # The number of free blocks, and their size.
    free=$((${free% *} * ${free#* }))
  fi
  [ $needed -le $free ] ||
    fail "The restore needs $((needed / 1048576 + 1)) MiB of free space on the claim:" \
      "$(((needed - free) / 1048576 + 1)) MiB are missing. Enlarge the claim or delete files." \
      'If it is larger, state its size with --parameter capacity=SIZE.'
}

# Returns 1 if the file is missing or damaged. Any other problem, such as a lock, ends the script.
can_open() {
  local size="$1" keep_log=off
  [ -e "$file" ] || return 1
  # SQLite deletes the log of an empty file, and on closing would merge a log into a damaged file.
  if [ ! -s "$file" ] && [ -s "$file-wal" ]; then return 1; fi
  if [ -e "$file-wal" ]; then keep_log=on; fi
  local trial='BEGIN IMMEDIATE; SELECT count(*) FROM sqlite_master; ROLLBACK'
  if on_target ".dbconfig no_ckpt_on_close $keep_log" "$trial"; then return 0; fi
  if reports_damage; then return 1; fi
  # A full claim has no room for the -shm.
  need_room "$size"
  fail_to_write
}

resume_wal() { on_target 'PRAGMA journal_mode = wal'; }

# Checks the room for the log and for the file's growth, and allows a change of the page size.
prepare_overwrite() {
  local size="$1" old growth
  old=$(stat -Lc %s "$file")
  growth=$((size > old ? size - old : 0))
  if [ "$old" = 0 ]; then
    need_room "$size"
  # These two bytes are the page size.
  elif [ "$(header "$file" 16 2)" != "$(header copy 16 2)" ]; then
    need_room $((old + growth))
    # The page size cannot change in WAL mode.
    if uses_wal; then
      at_end resume_wal
      on_target 'PRAGMA journal_mode = delete' || fail_to_write
    fi
  elif uses_wal; then
    need_room $((size + growth))
  else
    need_room "$size"
  fi
}

# Opening the file undoes an unfinished transaction. A finished one has raised the version of the schema.
roll_back() {
  on_target 'PRAGMA schema_version' || return
  if [ "$(cat answer)" = "$old_version" ]; then stage unchanged; else stage restored; fi
}

# Returns 1 if SQLite finds damage on the way, after it has rolled back. Any other problem ends the script.
overwrite() {
  on_target 'PRAGMA schema_version' || fail_to_write
  old_version=$(cat answer)
  on_failure roll_back
  stage partly-changed 'SQLite undoes an unfinished restore when it next opens the file,' \
    'so keep its -journal or -wal. Run it again.'
  if ! on_target '.restore copy'; then
    stage unchanged
    on_failure :
    reports_damage || fail_to_write
    return 1
  fi
  stage restored
  # While the application has the file open, the log would stay as large as the database.
  on_target '.timeout 2000' 'PRAGMA wal_checkpoint(TRUNCATE)' || true
}

# The permissions of a present file win over those that the backup has recorded.
read_permissions() {
  mode=644
  owner=''
  group=''
  directory_mode=755
  if [ -f ../roles ]; then read -r mode owner group directory_mode <../roles; fi
  if [ -e "$file" ]; then
    stat -c '%a %u %g' "$file" >current
    read -r mode owner group <current
  fi
}

remove_new_file() { rm -f "$file$NEW"; }

write_new_file() {
  local size="$1" new="$file$NEW"
  need_room "$size"
  at_end remove_new_file
  # shellcheck disable=SC2174
  mkdir -p -m "$directory_mode" "$directory" 2>reply || fail_to_write
  (umask 077 && cat copy >"$new") 2>reply || fail_to_write
  sync "$new" 2>reply || fail_to_write
  # Some file systems have fixed owners and modes.
  chgrp "$group" "$new" 2>/dev/null || true
  chmod "$mode" "$new" 2>/dev/null || true
}

fail_to_move() {
  if [ -n "$moved" ]; then stage partly-changed "$moved"; else stage unchanged; fi
  fail "$1: $(cause)."
}

# The logs move too, because SQLite would apply an old log to the new file.
set_aside() {
  local aside suffix
  aside=.damaged-$(date -u +%Y%m%dT%H%M%SZ)
  while [ -e "$file$aside" ]; do aside=$aside-2; done
  moved=''
  stage partly-changed "Any previous files are at $PLAN_PATH or $PLAN_PATH$aside. Run the restore again."
  for suffix in '' -wal -shm -journal; do
    [ -e "$file$suffix" ] || continue
    mv "$file$suffix" "$file$aside$suffix" 2>reply || fail_to_move "Cannot move $PLAN_PATH$suffix aside"
    moved="The unreadable files were moved to $PLAN_PATH$aside*."
  done
}

replace_file() {
  set_aside
  mv "$file$NEW" "$file" 2>reply || fail_to_move "Cannot create $PLAN_PATH"
  sync "$directory" || true
  stage restored
  if [ -n "$moved" ]; then
    echo "warning: $moved Restart the application, which may still have them open, and delete them later." >&2
  else
    echo "warning: $PLAN_PATH did not exist and was created." \
      'Check that the application uses this path, and restart it.' >&2
  fi
  if [ -n "$owner" ] && [ "$owner" != "$(stat -c %u "$file")" ]; then
    echo "warning: $PLAN_PATH belonged to user $owner, and now belongs to user $(id -u)." \
      'Check that the application can write it.' >&2
  fi
}
