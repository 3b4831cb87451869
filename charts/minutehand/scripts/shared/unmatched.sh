# shellcheck shell=dash
# Reports the exclusions that match nothing. A mistyped one would silently store data that must stay out of the storage.
# Users also exclude what they have dropped, so only a similar name makes it a warning.
#
# Reads and leaves nothing.

# Reads the entries that match nothing, one on each line, and prints a line "warning: ..." or "note: ..." about those
# without "*". FILE has the names that the Backup holds, one on each line.
report_unmatched() { # PARAMETER database|table FILE
  LC_ALL=C awk -v parameter="$1" -v noun="$2" -f "${0%/*}/../shared/unmatched.awk" "$3" -
}
