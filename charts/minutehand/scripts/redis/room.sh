# Works out whether the target has the memory and the disk space for a restore. It changes no data.
#
# Reads:
#   SERVER_MEMORY, the limit of the server's container, and the variables of shared/capacity.sh
#   REDIS_HOST, and OWN_REDIS_HOST or DB_HOST, which name the application's own server
#   ./dump, ./info and ./loaded, and snapshots from persistence.sh
# Leaves these variables, which only this file reads:
#   memory_limit, capacity  in bytes; 0 and empty if they are unknown (read_limits)
#   old_bytes               the size of a snapshot of the target's previous keys, or more (check_volume)
# shellcheck shell=dash
. "${0%/*}/../shared/capacity.sh"

read_limits() {
  read_capacity
  memory_limit=${SERVER_MEMORY:-0}
  capacity=${stated_capacity:-$declared_capacity}
  # The application's sizes say nothing about another server that the restore Secret names.
  if [ "$REDIS_HOST" != "${OWN_REDIS_HOST:-${DB_HOST:-}}" ]; then
    memory_limit=0
    capacity=$stated_capacity
  fi
}

key_count() { # INFO_FILE...
  awk -F '[=,]' '
    /^db[0-9]+:/ { keys += $2 }
    END { printf "%.0f\n", keys }' "$@"
}

# Prints a shortage in MiB, rounded up, or 0 if there is none.
as_shortage() { # BYTES
  local bytes="$1"
  if [ "$bytes" -gt 0 ]; then echo $((bytes / MIB + 1)); else echo 0; fi
}

# Prints the MiB that the server lacks to hold this much data without an eviction or a kill.
missing_memory() { # BYTES
  local needed limit short=0
  needed=$(memory_for "$1")
  for limit in "$(number maxmemory)" "$(number total_system_memory)" "$memory_limit"; do
    if [ "$limit" != 0 ] && [ $((needed - limit)) -gt $short ]; then short=$((needed - limit)); fi
  done
  # The server's own use varies between attempts. With a margin, adding the printed amount is enough.
  if [ $short -gt 0 ]; then short=$((short + MIB)); fi
  as_shortage $short
}

# Prints the MiB that the volume lacks. A snapshot or rewrite is written beside the file that it replaces, and can start
# at any time. During a swap, it contains both the previous keys and the new ones.
missing_disk() { # swap|in-place
  local method="$1" new peak keys needed=0
  if [ -z "$capacity" ]; then
    echo 0
    return 0
  fi
  new=$(stat -Lc %s dump)
  peak=$new
  if [ "$method" = swap ]; then peak=$((old_bytes + new)); fi
  if [ "$snapshots" != off ]; then needed=$(((old_bytes > peak ? old_bytes : peak) + peak)); fi
  if [ "$(field aof_enabled)" = 1 ]; then
    # The append-only file grows by the values, and by a command for each key that is created or deleted.
    keys=$(key_count loaded info)
    needed=$((needed + $(number aof_current_size) + new + 100 * keys + peak))
  fi
  as_shortage $((needed * 11 / 10 - capacity))
}

check_container_memory() {
  local needed
  needed=$(number used_memory loaded)
  if [ "$memory_limit" = 0 ] || [ "$needed" -lt "$memory_limit" ]; then return 0; fi
  fail "The data needs more than $((needed / MIB)) MiB," \
    "but the server's container is limited to $((memory_limit / MIB)) MiB. Raise its memory limit."
}

# Fails unless the volume has room for the method that needs the least.
check_volume() {
  local missing
  if [ -z "$capacity" ]; then echo "$UNKNOWN_CAPACITY" >&2; fi
  # The server does not tell the size of its snapshot, which is smaller than the data in memory. It is worth taking a
  # snapshot only if that estimate leaves too little room.
  old_bytes=$(data_memory info)
  missing=$(missing_disk swap)
  if [ "$missing" != 0 ] && snapshot snapshot; then
    old_bytes=$(stat -Lc %s snapshot)
    rm snapshot
  fi
  missing=$(missing_disk in-place)
  [ "$missing" = 0 ] ||
    fail "The server's volume of $((capacity / MIB)) MiB cannot hold its files during the restore:" \
      "$missing MiB are missing. Enlarge the volume. If it is larger, state its size with --parameter capacity=SIZE."
}
