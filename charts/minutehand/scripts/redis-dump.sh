#!/bin/sh
# Writes the server's snapshot to ./dump, and warns if the same server could not take it back.
# shellcheck shell=dash
. "${0%/*}/redis-common.sh"
. "${0%/*}/contents.sh"

find_server
[ -n "${REDIS_HOST:-}" ] || fail "REDIS_HOST is not set. Add it to the application's backup Secret."
survey before
if ! snapshot dump; then
  case $(cause) in
    *"Error reading"* | *"closed the connection"* | *"ended early"*)
      advice="See the server's log. Valkey 9 with hash field expiry needs REPLCONF, and its own image in the BackupClass parameter image."
      ;;
    *NOMASTERLINK*) advice="The server is a replica that has lost its primary. Repair the replication, or back up the primary." ;;
    *) advice=$(advice "Check the server's address, and that SYNC is allowed.") ;;
  esac
  fail "Cannot get a snapshot from $REDIS_HOST: $(cause). $advice"
fi
if ! $program-check-rdb dump >report 2>&1; then
  cat report >&2
  sed '1,/RDB ERROR/d' report >errors
  fail "$product $version cannot read the snapshot: $(cause). $(use_image "the server's image")"
fi

sed -n 's/^\[offset [0-9]*\] Selecting DB ID //p' report | while read -r database; do record databases "$database"; done

# A snapshot does not name its server, but each server counts the snapshots that it has sent.
survey after
sources=$(snapshot_sources)
if [ -f "after/$sources" ]; then
  cp "after/$sources" info
else
  remote INFO >info 2>errors || : >info
  if [ -s info ] && { [ "$(ls before)" != "$(ls after)" ] || ! is_alone; }; then
    record uncertain "Several servers have answered, so the snapshot may be from a stale replica. Back up the primary."
  fi
fi
if [ -z "$(field role)" ]; then
  record uncertain "The server rejects INFO, so it may be a stale replica or one node of a cluster, and a restore into it would fail. Allow INFO."
  exit 0
fi
[ "$(field cluster_enabled)" != 1 ] ||
  record missing "The server is a node of a Redis Cluster, so the keys of the other nodes are missing. Use a tool for clusters."
if [ "$(field role)" != master ]; then
  # Even an idle primary pings its replicas.
  period=$(setting repl-ping-replica-period) || period=10
  lag=$(field master_link_down_since_seconds | grep .) || lag=$(number master_last_io_seconds_ago)
  [ "$lag" -lt 0 ] || record lagSeconds "$lag"
  if [ "$(field master_link_status)" != up ] || [ "$lag" -gt $((3 * period)) ]; then
    record stale "The server is a replica that has not heard from its primary for $lag seconds. Repair the replication, or back up the primary."
  fi
fi
left=$(scratch_databases remote | xargs)
[ -z "$left" ] || warn "An unfinished restore has left its working copy in the databases $left, which a restore skips. Empty them, or restore again."

start temporary none
size=$(($(number used_memory) - $(number used_memory_startup) - $(number mem_replication_backlog)))
[ $size -le 0 ] || echo $size >data-bytes
reason=$(obstacle $size)
[ -z "$reason" ] || warn "A restore into this server would fail. $reason"
# A restore test applies the limits that no other login or primary would lift.
{
  printf 'maxmemory\n%s\nmaxmemory-policy\n%s\n' "$(number maxmemory)" "$(field maxmemory_policy | grep . || echo noeviction)"
  remote config get '*' 2>/dev/null | encodings '|proto-max-bulk-len' | sed 's/^--//'
  case $reason in *Cluster* | *"does not accept"* | *"unknown command"*) echo "refuses-$program-$(minor "$version"):$reason" ;; esac
} >roles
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
  record uncertain "The image lacks the server's modules $missing, and the pod has too little memory to check whether the Backup needs them. $(use_image "the server's image")"
elif [ -n "$missing" ] && ! try_start loaded dump; then
  warn "A restore would fail. The image lacks the server's modules $missing: $(cause). $(use_image "the server's image")"
else
  stop loaded
  state=$(outside_keys)
  [ -z "$state" ] ||
    record uncertain "A restore would not copy the module data outside keys ($state), such as search indexes. The application must be able to create it again."
fi
