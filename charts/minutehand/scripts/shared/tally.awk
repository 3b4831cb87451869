# Turns a line "ROWS DATABASE" for each table into a line of the contents for each database, such as
# "tallies shop=3x5 40x1". A database without tables needs a line with 0 rows.

/^[0-9]+ ./ {
  database = substr($0, length($1) + 2)
  if (!seen[database]++) order[++databases] = database
  rows = $1 + 0 > 1000 ? 1000 : $1 + 0
  unit = rows < 10 ? 1 : rows < 100 ? 10 : 100
  tables[database, rows - rows % unit]++
}

END {
  for (i = 1; i <= databases; i++) {
    tally = ""
    for (rows = 1; rows <= 1000; rows += rows < 10 ? 1 : rows < 100 ? 10 : 100)
      if ((order[i], rows) in tables) tally = tally " " rows "x" tables[order[i], rows]
    print "tallies " order[i] "=" substr(tally, 2)
  }
}
