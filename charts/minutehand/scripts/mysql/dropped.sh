# shellcheck shell=bash disable=SC2016
# Finds the columns that a migration has dropped before the dump could read them. MariaDB gives the dump the rows of its
# snapshot, but the current definitions. Data that a migration moves to another column or table is then in neither.
#
# Reads: FORMAT, the connection, and ./dump.gz
# Leaves: ./columns and ./definition-times

# Prints "POSITION TYPE `DATABASE`.`TABLE`.`COLUMN`" for the tables of these databases. The position and the type
# distinguish a column from a new one that has taken its name.
list_columns() {
  local db
  for db in "$@"; do
    echo "USE $(identifier "$db");"
    echo "SELECT ordinal_position, substring_index(column_type, ' ', 1), table_schema, table_name, column_name
      FROM information_schema.columns WHERE table_schema = database() AND NOT $IS_OWN
        AND table_name NOT IN (SELECT table_name $TABLES AND table_type IN ('VIEW', 'SEQUENCE'));"
  done | sql | sed 's/`/``/g; s/\t/ /; s/\t/ `/; s/\t/`.`/g; s/$/`/'
}

# Prints the same for the dump. Lines of rows can be very long, so they are cut first.
list_dumped_columns() {
  gzip -d <dump.gz | cut -c -4000 | awk '
    !/^(USE|CREATE TABLE| ) `/ || !match($0, /`([^`]|``)*`/) { next }
    { name = substr($0, RSTART, RLENGTH) }
    /^USE/ { db = name }
    /^CREATE/ { table = name; position = 0 }
    /^ / {
      type = substr($0, RSTART + RLENGTH + 1)
      sub(/ .*|,$/, "", type)
      print ++position, type, db "." table "." name
    }'
}

# Prints the lines of a file that standard input lacks.
lines_only_in() { awk 'FILENAME == "-" { seen[$0]; next } !($0 in seen)' - "$1"; }

# Prints "DATABASE.TABLE", a tab, and the time of the table's last ALTER TABLE, which MariaDB reports as its creation.
list_definition_times() {
  local db
  [ "$FORMAT" = mariadb ] || return 0
  for db in "$@"; do
    echo "USE $(identifier "$db");"
    echo "SELECT concat(table_schema, '.', table_name), create_time $TABLES AND engine = 'InnoDB';"
  done | sql
}

remember_columns() {
  list_definition_times "$@" >definition-times
  list_columns "$@" >columns
}

# Prints the tables that were altered since. Only this shows a new column with an old one's name, type and position.
find_altered_tables() {
  list_definition_times "$@" |
    awk -F '\t' 'FILENAME != "-" { old[$1] = $2; next } $1 in old && old[$1] != $2 { print $1 }' definition-times -
}

# Prints one remembered column that neither these databases nor the dump have.
find_dropped_column() {
  list_columns "$@" | lines_only_in columns >dropped
  if [ -s dropped ]; then list_dumped_columns | lines_only_in dropped | sed -n 1p | cut -d ' ' -f 3-; fi
}
