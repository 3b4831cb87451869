# shellcheck shell=bash disable=SC2034,SC2016
# What the steps for MariaDB and MySQL share. FORMAT names the image's programs, and engine the server.
export LC_ALL=C MYSQL_PWD=${DB_PASSWORD:-}

# A restore's own objects start with OWN. A database has the view JOURNAL while it is half restored.
OWN=minutehand_restore JOURNAL=minutehand_restore
IS_OWN="left(table_name, ${#OWN}) = '$OWN'"
# The settings that decide whether a dump loads.
SETTINGS='max_allowed_packet|lower_case_table_names|log_bin|log_bin_trust_function_creators|binlog_format|sql_mode|secure_timestamp'
SETTINGS+='|innodb_(page_size|strict_mode|default_row_format|force_primary_key)|sql_require_primary_key|explicit_defaults_for_timestamp'

. "${0%/*}/connection.sh"
. "${0%/*}/mysql-tls.sh"
options=(--default-character-set=utf8mb4 --max-allowed-packet=1G) quiet=()
if [ "$FORMAT" = mariadb ]; then
  quiet=(--skip-print-query-on-error)
else
  options+=(--get-server-public-key)
fi

fail() {
  echo "$1" >&2
  exit 1
}
. "${0%/*}/mysql-session.sh"
# A server that was upgraded to MySQL 8.4 can have foreign keys that it would reject as new ones.
ANY_KEY='/*!80400 , restrict_fk_on_non_standard_key = 0 */'
SESSION="SET NAMES utf8mb4, sql_mode = '', autocommit = 1, foreign_key_checks = 0, group_concat_max_len = 1073741824,
  lock_wait_timeout = ${LOCK_TIMEOUT_SECONDS:-30} /*M!100304 , system_versioning_alter_history = KEEP */ $ANY_KEY;"
# Runs the SQL $1, or standard input, in the database $db if that is set.
sql() { { echo "$SESSION" && use_database && if [ $# = 0 ]; then cat; else printf '%s\n' "$1"; fi; } | client --raw; }
# The option --database would fail before the check of the server, on a replica that lacks the database.
use_database() { [ -z "${db:-}" ] || echo "USE $(identifier "$db");"; }
identifier() { printf '`%s`' "${1//\`/\`\`}"; }
literal() { printf "convert(from_base64('%s') USING utf8mb4)" "$(printf %s "$1" | base64 -w0)"; }
# Prints an SQL expression that quotes the name in the column $1.
quoted() { printf "concat('\`', replace(%s, '\`', '\`\`'), '\`')" "$1"; }
# Prints the server's error, from the file named error.
cause() { { grep -a ^ERROR error || tail -n 1 error; } | sed -E '1!d; s/ \([0-9A-Z]{5}\)( at line [0-9]+)?//; s/\.$//' | cut -c -220; }

# Chooses the server of this run.
connect() {
  if find_primary_pod is_primary_at; then set_host "$DB_HOST"; fi
  if ! choose_server 2>error && ! { grep -q '^ERROR 2026' error && try_other_names; }; then
    if [ -n "${DB_CA_FILE:-}" ] && grep -q '^ERROR 2026' error; then fail "$(cause). $(tls_advice)"; fi
    grep -q '^ERROR 1045' error || fail "$(cause)"
    fail "$(cause). $(login_advice)"
  fi
  read_account
}

# Sets engine, and account as a dump spells it. Writes the user's privileges to the file named grants.
read_account() {
  local answer
  answer=$(sql 'SELECT version(), current_user()' 2>error) || fail "$(cause)"
  account=${answer#*$'\t'} engine=mysql
  account=$(identifier "${account%@*}")@$(identifier "${account##*@}")
  [[ $answer != *MariaDB*$'\t'* ]] || engine=mariadb
  [ "$FORMAT $engine" != 'mysql mariadb' ] || fail 'The server is MariaDB. Use the class mariadb for it.'
  [ $engine = mariadb ] || SESSION+=' /*!80003 SET information_schema_stats_expiry = 0 */;'
  # What follows TO can hold a password's hash.
  sql 'SHOW GRANTS' | sed -nE 's/^GRANT ([A-Z_, ]+) ON ((\*|`([^`]|``)+`)\.\*) TO .*/\1\t\2/p' >grants
}

# Whether the user has the privilege $1 on all of the database $2, or else on the whole server.
may() {
  local list level
  while IFS=$'\t' read -r list level; do
    [[ ,${list//, /,}, == *,"$1",* || $list == 'ALL PRIVILEGES' ]] || continue
    [ "$level" != '*.*' ] || return 0
    # A grant names databases by a LIKE pattern.
    # shellcheck disable=SC2053
    [[ $# == 1 || "$(identifier "$2").*" != $(sed 's/[][*?]/\\&/g; s/%/*/g; s/\\_/\n/g; s/_/?/g; s/\n/_/g' <<<"$level") ]] || return 0
  done <grants
  return 1
}

is_half_restored() { [ "$(sql "SELECT count(*) FROM information_schema.tables WHERE table_schema = database() AND table_name = '$JOURNAL'")" = 1 ]; }
put_back_command() { printf "%s -Nre 'SELECT script FROM %s' %q | %s -c --binary-mode %q" "$engine" $JOURNAL "$1" "$engine" "$1"; }
replica_status() { client --column-names --vertical <<<"SHOW $([ "$engine" = mysql ] && echo REPLICA || echo ALL SLAVES) STATUS"; }
