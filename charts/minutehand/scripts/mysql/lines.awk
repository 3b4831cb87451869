# Splits a dump into lines for the programs that follow.
#
# Reads: the dump, with each line in pieces and followed by an empty line
# Leaves: these variables for each line:
#   db, quoted_db  the line's database. db is empty in the header.
#   table          the quoted name of the database and the table, from the heading of its definition or its rows
#   in_program     whether the line is inside a stored program, whose text could look like any other line
#   is_row         whether the line is part of an INSERT

# The length of the text up to the first row, in the first line of an INSERT.
function insert_length() { return match($0, /^INSERT INTO (`[^`]*`|[^`V])*VALUES ?/) ? RLENGTH : 0 }

{
  line = $0
  while ((getline piece) > 0 && piece != "") line = line piece
  $0 = line
}

/^DELIMITER ;;?$/ { in_program = /;;/ }

!in_program && /^-- Current Database: `/ {
  quoted_db = substr($0, 22)
  db = substr(quoted_db, 2, length(quoted_db) - 2)
  gsub(/``/, "`", db)
  table = ""
}
!in_program && /^-- (Table structure|Dumping data) for table `/ { table = quoted_db "." substr($0, index($0, "`")) }

{ is_row = (!in_program && /^(INSERT INTO |\()/) }
