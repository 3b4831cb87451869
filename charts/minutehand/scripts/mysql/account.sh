# shellcheck shell=bash disable=SC2016
# Finds out which server and account the login leads to, and what the account may do.
#
# Reads: FORMAT
# Leaves, all from read_account:
#   engine    mariadb or mysql. It differs from FORMAT if MariaDB's programs connect to MySQL.
#   account   the account as a dump spells it, such as `app`@`%`
#   ./grants  a line for each grant: its privileges, a tab, and *.* or `DATABASE`.*

read_account() {
  local answer user
  answer=$(sql 'SELECT version(), current_user()' 2>error) || fail "$(cause)"
  user=${answer#*$'\t'}
  account=$(identifier "${user%@*}")@$(identifier "${user##*@}")
  if [[ $answer != *MariaDB*$'\t'* ]]; then
    engine=mysql
  elif [ "$FORMAT" = mysql ]; then
    fail 'The server is MariaDB. Use the class mariadb for it.'
  else
    engine=mariadb
  fi
  # The text after TO can hold a password's hash.
  sql 'SHOW GRANTS' | sed -nE 's/^GRANT ([A-Z_, ]+) ON ((\*|`([^`]|``)+`)\.\*) TO .*/\1\t\2/p' >grants
}

# Whether the level of a grant includes a database. The level is a LIKE pattern, which this turns into a glob.
level_includes() {
  local level=$1 db=$2 glob
  # A newline holds the place of an escaped underscore while the other underscores become wildcards.
  glob=$(sed 's/[][*?]/\\&/g; s/%/*/g; s/\\_/\n/g; s/_/?/g; s/\n/_/g' <<<"$level")
  # shellcheck disable=SC2053
  [[ "$(identifier "$db").*" == $glob ]]
}

# Whether the account has a privilege on all of a database. Without a database, it asks about the whole server.
may() {
  local privilege=$1 db=${2:-} list level
  while IFS=$'\t' read -r list level; do
    if [[ ,${list//, /,}, != *,"$privilege",* && $list != 'ALL PRIVILEGES' ]]; then continue; fi
    if [ "$level" = '*.*' ]; then return 0; fi
    if [ $# = 2 ] && level_includes "$level" "$db"; then return 0; fi
  done <grants
  return 1
}

# Prints a number that identifies the data directory, or nothing. MySQL keeps a UUID there. MariaDB creates this table
# with it, and a copy of the files keeps the time. A login without privileges on the table gets no row.
data_identity() {
  local query="SELECT unix_timestamp(create_time) FROM information_schema.tables
    WHERE table_schema = 'mysql' AND table_name = 'global_priv'"
  if [ "$engine" = mysql ]; then query='SELECT conv(left(sha2(@@server_uuid, 256), 15), 16, 10)'; fi
  sql "$query" 2>error || true
}

# Prints each account and role as SHOW GRANTS spells it, with the client's escapes. Most logins see only themselves.
list_accounts() {
  local is_role=FALSE
  if [ "$engine" = mariadb ]; then is_role="is_role = 'Y'"; fi
  { session_start '' && echo "SELECT concat($(quoted user), if($is_role, '', concat('@', $(quoted host))))
    FROM mysql.user"; } | client 2>error || printf '%s\n' "${account//\\/\\\\}"
}

# A role of MariaDB has only grants, and a login can lack the right to either statement, so errors are ignored.
show_accounts() {
  local name
  {
    session_start ''
    echo 'SET sql_quote_show_create = ON /*!80017 , print_identified_with_as_hex = ON */;'
    list_accounts | while IFS= read -r name; do
      printf 'SHOW CREATE USER %b;\nSHOW GRANTS FOR %b;\n' "$name" "$name"
    done
    echo '/*M!101100 SHOW GRANTS FOR PUBLIC */;'
  } | client --force 2>/dev/null || true
}
