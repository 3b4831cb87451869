# shellcheck shell=dash
# Records a tally of the rows in each database's tables, by which a tick sees that a database was emptied. The counts
# come from the dump, so they are of the same moment, and the server does nothing for them.
#
# Reads: CONTENTS from contents.sh
# Leaves: a line in it for each database

# Counting reads the dump again. When a larger database is emptied, its size shows that.
MAX_COUNTED_BYTES=67108864

is_countable() { [ "$(stat -Lc %s "$1")" -le "$MAX_COUNTED_BYTES" ]; } # FILE

# The command prints the lines that tally.awk reads. If it fails, the Backup has no tally, because a part of the counts
# would look like a loss.
record_tallies() { # COMMAND...
  local counts
  if counts=$("$@" 2>/dev/null); then
    printf '%s\n' "$counts" | LC_ALL=C awk -f "${0%/*}/../shared/tally.awk" >>"$CONTENTS" || true
  else
    echo 'The rows could not be counted, so this Backup is compared with others only by its size.' >&2
  fi
}
