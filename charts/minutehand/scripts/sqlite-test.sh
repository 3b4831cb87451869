# shellcheck shell=dash
# The test step for SQLite. The artifact is the database, so the test checks it fully and runs the user's query on it.
#
# Reads: DUMP and CHECK
# Leaves: nothing outside the pod
. "${0%/*}/sqlite-common.sh"
. "${0%/*}/sqlite-check.sh"

ln -sf "$DUMP" copy
check_copy 'The Backup' integrity_check
if [ -s skipped ]; then echo "note: $(describe_skipped)" >&2; fi

# A query that fails has printed its error, and returns no 1. Safe mode forbids commands such as .shell.
if [ -n "${CHECK:-}" ] && [ "$(printf '%s\n' "$CHECK" | sqlite3 -safe -bail "$DUMP")" != 1 ]; then
  fail 'The check did not return 1. Write it as a condition, such as SELECT count(*) > 0 FROM TABLE.'
fi
