# shellcheck shell=bash
# The dump step for MongoDB.
#
# Reads: DATABASES, and the inputs of tools.sh
# Leaves: a gzipped archive of the whole server on standard output, and its databases in CONTENTS
. "${0%/*}/../shared/contents.sh"
. "${0%/*}/../mongodb/tools.sh"

[ "${DATABASES:-*}" = '*' ] || fail "A MongoDB backup holds all databases. Remove $ANNOTATION.databases."
connect
run_tool mongodump --archive --gzip

logged_databases 'done dumping' >names
if [ ! -s names ]; then
  mark_no_database
  fail "The server $DB_HOST has no database besides admin, config and local. Check that the application writes to it."
fi
while read -r name; do record databases "$name"; done <names
echo 'note: A restore keeps the collections that this Backup lacks. If it fails, the target can be partly restored.' >&2
