# shellcheck shell=bash disable=SC2154
# Chooses the server of a restore, which must not be a replica. Writes nothing to any server.
# An administrator can write to a replica, which then differs from its primary and stops replicating.

is_replica() {
  if replica_status >replica 2>error; then
    [ -s replica ]
    return
  fi
  # Every user can read these. Without a RESET, a source that was set since the server's start is still set.
  sql 'SHOW GLOBAL STATUS' >replica || fail 'The state of replication cannot be read'
  grep -qE $'^Slaves?_running\t(ON|[1-9])' replica && return
  grep -qE $'^Com_change_(master|replication_source)\t[1-9]' replica && grep -qx $'Com_reset\t0' replica
}

# Connects to the primary, also if the address leads to its replicas too.
connect_to_primary() {
  local problem use_primary="Name the primary's Service with --parameter service."
  connect
  for _ in {1..30}; do
    if [[ ! $(sql 'SELECT @@read_only') =~ ^(0|OFF)$ ]]; then
      problem="The server is read-only. $use_primary"
    elif is_replica; then
      problem="The server is a replica. $use_primary If it is the primary now, run STOP REPLICA; RESET REPLICA ALL."
    else
      # A switchover can make this server a replica later.
      is_other="($is_other) OR concat(@@read_only) NOT IN ('0', 'OFF')"
      read_account
      return
    fi
    choose_server 2>error || fail "$(cause)"
  done
  fail "$problem"
}
