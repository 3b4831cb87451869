# Examines a new snapshot and the server that has sent it, for the Backup's record and warnings.
#
# Reads: ./dump, the surveys ./before and ./after, and program, product and version from pod.sh
# Leaves:
#   ./report  the output of redis-check-rdb
#   ./info    the INFO of the server that has sent the snapshot, or an empty file
#   ./roles and the lines of ./contents
# shellcheck shell=dash
. "${0%/*}/../shared/contents.sh"
. "${0%/*}/../shared/memory.sh"

# Prints the fix for a failed snapshot.
snapshot_advice() {
  case $(cause) in
    *"Error reading"* | *"closed the connection"* | *"ended early"*)
      echo "See the server's log. Valkey 9 with hash field expiry needs REPLCONF," \
        'and its own image in the BackupClass parameter image.'
      ;;
    *NOMASTERLINK*)
      echo 'The server is a replica that has lost its primary. Repair the replication, or back up the primary.'
      ;;
    *) access_advice SYNC ;;
  esac
}

check_snapshot() {
  if $program-check-rdb dump >report 2>&1; then return 0; fi
  cat report >&2
  sed '1,/RDB ERROR/d' report >errors
  fail "$product $version cannot read the snapshot: $(cause). If the server is newer, set the Plan's annotation" \
    "minutehand.dev/parameter.serverVersion to its version, with the class redis or valkey that fits its product."
}

record_databases() {
  local database
  sed -n 's/^\[offset [0-9]*\] Selecting DB ID //p' report | while read -r database; do
    record databases "$database"
  done
}

# Prints the name of each server that has sent a snapshot between the two surveys.
# A snapshot does not name its server, but each server counts the snapshots that it has sent.
snapshot_senders() {
  local name
  for name in after/*; do
    name=${name#after/}
    [ -f "before/$name" ] || continue
    if [ "$(number sync_full "after/$name")" != "$(number sync_full "before/$name")" ]; then echo "$name"; fi
  done
}

read_source_info() {
  local senders
  senders=$(snapshot_senders)
  # This is a file only if there is exactly one sender.
  if [ -f "after/$senders" ]; then
    cp "after/$senders" info
    return 0
  fi
  remote INFO >info 2>errors || : >info
  [ -s info ] || return 0
  if [ "$(ls before)" != "$(ls after)" ] || ! is_alone; then
    record uncertain "Several servers have answered, so the snapshot may be from a stale replica. Back up the primary."
  fi
}

record_cluster_node() {
  [ "$(field cluster_enabled)" = 1 ] || return 0
  record missing "The server is a node of a Redis Cluster, so the keys of the other nodes are missing. \
Use a tool for clusters."
}

record_replica_lag() {
  local period lag
  if [ "$(field role)" = master ]; then return 0; fi
  # Even an idle primary pings its replicas.
  period=$(setting repl-ping-replica-period) || period=10
  lag=$(field master_link_down_since_seconds)
  if [ -z "$lag" ]; then lag=$(number master_last_io_seconds_ago); fi
  if [ "$lag" -ge 0 ]; then record lagSeconds "$lag"; fi
  if [ "$(field master_link_status)" != up ] || [ "$lag" -gt $((3 * period)) ]; then
    record stale "The server is a replica that has not heard from its primary for $lag seconds. \
Repair the replication, or back up the primary."
  fi
}

warn_of_working_copy() {
  local left
  left=$(scratch_databases remote | xargs)
  [ -n "$left" ] || return 0
  warn "An unfinished restore has left its working copy in the databases $left, which a restore skips." \
    'Empty them, or restore again.'
}

# Prints the limits that a restore test applies: those that no other login or primary would lift.
print_limits() { # OBSTACLE
  local reason="$1" policy
  policy=$(field maxmemory_policy)
  printf 'maxmemory\n%s\nmaxmemory-policy\n%s\n' "$(number maxmemory)" "${policy:-noeviction}"
  remote config get '*' 2>/dev/null | as_options "$ENCODINGS|proto-max-bulk-len" | sed 's/^--//'
  case $reason in
    *Cluster* | *"does not accept"* | *"unknown command"*)
      echo "refuses-$program-$(minor_version "$version"):$reason"
      ;;
  esac
}

predict_restore() { # BYTES
  local bytes="$1" reason
  reason=$(obstacle "$bytes")
  if [ -n "$reason" ]; then warn "A restore into this server would fail. $reason"; fi
  print_limits "$reason" >roles
  if [ "$(number number_of_libraries)" -gt 0 ] && ! accepts_functions; then
    warn "A restore into this server would fail. It has functions, but rejects FUNCTION LIST or FUNCTION RESTORE."
  fi
}

check_modules() { # BYTES
  local bytes="$1" missing advice names
  temporary info modules >own
  missing=$(modules_only_in info own)
  # Only loading the dump shows whether it holds data of a module that the image lacks.
  if [ -n "$missing" ]; then
    advice=$(image_advice "the server's image")
    if [ $((bytes * 3 / 2)) -gt "$(pod_memory)" ]; then
      record uncertain "The image lacks the server's modules $missing, \
and the pod has too little memory to check whether the Backup needs them. $advice"
      return 0
    fi
    if ! try_start loaded dump; then
      warn "A restore would fail. The image lacks the server's modules $missing: $(cause). $advice"
      return 0
    fi
    stop loaded
  fi
  names=$(data_outside_keys)
  [ -n "$names" ] || return 0
  record uncertain "A restore would not copy the module data outside keys ($names), such as search indexes. \
The application must be able to create it again."
}
