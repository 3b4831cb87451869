#!/bin/sh
# Defines "restore", which replaces the data of the remote server with ./dump, in the safest way that the server allows.
# shellcheck shell=dash disable=SC2034
. "${0%/*}/redis-load.sh"
. "${0%/*}/capacity.sh"
UNCHANGED='The target was not changed.'
EITHER='The target has either all of its previous keys or all of the Backup. Restore again.'
MIB=1048576
trap 'fail "The restore was interrupted." 143' TERM

# A permitted command gets as far as rejecting its arguments.
allows() { remote "$@" 2>&1 | grep -qiE 'syntax error|invalid first'; } # COMMAND INVALID_ARGUMENT...
has_transactions() { printf 'MULTI\nEXEC\n' | send >/dev/null; }
transaction() { { echo MULTI && cat "$@" && echo EXEC; } | send; } # FILE...
key_count() { cat "$@" | awk -F '[=,]' '/^db[0-9]+:/ { sum += $2 } END { printf "%.0f\n", sum }'; } # INFO_FILE...

# Whether the server can hold this much data without an eviction or a kill. Sets "short" to the bytes that it lacks.
fits_memory() { # BYTES
  local limit needed=$(($1 * 11 / 10 + $(number used_memory_startup) + MIB))
  short=0
  for limit in "$(number maxmemory)" "$(number total_system_memory)" "$memory_limit"; do
    [ "$limit" = 0 ] || [ $((needed - limit)) -le $short ] || short=$((needed - limit))
  done
  [ $short = 0 ]
}

# Sets "lacking" to the bytes that the volume lacks. A snapshot or rewrite is written beside the file that it replaces,
# and can start at any time.
fits_volume() { # swap|in-place
  local new peak needed=0
  [ -n "$capacity" ] || return 0
  new=$(wc -c <dump)
  if [ "$1" = swap ]; then peak=$((old + new)); else peak=$new; fi
  [ "$snapshots" = off ] || needed=$(((old > peak ? old : peak) + peak))
  [ "$(field aof_enabled)" != 1 ] || needed=$((needed + $(number aof_current_size) + new + 100 * $(key_count loaded info) + peak))
  lacking=$((needed * 11 / 10 - capacity))
  [ $lacking -le 0 ]
}
check_volume() {
  capacity=${stated_capacity:-$declared_capacity}
  [ -n "$capacity" ] || echo "$UNKNOWN_CAPACITY" >&2
  # The server does not tell the size of its snapshot, which is smaller than the data in memory.
  old=$(data_memory info)
  if ! fits_volume swap && snapshot snapshot; then old=$(wc -c <snapshot) && rm snapshot; fi
  fits_volume in-place ||
    fail "The server's volume of $((capacity / MIB)) MiB cannot hold its files during the restore: $((lacking / MIB + 1)) MiB are missing. Enlarge the volume. If it is larger, state its size with --parameter capacity=SIZE."
}

# Prints the commands that empty these databases.
erasure() { # SYNC|ASYNC DATABASES
  local database
  for database in $2; do
    echo "SELECT $database"
    # Flushing also drops search indexes, which a restore cannot create again.
    if ! $indexed && allows flushdb invalid; then echo "FLUSHDB $1" && continue; fi
    remote -n "$database" --no-raw --scan >names || return
    awk -v last="\"$SCRATCH\"" 'length($0) < 60000 && $0 != last { print "DEL " $0 } END { print "DEL " last }' names || return
    # The server accepts only 64 KiB in a quoted command, so these keys go at once.
    awk 'length($0) >= 60000 { print "DEL " $0 }' names >long-deletions || return
    [ ! -s long-deletions ] || write -n "$database" <long-deletions || return
  done
} 2>errors
erase() { # DATABASES
  erasure ASYNC "$1" >deletions && send <deletions || return
  # Memory that is still being freed counts towards maxmemory.
  while remote info memory | grep -q '^lazyfree_pending_objects:[1-9]'; do sleep 0.1; done
}
discard_scratch() {
  remote echo 1 >/dev/null 2>errors || return
  # Another server could name a database that holds the application's keys on this one.
  is_alone || { echo 'another server has answered' >errors && return 1; }
  erase "$(scratch_databases remote)"
}

