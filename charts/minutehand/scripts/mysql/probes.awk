# Writes the SQL that tells whether a table's computed values are those of the session's time zone.
#
# Reads: engine, and these lines, with tabs between the fields:
#   table NAME
#   column NAME TYPE EXTRA EXPRESSION
#   part INDEX COLUMN "" EXPRESSION     a part of an index, which has either a column or an expression
# Leaves: a line for each table whose values can depend on the zone: its name, a tab, and SQL that returns 1 or 0

BEGIN { FS = OFS = "\t" }

# MySQL's catalog has each expression as the inside of a string.
function unescaped(text,   result) {
  if (engine != "mysql") return text
  while (match(text, /\\./)) {
    result = result substr(text, 1, RSTART - 1) substr(text, RSTART + 1, 1)
    text = substr(text, RSTART + 2)
  }
  return result text
}

function is_zoned(expression,   name) {
  for (name in zoned) if (index(expression, name)) return 1
  return expression ~ /(from_unixtime|unix_timestamp)\(/
}

# A text in this character set can be compared and joined with any other.
function in_utf8(value) { return "convert(" value " USING utf8mb4)" }

# The condition that a stored column has the value of its expression, after the conversion to its type.
function is_current(name,   type, value) {
  type = types[name]
  value = "(" expressions[name] ")"
  sub(/ (unsigned|zerofill|\/\*).*/, "", type)
  sub(/^timestamp/, "datetime", type)
  if (type ~ /^(date|time|decimal)/) return name " <=> cast(" value " AS " type ")"
  if (type ~ /^([a-z]*int|year|bit)/) return name " <=> cast(" value " AS decimal(65))"
  if (sub(/^(float|double)\(/, "decimal(", type)) return "cast(" name " AS " type ") <=> cast(" value " AS " type ")"
  # A division has more digits when it is stored than when it is compared.
  if (type ~ /^(float|double)/)
    return "coalesce(abs(" name " - " value ") <= 1e-4 + abs(" name ") / 1e7, " name " <=> " value ")"
  if (sub(/^(var)?char/, "", type)) value = "left(" value ", " type ")"
  return "rtrim(" in_utf8(name) ") <=> rtrim(" in_utf8(value) ")"
}

# An expression for the SQL text of a value.
function as_text(value, type,   is_number) {
  if (type ~ /^[a-z]*(binary|blob)/) return "concat('x''', hex(" value "), '''')"
  if (type ~ /^(float|double|bit)/) return value " * 1e0"
  # The server uses a functional index only for a constant of its type.
  is_number = "charset(" value ") = 'binary' AND " in_utf8(value) " = " in_utf8(value " + 0")
  return "if(" is_number ", " in_utf8(value) ", quote(" in_utf8(value) "))"
}

function as_string(text) {
  gsub(/['\\]/, "&&", text)
  return "'" text "'"
}

function add_probe(query) { # In a SET, the query would lock its rows.
  probes = probes " SELECT coalesce(if(@fits, " query ", NULL), 'DO 0') INTO @s; PREPARE s FROM @s; EXECUTE s;"
}

# An index cannot be read as it is stored. This looks up a sample of keys, and compares the rows with those of a scan.
function probe_index(name,   i, keys, columns, hash, lookup) {
  lookup = as_string("(SELECT " checksum " FROM " table " FORCE INDEX (" name ") WHERE 1")
  for (i = 1; i <= used_parts[name]; i++) {
    columns = columns ", " parts[name, i] " k" i
    keys = keys (i > 1 ? ", k" : "k") i
    hash = hash (i > 1 ? " + " : "") "crc32(" parts[name, i] ")"
    lookup = lookup ", " as_string(" AND " parts[name, i] " = ") ", " as_text("k" i, types[parts[name, i]])
  }
  add_probe("(SELECT concat('SELECT ', group_concat(" lookup ", ') <=> ', total SEPARATOR ' AND '), ' INTO @fits')" \
    " FROM (SELECT " checksum " total, min(" hash ") place" columns " FROM " table " USE INDEX () GROUP BY " keys \
    " HAVING place IS NOT NULL ORDER BY place LIMIT 500) sample)")
}

function end_table(   i, name, is_known) {
  # An expression can use another generated column.
  do {
    is_known = 1
    for (name in expressions) if (!(name in zoned) && is_zoned(expressions[name])) { zoned[name]; is_known = 0 }
  } while (!is_known)

  probes = checksum = ""
  for (name in types)
    if (!(name in expressions) && index(all_expressions, name)) checksum = checksum ", crc32(" name ")"
  checksum = "sum(crc32(concat_ws(' ', 0" checksum ")))"
  for (name in stored) {
    if (name in zoned) add_probe(as_string("SELECT NOT EXISTS (SELECT 1 FROM " table \
      " WHERE NOT (" is_current(name) ")) INTO @fits"))
  }
  for (name in part_counts) {
    for (i = 1; i <= part_counts[name]; i++)
      if (!(parts[name, i] in stored) && (parts[name, i] in expressions || !(parts[name, i] in types)) &&
        is_zoned(parts[name, i])) used_parts[name] = i
    if (name in used_parts) probe_index(name)
  }
  if (probes != "") print table, "SET @fits = 1;" probes " SELECT @fits;"
}

$1 == "table" {
  end_table()
  table = $2
  all_expressions = ""
  split("", types); split("", expressions); split("", stored); split("", zoned)
  split("", parts); split("", part_counts); split("", used_parts)
}
$1 == "column" {
  types[$2] = $3
  if ($3 ~ /^timestamp/) zoned[$2]
  if ($5 ~ /^(ROW START|ROW END)?$/) next
  all_expressions = all_expressions (expressions[$2] = unescaped($5))
  if ($4 ~ /STORED|PERSISTENT/) stored[$2]
}
$1 == "part" {
  parts[$2, ++part_counts[$2]] = ($3 != "" ? $3 : "(" unescaped($5) ")")
  if ($3 == "") all_expressions = all_expressions unescaped($5)
}
END { end_table() }
