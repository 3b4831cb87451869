#!/bin/sh
# Writes the server's snapshot to ./dump, and warns if the same server could not take it back.
# shellcheck shell=dash
. "${0%/*}/redis-common.sh"

find_server
[ -n "${REDIS_HOST:-}" ] || fail "REDIS_HOST is not set. Add it to the application's backup Secret."
if ! snapshot dump; then
  case $(cause) in
    *"Error reading"* | *"closed the connection"* | *"ended early"*)
      advice="See the server's log. Valkey 9 with hash field expiry needs REPLCONF, and its own image in the BackupClass parameter image."
      ;;
    *NOMASTERLINK*) advice="The server is a replica that has lost its primary. Repair the replication, or back up the primary." ;;
    *) advice="Check the application's backup Secret, and that SYNC is allowed." ;;
  esac
  fail "Cannot get a snapshot from $REDIS_HOST: $(cause). $advice"
fi
if ! $program-check-rdb dump >report 2>&1; then
  cat report >&2
  sed '1,/RDB ERROR/d' report >errors
  fail "$product $version cannot read the snapshot: $(cause). $(use_image "the server's image")"
fi

if ! remote INFO >info 2>errors || [ -z "$(field role)" ]; then
  warn "A restore into this server would fail. It rejects INFO."
  exit 0
fi
start temporary none
size=$(($(number used_memory) - $(number used_memory_startup) - $(number mem_replication_backlog)))
[ $size -le 0 ] || echo $size >data-bytes
reason=$(obstacle $size)
[ -z "$reason" ] || warn "A restore into this server would fail. $reason"
if [ "$(number number_of_libraries)" -gt 0 ] && ! accepts_functions; then
  warn "A restore into this server would fail. It has functions, but rejects FUNCTION LIST or FUNCTION RESTORE."
fi

# Prints the bytes of memory that this container can get.
memory() {
  { cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null || true; } | grep '^[0-9]' || true
  awk '/^MemAvailable:/ { printf "%.0f\n", $2 * 1024 }' /proc/meminfo
}
# Only loading the dump shows whether it holds data of a module that the image lacks.
temporary info modules >own
missing=$(modules_only_in info own)
if [ -n "$missing" ] && [ $((size * 3 / 2)) -gt "$(memory | sort -n | head -n 1)" ]; then
  warn "The image lacks the server's modules $missing, and the pod has too little memory to check whether the Backup needs them. $(use_image "the server's image")"
elif [ -n "$missing" ] && ! try_start loaded dump; then
  warn "A restore would fail. The image lacks the server's modules $missing: $(cause). $(use_image "the server's image")"
else
  stop loaded
  state=$(outside_keys)
  [ -z "$state" ] ||
    warn "A restore would not copy the module data outside keys ($state), such as search indexes. The application must be able to create it again."
fi
