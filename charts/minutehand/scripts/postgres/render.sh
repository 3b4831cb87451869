# shellcheck shell=bash
# Turns a list of an archive's entries into input for psql. Only psql can put several parts of an archive and other
# statements into one transaction. The functions print, and never connect.
#
# Reads a list or definitions on standard input, as archive.sh describes them, and $tmp/skipped. Leaves nothing.

# Marks the database's name in definitions. The statement gets the value of psql's variable db.
DB=$'\001d'

# Turns definitions into input for psql. They are passed as strings, so psql neither splits them nor expands anything.
# \gexec runs each column of a SELECT as a statement. The random tag quotes them, and \047 is an apostrophe.
as_psql_input() {
  awk -v tag="\$q$RANDOM$RANDOM$RANDOM$RANDOM\$" "$UNMASK"'
    /^--/ { next }
    {
      statement = $0
      gsub("\001d", tag " || quote_ident(:\047db\047) || " tag, statement)
      print (columns++ ? "," : "SELECT"), tag unmask(statement) tag
    }
    columns == 100 { print "\\gexec"; columns = 0 }
    END { if (columns) print "\\gexec" }'
}

# Splits a list into runs of definitions, of rows and of large objects. The files sort in the order of the list, and
# end with .SQL, .ROWS or .BLOBS. The file last.SQL has all that follows the data, and all grants, as in pg_restore.
split_list() { # DIRECTORY
  local directory=$1
  : >"$directory/last.SQL"
  awk -v to="$directory/" '
    { entry[NR] = $0; kind[NR] = "SQL" }
    $4 == "ACL" || $4 $5 == "DEFAULTACL" { kind[NR] = "ACL" }
    $4 ~ /^(ROWS|BLOBS)$/ { kind[NR] = $4; last_data = NR }
    END {
      for (i = 1; i <= NR; i++) {
        if (i > last_data || kind[i] == "ACL") {
          print entry[i] >(to "last.SQL")
          continue
        }
        if (kind[i] != current) {
          close(file)
          current = kind[i]
          file = to (1000000 + i) "." current
        }
        print entry[i] >file
      }
    }'
}

# Prints the input that creates the listed entries of ./dump. Only data, which psql copies, is printed as it is.
# Some callers test the status, which turns "set -e" off, so each step returns its own failure.
render() { # [in-transaction]
  local place=${1:-} parts part
  parts=$(mktemp -d "$tmp/parts.XXXXXX") || return
  split_list "$parts" || return
  for part in "$parts"/*; do
    case $part:$place in
      *.SQL:*) definitions dump | without_lines "$tmp/skipped" | with_index_memory | as_psql_input ;;
      # pg_restore gives large objects their own transaction, whose COMMIT would commit half of the restore.
      *.BLOBS:in-transaction) archive_sql dump | sed -E '/^(BEGIN|COMMIT);$/d' ;;
      *) archive_sql dump ;;
    esac <"$part" || return
  done
}

# Prints the input that drops the entries in the file LIST.
render_drops() { # ARCHIVE LIST
  local archive=$1 list=$2
  # An attached index of a partition, and its constraint, cannot be dropped alone. They go with the parent's.
  awk '
    NR == FNR { if ($4 $5 == "INDEXATTACH") attached[$6, $(NF - 1)]; next }
    !($4 ~ /^(INDEX|CONSTRAINT)$/ && ($5, $(NF - 1)) in attached)' "$list" "$list" >"$tmp/drops"
  # With --clean, all drops come before the comment of the first entry.
  definitions "$archive" --clean --if-exists <"$tmp/drops" | sed -E '/^-- (Data for )?Name: /,$d' | as_psql_input
}
