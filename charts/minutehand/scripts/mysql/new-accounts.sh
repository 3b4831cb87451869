# shellcheck shell=bash disable=SC2016
# Creates the Backup's accounts that the server lacks, and changes no other. A view needs its definer, so they are
# created before the load, but locked. A grant on a table needs that table, so they are completed after the load.
# Until then each has a mark, by which the next attempt knows an account that a killed one has left incomplete.
#
# Reads: databases, ./index, PASSWORDS and the connection. Statements have the client's escapes until they run.
# Leaves: the accounts, and remarks with the statements that are left to the user
. "${0%/*}/../shared/accounts.sh"

MARK="SELECT ON \`$OWN\`.*"
# MySQL spells these out.
DEFAULT_OPTIONS='REQUIRE NONE|ACCOUNT UNLOCK|PASSWORD [A-Z]+( INTERVAL| CURRENT)? DEFAULT'
# The accounts to complete, and those of them that this attempt has created.
new_accounts=()
created_accounts=()
# The clause IDENTIFIED of each account whose hash this restore may use.
declare -A passwords

# MariaDB's GRANT would otherwise create a missing account, without a password.
administer() { printf '%s\n%b;\n' '/*M! SET sql_mode = NO_AUTO_CREATE_USER */;' "$1" | sql 2>error; }

