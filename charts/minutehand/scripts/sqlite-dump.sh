#!/bin/sh
# Prints a copy of the database at DATA_PATH, and writes its permissions to ../roles.
# shellcheck shell=dash
. "${0%/*}/contents.sh"
. "${0%/*}/sqlite-common.sh"

find_file
[ -f "$file" ] || fail "The Plan's parameters dataClaim and path name no file that user $(id -u) can see: $PLAN_PATH. The path starts at the root of the claim, not of the application's container."
(true <"$file") 2>/dev/null || fail "$(denied read "$file")"
reason=$(obstacle)

# To open a closed database, a mere reader would have to create a log, which the application then could not write.
copy_closed() { uses_wal "$file" && [ ! -e "$file-wal" ] && cat "$file" >copy && [ ! -e "$file-wal" ] && cmp -s "$file" copy; }
if [ -z "$reason" ] || ! copy_closed 2>/dev/null; then
  rm -f copy
  # The read transaction keeps writers from restarting the copy.
  sqlite3 -bail "$file" '.timeout 60000' BEGIN 'SELECT count(*) FROM sqlite_master' '.backup copy' >/dev/null 2>reply ||
    fail "Cannot copy $PLAN_PATH: $(cause). ${reason:-It must be an intact, unencrypted database that the application does not keep locked.}"
fi
check 'The database' quick_check

record databases "$PLAN_PATH"
[ -s names ] || record missing "$PLAN_PATH has no table. Set the Plan's parameters dataClaim and path to the file that the application uses."
[ ! -s skipped ] || record unchecked "$(skipped)"
[ -z "$reason" ] || echo "warning: A restore would fail. $reason" >&2
echo "$(stat -c '%a %u %g' "$file") $(stat -Lc %a "$directory")" >../roles
wc -c <copy >../data-bytes
cat copy
