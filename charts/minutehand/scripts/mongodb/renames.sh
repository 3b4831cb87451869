# shellcheck shell=bash disable=SC2016
# Finds collections that were renamed during a dump. mongodump lists the names first, and takes a name that is gone by
# its turn for an empty collection.
#
# Reads: ./archive, the log of its mongodump, and the connection of tools.sh
# Leaves: a record in CONTENTS
. "${0%/*}/../mongodb/definitions.sh"

# Turns definitions into lines of a UUID, a tab and a name. A collection keeps its UUID when it is renamed.
with_uuid() { sed -nE 's/^([^\t]*)\t.*"uuid":"([0-9a-f]+)".*/\2\t\1/p'; }

record_renames() {
  local renamed
  # The stage $out of an aggregation fills a temporary collection, and renames it.
  sed -nE 's/^[^\t]*\tdone dumping [`"]?(.*[^`"])[`"]? \(0 documents\)$/\1/p' log |
    sed '/\.tmp\.agg_out\./d' | without_internal >empty
  [ -s empty ] || return 0

  print_stored_definitions archive | with_uuid >before
  # No other tool lists collections. This dump ends when its definitions have been read.
  { try_tool mongodump --archive --numParallelCollections=1 || true; } | print_definitions | with_uuid >after
  [ -s after ] || record unchecked 'The collections could not be listed again, to find those that were renamed.'
  renamed=$(awk -F '\t' '
    FILENAME == "empty" { empty[$0] }
    FILENAME == "before" && $2 in empty { old[$1] = $2 }
    FILENAME == "after" && $1 in old && old[$1] != $2 { printf "%s%s to %s", count++ ? ", " : "", old[$1], $2 }
  ' empty before after)
  if [ -n "$renamed" ]; then
    record uncertain "The Backup has no documents of a collection that was renamed during the dump: ${renamed:0:200}." \
      'Take another backup.'
  fi
}
