# shellcheck shell=bash
# Counts the rows of each table in ./dump, for shared/tally.sh.
#
# Reads and leaves nothing else.

count_rows() { # NAME of the database
  {
    pg_restore --section=pre-data -f - dump && echo '-- minutehand: rows' &&
      pg_restore --data-only -f - dump | first_rows
  } | DATABASE=$1 LC_ALL=C awk -f "${0%/*}/../postgres/count.awk"
}

# awk would take several times as long as grep to skip the other rows, and far longer to read a large value.
# grep fails with 1 if the dump has no table.
first_rows() { { LC_ALL=C grep -a -A 1000 '^COPY ' || [ $? = 1 ]; } | LC_ALL=C cut -b -300; }
