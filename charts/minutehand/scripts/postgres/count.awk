# Prints "ROWS DATABASE" for each table. Partitions count towards their parent, and tables of the same name in several
# schemas count as one. Otherwise dropping old partitions, or the schema of one tenant, would look like a loss.
#
# Reads: DATABASE, and from count.sh the definitions of a dump, a separating line, and the first rows of each table

BEGIN {
  IDENTIFIER = "([^ .\"]+|(\"[^\"]*\")+)"
  TABLE = "^" IDENTIFIER "[.]" IDENTIFIER
}

# Returns the name with a schema that follows these words, if any.
function name_after(words,    rest) {
  rest = substr($0, index($0, words) + length(words))
  return match(rest, TABLE) ? substr(rest, 1, RLENGTH) : ""
}

!has_rows {
  if (/^CREATE (UNLOGGED )?TABLE /) created = name_after("TABLE ")
  else if (sub(/^INHERITS \(/, "INHERITS ") && sub(/[,)][^"]*$/, "")) parent[created] = name_after("INHERITS ")
  else if (/^ALTER TABLE ONLY .* ATTACH PARTITION /) parent[name_after(" ATTACH PARTITION ")] = name_after("ONLY ")
  has_rows = ($0 == "-- minutehand: rows")
  next
}

/^COPY / && name_after("COPY ") != "" {
  table = name_after("COPY ")
  left = 1000
  next
}
$0 == "\\." { left = 0 }
left > 0 {
  left--
  own[table]++
}

END {
  for (table in own) {
    root = table
    for (depth = 0; root in parent && depth < 32; depth++) root = parent[root]
    # TimescaleDB describes each partition in several tables of its own.
    if (root ~ /^_timescaledb_/) continue
    match(root, "^" IDENTIFIER)
    rows[substr(root, RLENGTH + 2)] += own[table]
  }
  print 0, ENVIRON["DATABASE"]
  for (name in rows) print rows[name], ENVIRON["DATABASE"]
}
