# shellcheck shell=bash disable=SC2016
# Counts the documents of each collection, for shared/tally.sh.
#
# Reads: ./log, the log of mongodump, and without_internal from tools.sh
# Leaves: nothing

# The system collections hold views and profiles, apart from the buckets of a time series.
count_rows() {
  sed -nE 's/^[^\t]*\tdone dumping [`"]?([^.]+\..*) \(([0-9]+) documents?\)$/\1 \2/p' log | without_internal |
    sed -E '/^[^.]+\.system\.buckets\./!s/^([^.]+\.system\.).*/\1 0/; s/^([^.]+)\..* ([0-9]+)$/\2 \1/'
}
