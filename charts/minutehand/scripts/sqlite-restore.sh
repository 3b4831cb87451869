#!/bin/sh
# Restores DUMP to DATA_PATH: in one transaction if SQLite can open that file, and otherwise as a new file.
# shellcheck shell=dash
. "${0%/*}/sqlite-common.sh"
failure=99

if_killed() { echo "The restore was interrupted. $1 Run it again." >"${TERMINATION_LOG:-/dev/termination-log}"; }
target() { sqlite3 -bail -cmd '.timeout 15000' "$file" "$@" </dev/null >/dev/null 2>reply; }
rejected() {
  ! grep -qE 'locked|busy' reply || fail "The application keeps $PLAN_PATH locked. Stop it, and restore again."
  fail "Cannot write $PLAN_PATH: $(cause). Check the claim's free space, and the owner of the file and of its -wal and -shm."
}

need_room() { # BYTES
  # The margin is for the header of each page in a log.
  local needed=$(($1 * 21 / 20 + 262144)) free
  if [ -n "${stated_capacity:-}" ]; then
    free=$((stated_capacity - $({ du -sk "$DATA_DIRECTORY" 2>/dev/null || true; } | cut -f 1) * 1024))
  else
    free=$(($(stat -fc '%a * %S' "$DATA_DIRECTORY")))
  fi
  [ $needed -le $free ] ||
    fail "The restore needs $((needed / 1048576 + 1)) MiB of free space on the claim: $(((needed - free) / 1048576 + 1)) MiB are missing. Enlarge the claim or delete files. If it is larger, state its size with --parameter capacity=SIZE."
}

overwrite() {
  local old growth
  old=$(wc -c <"$file")
  growth=$((size > old ? size - old : 0))
  if [ "$old" = 0 ]; then
    need_room "$size"
  elif [ "$(header 16 2 "$file")" != "$(header 16 2 copy)" ]; then
    need_room $((old + growth))
    # The page size cannot change in WAL mode.
    if uses_wal "$file"; then
      target 'PRAGMA journal_mode = delete' || rejected
      trap "target 'PRAGMA journal_mode = wal' || true" EXIT
    fi
  elif uses_wal "$file"; then
    need_room $((size + growth))
  else
    need_room "$size"
  fi
  if target '.restore copy'; then
    # While the application has the file open, the log would stay as large as the database.
    target '.timeout 2000' 'PRAGMA wal_checkpoint(TRUNCATE)' || true
  else
    grep -qE "$DAMAGE" reply || rejected
    create
  fi
}

create() {
  local mode=644 owner='' group='' directory_mode=755 aside suffix moved=''
  aside=.damaged-$(date -u +%Y%m%dT%H%M%SZ)
  while [ -e "$file$aside" ]; do aside=$aside-2; done
  [ ! -f ../roles ] || read -r mode owner group directory_mode <../roles
  [ ! -e "$file" ] || { stat -c '%a %u %g' "$file" >current && read -r mode owner group <current; }
  need_room "$size"
  trap 'rm -f "$new"' EXIT
  # shellcheck disable=SC2174
  {
    mkdir -p -m "$directory_mode" "$directory" && (umask 077 && cat copy >"$new") && sync "$new"
  } 2>reply || rejected
  # Some file systems have fixed owners and modes.
  chgrp "$group" "$new" 2>/dev/null || true
  chmod "$mode" "$new" 2>/dev/null || true

  if_killed "Any previous files are at $PLAN_PATH or $PLAN_PATH$aside."
  # SQLite would apply an old log to the new file.
  for suffix in '' -wal -shm -journal; do
    [ -e "$file$suffix" ] || continue
    mv "$file$suffix" "$file$aside$suffix" 2>reply || fail "Cannot move $PLAN_PATH$suffix aside: $(cause). $moved"
    failure=98 moved="The unreadable files were moved to $PLAN_PATH$aside*."
  done
  mv "$new" "$file" 2>reply || fail "Cannot create $PLAN_PATH: $(cause). $moved"
  sync "$directory" || true
  [ -n "$moved" ] || echo "warning: $PLAN_PATH did not exist and was created. Check that the application uses this path, and restart it." >&2
  [ -z "$moved" ] || echo "warning: $moved Restart the application, which may still have them open, and delete them later." >&2
  [ -z "$owner" ] || [ "$owner" = "$(stat -c %u "$file")" ] ||
    echo "warning: $PLAN_PATH belonged to user $owner, and now belongs to user $(id -u). Check that the application can write it." >&2
}

if_killed 'SQLite undoes an unfinished restore when it next opens the file, so keep its -journal or -wal.'
find_file
ln -sf "$DUMP" copy
size=$(wc -c <copy) new=$file.minutehand-new
[ "$size" -gt 0 ] || fail 'The Backup is empty. Use another one.'
check 'The Backup' quick_check
reason=$(obstacle)
[ -z "$reason" ] || fail "$reason"
rm -f "$new"

# SQLite deletes the log of an empty file, and on closing would merge a log into a damaged file.
if [ ! -e "$file" ] || { [ ! -s "$file" ] && [ -s "$file-wal" ]; }; then
  create
elif target ".dbconfig no_ckpt_on_close $([ -e "$file-wal" ] && echo on || echo off)" 'BEGIN IMMEDIATE; SELECT count(*) FROM sqlite_master; ROLLBACK'; then
  overwrite
elif grep -qE "$DAMAGE" reply; then
  create
else
  # A full claim has no room for the -shm.
  need_room "$size"
  rejected
fi
