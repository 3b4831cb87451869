#!/bin/sh
# Checks the database DUMP, and runs the query CHECK on it.
# shellcheck shell=dash
. "${0%/*}/sqlite-common.sh"

ln -sf "$DUMP" copy
check 'The Backup' integrity_check
[ ! -s skipped ] || echo "note: $(skipped)" >&2
[ -z "${CHECK:-}" ] || [ "$(printf '%s\n' "$CHECK" | sqlite3 -safe -bail "$DUMP")" = 1 ] || fail 'The check did not return 1. Write it as a condition, such as SELECT count(*) > 0 FROM TABLE.'
