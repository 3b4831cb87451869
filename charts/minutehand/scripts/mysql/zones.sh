# shellcheck shell=bash disable=SC2016
# Keeps the values that a server computes from times: generated columns, their indexes, and functional indexes. These
# depend on the time zone of the session that wrote each row, and a dump loads in UTC. The server does not record that
# zone, so this looks for one in which the present values result. zones.awk makes the dump load the table in that zone.
#
# Reads: engine, the connection and ./dump.gz
# Leaves: ./dump.gz, ./zones, and a record for each table that no zone reproduces

# The search for an unusual zone can read a table many times.
SEARCH_SECONDS=120

# MySQL's catalog has encoded each expression as UTF-8 twice.
expression_in() {
  local column=$1 decoded=NULL
  if [ "$engine" = mysql ]; then decoded="convert(cast(convert($column USING latin1) AS binary) USING utf8mb4)"; fi
  echo "coalesce($decoded, $column, '')"
}

# Prints a line for each column and each part of an index, of the tables that compute anything. probes.awk describes it.
list_computations() {
  local db=$1 table name computing="SELECT hex(table_name) FROM information_schema.columns
    WHERE table_schema = database() AND generation_expression NOT IN ('', 'ROW START', 'ROW END')
    /*!80013 UNION SELECT hex(table_name) FROM information_schema.statistics
      WHERE table_schema = database() AND expression IS NOT NULL */"
  sql_in "$db" "SELECT table_name $TABLES AND $HAS_DUMPED_ROWS AND hex(table_name) IN ($computing)" >computing-tables
  while IFS= read -r table; do
    name=${table//\\/\\\\}
    name="'${name//\'/\'\'}'"
    printf 'SELECT %s;\n' "'table', $(literal "$(identifier "$db").$(identifier "$table")")"
    echo "SELECT 'column', $(quoted column_name), column_type, extra, $(expression_in generation_expression)
      FROM information_schema.columns WHERE table_schema = database() AND table_name = $name
      ORDER BY ordinal_position;
      SELECT 'part', $(quoted index_name), coalesce($(quoted column_name), ''), ''
        /*!80013 , $(expression_in expression) */
      FROM information_schema.statistics WHERE table_schema = database() AND table_name = $name
        AND index_type = 'BTREE' /*!80000 AND is_visible = 'YES' */ /*M!100600 AND ignored = 'NO' */
      ORDER BY index_name, seq_in_index;"
  done <computing-tables >computation-queries
  if [ -s computation-queries ]; then sql_in "$db" <computation-queries; fi
}

# Prints an expression for the present offset of the session's zone, such as +01:00.
OFFSET="concat(if(now() < utc_timestamp(), '-', '+'),
  time_format(sec_to_time(abs(timestampdiff(SECOND, utc_timestamp(), now()))), '%H:%i'))"

# An offset comes before the name of its zone, because every server knows it.
list_usual_zones() { sql "SET time_zone = @@global.time_zone; SELECT $OFFSET; SELECT @@time_zone; SELECT '+00:00'"; }

# Prints the offsets in use, and a name for each set of rules for daylight saving time, if the user may read those.
list_other_zones() {
  printf '%s\n' +{01..13}:00 -{01..11}:00 +{03,04,05,06,09,10}:30 -0{2,3}:30 +05:45
  sql 'SELECT min(name) FROM mysql.time_zone_name JOIN (
      SELECT time_zone_id, group_concat(transition_time ORDER BY transition_time) rules FROM mysql.time_zone_transition
      WHERE transition_time BETWEEN 1e9 AND unix_timestamp() GROUP BY time_zone_id
      HAVING max(transition_time) > unix_timestamp() - 4e7) z USING (time_zone_id)
    WHERE name LIKE "%/%" GROUP BY rules' 2>/dev/null || true
}

# Whether the server computes the table's present values in this zone.
fits_zone() {
  local zone=$1 probes=$2 answer
  answer=$({ snapshot_start && echo "SET time_zone = '$zone', sql_mode = ALLOW_INVALID_DATES; $probes"; } |
    client 2>error) || return
  [ "$answer" = 1 ]
}

# Prints the first zone on standard input that fits, or nothing.
find_zone() {
  local probes=$1 deadline=$2 zone
  while read -r zone && ((SECONDS < deadline)); do
    if fits_zone "$zone" "$probes"; then
      echo "$zone"
      return
    fi
  done
}

# Prints an expression that tells zones apart: the time in the zone in each month of several years.
print_rules() {
  local zone=$1 year month times=''
  for year in 2005 2015 2025; do
    for month in 01-15 03-20 07-15 10-30; do times+=", convert_tz('$year-$month', '+00:00', '$zone')"; done
  done
  echo "concat_ws(' '$times)"
}

# Prints the line of ./zones for a table: its name, an expression for the zone to load it in, and one that is true if
# that zone is wrong. Another server may lack a zone, or have another one as SYSTEM. It then uses today's offset.
describe_zone() {
  local table=$1 zone=$2 rules answer differs
  if [[ $zone == [+-]* ]]; then
    printf "%s\t'%s'\tFALSE\n" "$table" "$zone"
    return
  fi
  rules=$(print_rules "$zone")
  answer=$(sql "SET time_zone = '$zone'; SELECT $OFFSET, crc32($rules)")
  differs="crc32($rules) <> ${answer#*$'\t'}"
  printf "%s\tif(%s, '%s', '%s')\t%s\n" "$table" "$differs" "${answer%$'\t'*}" "$zone" "$differs"
}

keep_computed_values() {
  local db table probes zone
  for db in "$@"; do list_computations "$db"; done >computations
  awk -v engine="$engine" -f "${0%/*}/../mysql/probes.awk" computations >probe-queries
  [ -s probe-queries ] || return 0
  list_usual_zones | awk '!seen[$0]++' >usual-zones
  while IFS=$'\t' read -r table probes; do
    zone=$(find_zone "$probes" $((SECONDS + 86400)) <usual-zones)
    if [ -z "$zone" ]; then
      list_other_zones >other-zones
      zone=$(find_zone "$probes" $((SECONDS + SEARCH_SECONDS)) <other-zones)
    fi
    if [ -z "$zone" ]; then
      record uncertain "A restore changes generated values or index entries of ${table//\`/}, because no" \
        'single time zone gives all of them. Let all sessions use one zone, and rebuild the table in it:' \
        "ALTER TABLE $table FORCE, ALGORITHM = COPY."
      printf "%s\t'%s'\tTRUE\n" "$table" "$(head -n 1 usual-zones)"
    elif [ "$zone" != +00:00 ]; then
      describe_zone "$table" "$zone"
    fi
  done <probe-queries >zones
  if [ -s zones ]; then edit_dump -v staging="$STAGING" -f "${0%/*}/../mysql/zones.awk"; fi
}
