# shellcheck shell=bash
. "${0%/*}/mysql-load.sh"
. "${0%/*}/mysql-room.sh"

trap settle EXIT
scan_dump
connect
# An administrator could write to it, and the replica would then differ from its primary.
[[ $(sql 'SELECT @@read_only') =~ ^(0|OFF)$ ]] || fail "The server is read-only. Name the primary's Service with --parameter service."
[ -z "$(replica_status 2>error)" ] || echo 'warning: The server is a replica, and its primary may not get the restored data.' >&2
restore check_room
restore_system
