# shellcheck shell=bash
# Compares the server's accounts with the Backup's. It changes none.
#
# Reads: databases, ./index, the connection, and ./existing, which lists the Backup's accounts that the server had
# Leaves: a remark, from warn_of_missing_users
. "${0%/*}/../mysql/grantees.sh"

# MySQL spells these out.
DEFAULT_OPTIONS='REQUIRE NONE|ACCOUNT UNLOCK|PASSWORD [A-Z]+( INTERVAL| CURRENT)? DEFAULT'

without_defaults() { sed -E "/^options\t/s/ ($DEFAULT_OPTIONS)//g"; }

print_lacking_rights() {
  [ -s existing ] || return 0
  without_defaults <index >recorded
  read_accounts 1 | without_defaults | awk -f "${0%/*}/../mysql/lacking.awk" - is_backup=1 recorded
}

# A Backup of 0.11.0 or earlier has only the names of its users, and only an administrator can list the server's.
warn_of_missing_users() {
  local db missing
  for db in "${databases[@]}"; do indexed grantee "$db"; done >grantees
  [ -s grantees ] && format_rows '' %s 'SELECT user FROM mysql.user' >users 2>error || return 0
  missing=$(sort -u grantees | grep -vxFf users) || return 0
  remark warning "The server lacks these accounts, which had access at the time of the backup: $(listed "$missing")." \
    'This Backup holds no accounts. Run CREATE USER and GRANT for those that you need.'
}
