# shellcheck shell=bash
. "${0%/*}/mysql-load.sh"
. "${0%/*}/mysql-room.sh"
. "${0%/*}/mysql-primary.sh"

trap settle EXIT
scan_dump
connect_to_primary
restore check_room
restore_system