# Pairs each database of the Backup or the target with an unused one, in ./pairs.
find_spares() {
  local used database
  used=$({ echo 0 && databases temporary && sed -n 's/^db\([0-9]*\):.*/\1/p' info; } | sort -un)
  # shellcheck disable=SC2046
  set -- $({ seq 15 -1 1 && seq 16 1023; } | grep -vxF "$used")
  spares=
  for database in $used; do
    while [ "${1:-16}" -lt 16 ] && ! remote select "$1" >/dev/null 2>&1; do shift; done
    [ "$database" -lt 1024 ] && remote select "${1:-none}" >/dev/null 2>&1 || return
    echo "$database $1"
    spares="${spares:+$spares }$1"
    shift
  done >pairs
}
# The module has one index of labels for all databases, so removing either copy would empty it.
may_have_series() { # SERVER INFO_FILE
  [ -n "$(modules_only_in "$2" /dev/null)" ] || return
  ! each_key "$1" 'if call("TYPE", key).ok == "TSDB-TYPE" then emit(1) break end' >series 2>/dev/null || [ -s series ]
}
# Sets "hindrance" when it fails.
can_swap() {
  if $indexed; then hindrance='has search indexes'
  elif $flushes_all; then hindrance='rejects CONFIG GET'
  elif ! { allows swapdb x x && has_transactions && remote exists $SCRATCH >/dev/null 2>&1; }; then hindrance='rejects SWAPDB, MULTI or EXISTS'
  elif ! find_spares; then hindrance='has too few unused databases'
  elif may_have_series temporary loaded || may_have_series remote info; then hindrance='cannot swap time series'
  elif ! fits_volume swap; then hindrance="lacks $((lacking / MIB + 1)) MiB of disk space for both copies"
  elif ! fits_memory $(($(data_memory info) + $(data_memory loaded))); then hindrance="lacks $((short / MIB + 1)) MiB of memory for both copies"
  else return 0; fi
  return 1
}

# Loads and compares the keys in unused databases, and then swaps those in.
restore_by_swap() {
  local database spare leftover="The databases $spares may hold a working copy, which the next restore removes."
  : >marks
  while read -r database spare; do
    temporary swapdb "$database" "$spare" >/dev/null
    echo "SELECT $spare" | cat - mark-scratch >>marks
    printf 'SELECT %s\nDEL %s\nSWAPDB %s %s\n' "$spare" $SCRATCH "$database" "$spare"
  done <pairs >swaps
  prepare
  stage "The target's keys were not changed. $leftover"
  undo=abandon_swap
  { send <marks && send <commands; } || fail "Copying the keys failed: $(cause). Fix that and restore again."
  has_keys expected "$spares" || fail "$difference"
  undo=:
  stage "$EITHER $leftover"
  if ! transaction swaps marks functions; then
    ! grep -q ^EXECABORT errors || undo=abandon_swap
    fail "Swapping the keys in failed: $(cause)."
  elif ! has_functions; then
    ! transaction swaps marks || undo=abandon_swap
    fail "$difference"
  fi
  discard_scratch || remark="warning: The previous keys remain in the databases $spares: $(cause). Empty them."
}
abandon_swap() { discard_scratch && stage "$UNCHANGED"; }

