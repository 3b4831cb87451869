# Prints the statements of a Backup for the rights and options that existing accounts lack.
#
# Reads: the accounts in ./existing, and lines like those of grantees.awk: the server's, and then with is_backup set the
# Backup's. Default options are removed from both.
# Leaves: the statements on standard output, with the client's escapes

BEGIN {
  FS = "\t"
  while ((getline account <"existing") > 0) existing[account]
}

# Notes a right of the server's account, or tells whether that has a right of the Backup's.
function has(privilege, column,   scopes, i) {
  if (!is_backup) return rights[$2, verb, level, privilege column] = 1
  if (privilege == "USAGE" || ($2, verb, level, privilege column) in rights) return 1
  split(level FS database FS "*.*", scopes)
  for (i = 1; i <= 3; i++) {
    if (($2, verb, scopes[i], privilege) in rights) return 1
    if (($2, verb, scopes[i], "ALL PRIVILEGES") in rights && privilege !~ /^(GRANT OPTION|PROXY)$/) return 1
  }
  return 0
}

# A statement on an object can list several privileges, each with several columns.
function has_all(statement,   count, items, i, privilege, column, missing) {
  if (!match(statement, /^(GRANT|DENY|REVOKE) ([^`]|`[^`]*`)* ON /)) {
    verb = level = database = ""
    missing = sub(/ WITH ADMIN OPTION$/, "", statement) && !has(statement " ADMIN")
    return has(statement) && !missing
  }
  verb = substr(statement, 1, index(statement, " "))
  count = split(substr(statement, length(verb) + 1, RLENGTH - length(verb) - 4), items, /, ?/)
  level = substr(statement, RLENGTH + 1)
  if (sub(/ WITH GRANT OPTION$/, "", level)) items[++count] = "GRANT OPTION"
  level = substr(level, 1, length(level) - length($2))
  # The images escape the underscores in a database's name.
  gsub(/\\| (TO|FROM) $/, "", level)
  database = match(level, /`([^`]|``)*`\./) ? substr(level, RSTART, RLENGTH) "*" : ""
  for (i = 1; i <= count; i++) {
    column = match(items[i], /`.*`/) ? substr(items[i], RSTART, RLENGTH) : ""
    if (match(items[i], /^[A-Z_ ]*[A-Z]/)) privilege = substr(items[i], 1, RLENGTH)
    if (!has(privilege, column)) missing = 1
  }
  return !missing
}

!($2 in existing) { next }
$1 == "options" && $3 != "" && !has_all("ALTER USER " $2 $3) { print "ALTER USER " $2 $3 }
$1 ~ /^(privilege|member|denial|global)$/ && !has_all($NF) { print $NF }
