# shellcheck shell=bash
# Records the accounts that have rights on a backup's databases, or all if it has all databases, as far as the login
# can read them.
#
# Reads: engine and the connection
# Leaves: the facts that grantees.awk describes, and the hashes in PASSWORDS
. "${0%/*}/../shared/accounts.sh"

read_accounts() { show_accounts | awk -v engine="$engine" -v all="$1" -f "${0%/*}/../mysql/grantees.awk"; } # ALL

# The hashes stay in memory, until keep_passwords has them.
describe_accounts() {
  local identity=$1 all=0 lines line
  shift
  if selects_all; then all=1; fi
  printf '%s\n' "$@" >backed-up
  lines=$(read_accounts $all)
  printf '%s\n' "$lines" | sed -n '/^password\t/d; s/\t/ /; s/^./-- minutehand &/p' >>facts
  printf '%s\n' "$lines" | sed -n 's/^password\t//p' | while IFS= read -r line; do
    printf %s "$line" | base64 -w0 && echo
  done | keep_passwords "$identity"
}
