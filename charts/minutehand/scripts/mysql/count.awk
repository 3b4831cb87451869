# Prints "ROWS DATABASE" for each table of a dump, and stops counting a table at 1,000 rows.
# An INSERT has all its rows on one line, or in newer versions of MariaDB each row on a line of its own.

function end_table() {
  if (database != "") print rows + 0, database
  rows = 0
}

/^(\(|INSERT INTO )/ {
  if (rows >= 1000 || in_program || /^INSERT INTO [^']* VALUES *$/) next
  # A value can contain the text that separates two rows.
  gsub(/\\./, "")
  gsub(/'[^']*'?/, "")
  rows += 1 + gsub(/\),\(/, "")
  next
}

/^DELIMITER ;;?$/ { in_program = ($2 == ";;") }
in_program { next }

/^-- Dumping data for table / { end_table() }
/^-- Current Database: `/ {
  end_table()
  database = substr($0, 23, length($0) - 23)
  gsub(/``/, "`", database)
}

END { end_table() }
