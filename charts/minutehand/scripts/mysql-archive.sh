# shellcheck shell=bash disable=SC2154,SC2016
# Reads DUMP. A dump of release 0.3.0 has no facts, so all that a restore depends on comes from the SQL itself.

# Runs the awk rules $1 on the header and the selected databases. The variable code is true inside a stored program.
# The database mysql is read only with SYSTEM. Otherwise, the file has-system says that it was selected.
# The time that mawk takes to read a line grows with the square of its length, so it gets pieces.
read_dump() {
  gzip -d <"$DUMP" | sed G | fold -b -w 262144 | awk -v OFS='\t' -v engine="${engine:-}" '
    { line = $0; while ((getline piece) > 0 && piece != "") line = line piece; $0 = line }
    /^DELIMITER ;;?$/ { code = $2 == ";;" }
    !code && /^-- Current Database: `/ {
      name = substr($0, 22); db = substr(name, 2, length(name) - 2); gsub(/``/, "`", db)
      skip = ENVIRON["DATABASE"] != "" && ENVIRON["DATABASE"] "" != db
      if (db == "mysql" && !skip && !ENVIRON["SYSTEM"]) { skip = 1; print "" >"has-system" }
    }
    skip { next }
    { row = !code && /^(INSERT INTO |\()/ }
    '"$1"
}

# Writes the file named contents, which `listed` reads, and sets names.
scan_dump() {
  read_dump '
    function list(kind, text) { if (!seen[kind, text]++) print kind, text }
    row {
      statement = (/^I/ ? 0 : statement) + length($0) + 1; if (statement > longest) longest = statement
      text += length($0); overhead += (1 + gsub(/\),\(/, "")) * 20 * (1 + keys); next
    }
    db == "" && sub(/^-- minutehand /, "") { sub(/ /, "\t"); print }
    db == "" && /^-- Server version/ { list("engine", /MariaDB/ ? "mariadb" : "mysql") }
    !code && /^\/\*!40000 DROP DATABASE / { list("replaces", db) }
    db == "" { next }
    { list("database", db) }
    /^(CREATE|\/\*!500|\/\*!501)/ && match($0, /DEFINER=[`"][^`"]*[`"](@[`"][^`"]*[`"])?/) {
      definer = substr($0, RSTART + 8, RLENGTH - 8); gsub(/"/, "`", definer); list("definer", definer)
      if (match($0, / (TRIGGER|FUNCTION|PROCEDURE|EVENT) /)) list("kind", db OFS substr($0, RSTART + 1, RLENGTH - 2))
    }
    /^\/\*!50(003|106) DROP (FUNCTION|PROCEDURE|PACKAGE|EVENT)/ { sub(/;;$/, ";"); list("drop", db OFS $0) }
    /^\/\*!50003 SET time_zone += \047[A-Za-z]/ { list("zone", $5) }
    !code && /^CREATE TABLE / { keys = 0; overhead += 114688 }
    !code && /^  ([A-Z]+ )?KEY [`"]/ { keys++ }
    END { printf "longest\t%.0f\ntext\t%.0f\noverhead\t%.0f\n", longest, text, overhead }' >contents 2>error ||
    fail "The dump cannot be read: $(cause)"
  mapfile -t names < <(listed database)
  [ ${#names[@]} != 0 ] || [ -f has-system ] || [ -z "${DATABASE:-}" ] || fail "The Backup has no database $DATABASE"
}
# A class's own dump command may hold only some tables, or lack the headings. Replacing its databases would lose the rest.
has_whole_databases() { listed replaces | grep . >/dev/null || [ -n "$(listed account)" ]; }
load_as_written() { SYSTEM=1 read_dump '{ print }' | client 2>error; }
listed() { # KIND [DATABASE]
  KEY=$1$'\t'${2:+$2$'\t'} awk 'index($0, ENVIRON["KEY"]) == 1 { print substr($0, length(ENVIRON["KEY"]) + 1) }' contents
}

# Prints the SQL to load, which keeps each database. Objects of the account STANDS_FOR go to the user.
statements() {
  read_dump '
    # mariadb-dump writes the values of generated columns, which MySQL rejects.
    function print_defaults(   parts, count, i, bare, inside, column) {
      count = split(substr($0, 2, length($0) - 3), parts, ",")
      for (i = 1; i <= count; i++) {
        if (!inside) column++
        if (!(column in generated)) printf "%s%s", (i > 1 ? "," : "("), parts[i]
        else if (!inside) printf "%sDEFAULT", (i > 1 ? "," : "(")
        bare = parts[i]; gsub(/\\./, "", bare); inside = (inside + gsub(/\047/, "", bare)) % 2
      }
      print substr($0, length($0) - 1)
    }
    row && rejected && /^INSERT/ && (at = index($0, " VALUES (")) { print substr($0, 1, at + 6); $0 = substr($0, at + 8) }
    row { if (rejected && /^\(.*\)[,;]$/) print_defaults(); else print; next }
    !code && /^CREATE TABLE / { columns = rejected = 0; split("", generated) }
    !code && /^  `/ && ++columns && / GENERATED ALWAYS AS / && engine != ENVIRON["FORMAT"] { generated[columns] = rejected = 1 }
    !code && /^(\/\*!40000 DROP DATABASE|LOCK TABLES) / { next }
    !code && sub(/^CREATE DATABASE \/\*!32312 IF NOT EXISTS\*\//, "ALTER DATABASE") { print "/*M!100500 ALTER DATABASE " name " COMMENT \047\047 */;" }
    ENVIRON["STANDS_FOR"] != "" && (at = index($0, own = "DEFINER=" ENVIRON["STANDS_FOR"])) {
      $0 = substr($0, 1, at + 7) "CURRENT_USER" substr($0, at + length(own))
    }
    { print }'
}