# Whether the server can queue these commands. A larger transaction would block it for too long. Sets "unqueued".
can_queue() { # COMMAND_FILE...
  local size before after
  size=$(($(cat "$@" | wc -c) * 2 + 400 * $(key_count info loaded))) before=$(data_memory info) after=$(data_memory loaded)
  if [ $size -ge $((1024 * MIB)) ]; then unqueued='the Backup is too large for one transaction'
  elif ! has_transactions; then unqueued='it rejects a transaction'
  elif ! fits_memory $(((before > after ? before : after) + size)); then unqueued="it lacks $((short / MIB + 1)) MiB of memory for one transaction"
  else return 0; fi
  return 1
}
# Replaces all keys, in one transaction if possible.
overwrite() { # COMMAND_FILE...
  local all
  all=$(databases remote 2>errors) || return
  if $flushes_all; then echo 'FLUSHALL SYNC'; fi >flush
  if can_queue "$@"; then
    stage "$EITHER"
    erasure SYNC "$all" >deletions && transaction deletions flush "$@"
  else
    [ -z "$all" ] || remark="note: The restore was not atomic, because the server $hindrance."
    echo "The server $hindrance. Until the restore ends, only this pod has the previous keys." >&2
    stage "The target was changed: its previous keys were erased first, because it $hindrance. Restore again to finish, or restore the latest Backup of those keys."
    erase "$all" && cat flush "$@" | send
  fi
}
restore_in_place() {
  prepare
  [ "${ERASE_FIRST:-}" = true ] || [ "$(key_count info)" = 0 ] || can_queue commands functions ||
    fail "The server $hindrance, and $unqueued. Its keys would have to be erased first, and a killed restore would lose them. Fix either cause, or take a backup and restore with --parameter eraseFirst=true."
  { open_target && {
    each_key "$reader" "$as_command" && each_key "$reader" "$as_rules" && each_key "$reader" "$as_digest" >previous.digests &&
      { [ ! -s functions ] || copy_functions "$reader" flush; } >previous.functions
  } >previous 2>errors; } ||
    fail "The server $hindrance, and its keys cannot be saved in the pod: $(cause). Fix that, or empty the server."
  stop temporary
  undo=put_back
  # FLUSHALL writes a snapshot only if the server has rules for them. Its time has a resolution of one second.
  ! $flushes_all || sleep 1
  overwrite commands functions || fail "Copying the keys failed: $(cause). Fix that and restore again."
  { has_keys expected && has_functions; } || fail "$difference"
  undo=:
  if $flushes_all && remote info persistence >after && [ "$(field rdb_last_save_time after)" != "$(field rdb_last_save_time)" ]; then snapshots=on; fi
}
put_back() {
  if grep -q ^EXECABORT errors || { has_keys previous.digests && send <previous.functions; }; then
    stage "$UNCHANGED"
  elif overwrite previous previous.functions; then
    if has_keys previous.digests; then stage "Its previous keys were put back. $UNCHANGED"; else stage 'Its previous keys were put back, but some may have changed since.'; fi
    if [ "$snapshots" = on ] || $flushes_all; then remote bgsave schedule; fi
  else
    outcome=" Putting the previous keys back failed.$outcome"
  fi
}

# Sets "snapshots" to on, off or unknown, and "remark" to a line for the result.
restore() {
  local rules
  remark='' indexed=false flushes_all=false
  read_capacity
  memory_limit=${SERVER_MEMORY:-0}
  # The application's sizes say nothing about another server that the restore Secret names.
  [ "$REDIS_HOST" = "${OWN_REDIS_HOST:-${DB_HOST:-}}" ] || memory_limit=0 declared_capacity=''
  check_target
  [ "$memory_limit" = 0 ] || [ "$(number used_memory loaded)" -lt "$memory_limit" ] ||
    fail "The data needs more than $(($(number used_memory loaded) / MIB)) MiB, but the server's container is limited to $((memory_limit / MIB)) MiB. Raise its memory limit."
  if [ -n "$state" ] || remote info modules | grep -q '^search_number_of_indexes:[1-9]'; then indexed=true; fi
  { discard_scratch && remote INFO >info 2>errors; } || fail "The working copy of an earlier restore cannot be removed: $(cause). Fix that and restore again."
  if rules=$(setting save); then
    if [ -n "$rules" ]; then snapshots=on; else snapshots=off; fi
  elif [ "$(number rdb_saves)" -gt 0 ]; then
    snapshots=on
  else
    snapshots=unknown
    if [ "$(field aof_enabled)" != 1 ] && ! $indexed && allows flushall invalid; then flushes_all=true; fi
  fi
  check_volume
  if can_swap; then restore_by_swap; else restore_in_place; fi
}
