# shellcheck shell=bash
# Counts the rows of each table in a dump, for shared/tally.sh.
#
# Reads and leaves nothing else.

# grep skips the later rows faster than awk, and a row takes at most two lines. A line of over 1 MiB has only one row,
# whose large value would cost awk much time and memory.
count_rows() { # FILE
  gzip -d <"$1" | LC_ALL=C grep -a -A 2100 -e '^-- ' -e '^DELIMITER ' | LC_ALL=C cut -b -1100000 |
    LC_ALL=C awk -f "${0%/*}/../mysql/count.awk"
}