is_role() { [[ $1 != *[\`\']@[\`\']* ]]; }

read_passwords() {
  local identity encoded line
  identity=$(data_identity)
  while read -r encoded; do
    line=$(printf %s "$encoded" | base64 -d)
    passwords[${line%%$'\t'*}]=${line#*$'\t'}
  done < <(usable_passwords "$identity" "${DB_HOST:-}")
}

grants_of() { printf 'SHOW GRANTS FOR %b' "$1" | sql 2>/dev/null; }

is_marked() { [[ $(grants_of "$1") == *"GRANT $MARK TO $(printf %b "$1")"* ]]; }

# The server takes the account with the most specific host. A new one that is locked could shut a present one out.
would_shadow() {
  local name=$1
  [[ ${passwords[$name]+usable} == '' && $name != *@?%? ]] && ! is_role "$name" && grep -qFe "${name%@*}@" present
}

# Prints all that creates an account, with a placeholder for its password.
print_creation() {
  local name=$1 kind
  if is_role "$name"; then
    echo "CREATE ROLE $name"
  else
    echo "CREATE USER $name IDENTIFIED BY '...'$(indexed options "$name" | sed -E "s/ ($DEFAULT_OPTIONS)//g")"
  fi
  indexed member "$name" | cut -f 2
  for kind in privilege global; do indexed $kind "$name"; done
}

# The delimiter makes the client send both statements at once, so that a kill cannot come between them.
create_account() {
  local name=$1 create="CREATE ROLE $1"
  if ! is_role "$name"; then
    create="CREATE USER $name IDENTIFIED BY 'Aa1-$(head -c 21 /dev/urandom | base64)' ACCOUNT LOCK"
  fi
  if printf 'DELIMITER ;;;;\n%b;;;;\n' "$create; SELECT 1; GRANT $MARK TO $name" | sql >is-created 2>error; then
    new_accounts+=("$name")
    created_accounts+=("$name")
    return
  fi
  # Error 1396 tells a login that cannot list the accounts that this one exists.
  if grep -q '^ERROR 1396' error; then return 0; fi
  # This login may create accounts, but not grant.
  if [ -s is-created ]; then drop_account "$name"; fi
  print_creation "$name" >>uncreated
}

drop_account() { if is_role "$1"; then administer "DROP ROLE $1"; else administer "DROP USER $1"; fi; }

# A role that the server had already must not bring global privileges, or other roles that may have some.
is_harmless_role() {
  local role=$1 grants
  grants=$(grants_of "$role") || return
  grants=$(printf %s "$grants" | sed -E '/^GRANT USAGE ON \*\.\* TO [^ ]+$/d')
  is_marked "$role" || [[ ! $grants =~ GRANT\ (\`|PROXY\ )|\ ON\ (\*|\`mysql\`|\`%\`)\. ]]
}

# Prints the statements that fail, and those that it must not run.
grant_privileges() {
  local name=$1 role statement
  indexed member "$name" | while IFS=$'\t' read -r role statement; do
    { is_harmless_role "$role" && administer "$statement"; } || printf '%s\n' "$statement"
  done
  indexed privilege "$name" | while IFS= read -r statement; do
    administer "$statement" || printf '%s\n' "$statement"
  done
}

# A view loads only if its definer may use what it selects. That right may come from a grant that cannot be made yet.
# Prints the statements that fail.
change_loan() { # GRANT TO ACCOUNT, or REVOKE FROM ACCOUNT
  local db statement
  is_indexed definer "$3" || return 0
  for db in "${databases[@]}"; do
    statement="$1 SELECT, EXECUTE, SHOW VIEW ON $(identifier "${db//\\/\\\\}").* $2 $3"
    administer "$statement" || printf '%s\n' "$statement"
  done
}

begin_accounts() {
  local db name names
  # That database has all accounts.
  if [ -f has-system ]; then return 0; fi
  for db in "${databases[@]}"; do indexed holder "$db"; done | sort -u >holders
  [ -s holders ] || return 0
  mapfile -t names <holders
  list_accounts >present
  read_passwords
  for name in "${names[@]}"; do
    if grep -qxFe "$name" present; then
      if is_marked "$name"; then new_accounts+=("$name"); fi
    elif would_shadow "$name"; then
      print_creation "$name" >>uncreated
    else
      uninterrupted create_account "$name"
    fi
  done
  for name in "${new_accounts[@]}"; do
    grant_privileges "$name"
    change_loan GRANT TO "$name"
  done >/dev/null
}

drop_new_accounts() {
  local name
  for name in "${created_accounts[@]}"; do drop_account "$name"; done
}

# Prints the statement that sets the password, if that is left to the user. An account that was locked stays so.
open_account() {
  local name=$1 options unlock=' ACCOUNT UNLOCK'
  if is_role "$name"; then return 0; fi
  options=$(indexed options "$name")
  if [[ $options == *' ACCOUNT LOCK'* ]]; then unlock=''; fi
  # The error of a statement with a hash can quote it.
  if [[ ${passwords[$name]+usable} ]] &&
    printf 'ALTER USER %b' "$name${passwords[$name]}$options" | sql 2>/dev/null; then
    if [ -n "$unlock" ]; then administer "ALTER USER $name$unlock" || echo "ALTER USER $name$unlock"; fi
    return
  fi
  options=${options/ ACCOUNT UNLOCK/}
  if [ -n "$options" ]; then administer "ALTER USER $name$options" || echo "ALTER USER $name$options"; fi
  if [ -n "$unlock" ]; then echo "ALTER USER $name IDENTIFIED BY '...'$unlock"; fi
}

leave_to_user() {
  local file=$1 kind=$2 text=$3 statement
  [ -s "$file" ] || return 0
  while IFS= read -r statement; do printf '%b;\n' "$statement"; done <"$file" | tee statements
  remark "$kind" "$text $(fit_statements $((485 - ${#text})) <statements)"
}

finish_accounts() {
  local name
  for name in "${new_accounts[@]}"; do
    change_loan REVOKE FROM "$name"
    grant_privileges "$name"
    indexed global "$name"
    open_account "$name" >>locked
  done >ungranted
  for name in "${new_accounts[@]}"; do
    administer "REVOKE $MARK FROM $name" || echo "REVOKE $MARK FROM $name" >>ungranted
  done
  leave_to_user locked warning 'New accounts are locked until you set their passwords:'
  leave_to_user ungranted warning 'New accounts lack global privileges, or others that the restore could not grant:'
  leave_to_user uncreated warning 'The restore could not create accounts of the Backup. If they are missing, run:'
  if [ ${#new_accounts[@]} != 0 ]; then
    remark note "The restore created these accounts: $(listed "$(printf '%s\n' "${new_accounts[@]}")")."
  fi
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
