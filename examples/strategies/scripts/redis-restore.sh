#!/bin/bash
# Restores ./dump into the server at REDIS_HOST.
. "${0%/*}/redis-load.sh"

[ -n "${REDIS_HOST:-}" ] || fail "REDIS_HOST is not set. Add it to the application's Secret. The target was not changed."
restore
expired=$(field rdb_last_load_keys_expired loaded)
[ "${expired:-0}" = 0 ] || warn "$expired keys have expired since the backup and were not restored."
