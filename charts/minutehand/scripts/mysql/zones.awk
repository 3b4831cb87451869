# Makes a dump compute a table's generated values in another time zone than UTC. A time in that zone can be ambiguous,
# so the rows still load in UTC, but into a table without keys or generated columns. They are then copied in the zone.
#
# Reads: the lines and variables from lines.awk, ./zones, and the name of that table in `staging`
# Leaves: the dump on standard output. When it is loaded, it returns a row for each table that is not exact.

BEGIN {
  while ((getline line <"zones") > 0 && split(line, entry, "\t")) {
    zones[entry[1]] = entry[2]
    is_wrong[entry[1]] = entry[3]
  }
  NAME = "`([^`]|``)*`"
}

function as_string(text) {
  gsub(/['\\]/, "&&", text)
  gsub(/\n/, " ", text)
  return "'" text "'"
}

function print_if_short(statement) {
  print "SET @s = if(@short, " as_string(statement) ", 'DO 0'); PREPARE s FROM @s; EXECUTE s;"
}

function print_warning(condition, text) {
  if (condition != "FALSE") print "SELECT " as_string("warning: " text) " FROM DUAL WHERE " condition ";"
}

function uses_generated(text,   name) {
  for (name in generated) if (index(text, name)) return 1
  return text ~ /[(,]\(/
}

function start_rows(start,   rest, name) {
  staged = table
  target = substr(table, length(quoted_db) + 2)
  rest = substr($0, length("INSERT INTO " target) + 1, start - length("INSERT INTO " target))
  if (rest !~ /`/) rest = all_columns
  if (has_history && without_unique !~ / AS ROW START/) rest = rest "`row_start` `row_end`"
  listed = copied = ""
  while (match(rest, NAME)) {
    name = substr(rest, RSTART, RLENGTH)
    rest = substr(rest, RSTART + RLENGTH)
    listed = listed (listed == "" ? "" : ", ") name
    if (!(name in generated)) copied = copied (copied == "" ? "" : ", ") name
  }
  print "DROP TABLE IF EXISTS " staging "; CREATE TABLE " staging " (" staging " serial PRIMARY KEY) ENGINE = InnoDB" \
    " SELECT " listed " FROM " target " LIMIT 0;"
}

function end_rows(   copy, name) {
  copy = " INTO " target " (" copied ") SELECT " copied " FROM " staging " ORDER BY " staging
  name = staged
  gsub(/`/, "", name)
  # Without unique_checks, MariaDB discards all rows at a duplicate. With ALLOW_INVALID_DATES, MySQL converts each time.
  print "SET @mode = @@sql_mode, unique_checks = 1 /*!80000 , sql_mode = NO_AUTO_VALUE_ON_ZERO */;"
  print "SET time_zone = " zones[staged] "; INSERT" (has_unique ? " IGNORE" : "") copy ";"
  if (has_unique) {
    # Values that are not exact can be equal. All rows are worth more than the key.
    print "SET @short = (SELECT count(*) FROM " staging ") >" \
      " (SELECT count(*) FROM " target (has_history ? " FOR SYSTEM_TIME ALL" : "") ");"
    print_if_short("DROP TABLE " target)
    print_if_short(without_unique)
    print_if_short("INSERT" copy)
    print_warning("@short", "Unique keys on generated values of " name " are now ordinary keys, due to duplicates.")
  }
  print "SET time_zone = '+00:00', sql_mode = @mode, unique_checks = 0; DROP TABLE " staging ";"
  print_warning(is_wrong[staged], "Generated values or index entries of " name " may have changed, because " \
    (is_wrong[staged] == "TRUE" ? "they came from several time zones." : "this server lacks their time zone."))
  staged = ""
}

staged != "" && !is_row { end_rows() }
in_program || !(table in zones) { print; next }

/^CREATE TABLE / {
  in_definition = 1
  without_unique = all_columns = has_unique = has_history = ""
  split("", generated)
}
in_definition {
  definition = $0
  if (match($0, "^  " NAME)) {
    all_columns = all_columns substr($0, 2, RLENGTH - 1)
    if (/ GENERATED ALWAYS AS \(/) generated[substr($0, 3, RLENGTH - 2)]
  } else if (uses_generated($0) && sub(/^  (UNIQUE|PRIMARY) KEY/, "  KEY", definition)) {
    has_unique = 1
  }
  in_definition = !sub(/;$/, "", definition)
  without_unique = without_unique definition "\n"
}

!is_row && /system_versioning_insert_history *= *1/ { has_history = 1 }
is_row && (start = insert_length()) {
  if (staged == "") start_rows(start)
  $0 = "INSERT INTO " staging " (" listed ") VALUES " substr($0, start + 1)
}
{ print }
