# shellcheck shell=dash
# The dump step for files.
#
# Reads: DATA_DIRECTORY, and the inputs of dump.ts
# Leaves: what dump.ts leaves, and in CONTENTS, the rows of the SQLite files and the identity of the claim
. "${0%/*}/../shared/contents.sh"
. "${0%/*}/../shared/tally.sh"
. "${0%/*}/../files/common.sh"

run_node "${0%/*}/../files/dump.ts"
if [ -s counts ]; then record_tallies cat counts; fi

# A file system without birth times gives 0.
born=$(stat -c %.9W "$DATA_DIRECTORY" | tr -dc 0-9)
case $born in [1-9]*) record identity "$born" ;; esac

# The record of an encrypted Backup gets this version.
grep -E '^(files|liveBytes|tallies|identity) ' "$CONTENTS" >>"$CONTENTS.unnamed"

# If this container is root, the one that packs and uploads the dump is another user.
chmod a+rw ../partial
