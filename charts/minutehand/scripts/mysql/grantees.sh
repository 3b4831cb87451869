# shellcheck shell=bash
# Records the accounts that have rights on a backup's databases, as far as the login can read them.
#
# Reads: engine and the connection
# Leaves: the facts that grantees.awk describes, and the hashes in PASSWORDS
. "${0%/*}/../shared/accounts.sh"

# A role of MariaDB has only grants, and a login can lack the right to either statement, so errors are ignored.
show_accounts() {
  local name
  {
    session_start ''
    echo '/*!80017 SET print_identified_with_as_hex = ON */;'
    list_accounts | while IFS= read -r name; do
      printf 'SHOW CREATE USER %b;\nSHOW GRANTS FOR %b;\n' "$name" "$name"
    done
  } | client --force 2>/dev/null || true
}

# The hashes stay in memory, until keep_passwords has them.
describe_accounts() {
  local identity=$1 lines line
  shift
  printf '%s\n' "$@" >backed-up
  lines=$(show_accounts | awk -v engine="$engine" -f "${0%/*}/../mysql/grantees.awk")
  printf '%s\n' "$lines" | sed -n '/^password\t/d; s/\t/ /; s/^./-- minutehand &/p' >>facts
  printf '%s\n' "$lines" | sed -n 's/^password\t//p' | while IFS= read -r line; do
    printf %s "$line" | base64 -w0 && echo
  done | keep_passwords "$identity"
}
