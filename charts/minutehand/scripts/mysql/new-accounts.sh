# shellcheck shell=bash disable=SC2016
# Creates the Backup's accounts that the server lacks, and changes no other. A view needs its definer, so they are
# created before the load, but locked. A grant on a table needs that table, so they are completed after the load.
# Until then each has a mark, by which the next attempt knows an account that a killed one has left incomplete.
#
# Reads: databases, ./index, PASSWORDS and the connection. Statements have the client's escapes until they run.
# Leaves: the accounts, and remarks with the statements that are left to the user
. "${0%/*}/../mysql/existing-accounts.sh"

MARK="SELECT ON \`$OWN\`.*"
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
  for kind in privilege global denial; do indexed $kind "$name"; done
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

# Runs an account's statements of one kind, and prints those that fail.
run_recorded() { # KIND ACCOUNT
  local statement
  indexed "$1" "$2" | while IFS= read -r statement; do administer "$statement" || printf '%s\n' "$statement"; done
}

# Prints the statements that fail, and those that it must not run.
grant_privileges() {
  local name=$1 role statement
  indexed member "$name" | while IFS=$'\t' read -r role statement; do
    { is_harmless_role "$role" && administer "$statement"; } || printf '%s\n' "$statement"
  done
  run_recorded privilege "$name"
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
  {
    for db in "${databases[@]}"; do indexed holder "$db"; done
    if [ "${DATABASE:-*}" = '*' ]; then indexed unrelated; fi
  } | sort -u >holders
  [ -s holders ] || return 0
  mapfile -t names <holders
  list_accounts >present
  read_passwords
  for name in "${names[@]}"; do
    if [ "$name" = PUBLIC ] || grep -qxFe "$name" present; then
      if is_marked "$name"; then new_accounts+=("$name"); else printf '%s\n' "$name" >>existing; fi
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

# Prints the denials of an account and its roles, and the memberships through which they reach it.
print_denials() {
  local name=$1 role statement
  indexed denial "$name"
  indexed member "$name" | while IFS=$'\t' read -r role statement; do
    if is_role "$role" && print_denials "$role" | grep .; then printf '%s\n' "$statement"; fi
  done
}

# Adds the statements that are left to the user to ./locked, or to ./undenied if the account lacks a denial.
# An account that was locked stays so.
open_account() {
  local name=$1 options unlock=' ACCOUNT UNLOCK' denials left=locked
  if is_role "$name"; then return 0; fi
  options=$(indexed options "$name")
  if denials=$({ print_denials "$name" && print_denials PUBLIC; } | grep -xFf ungranted -f lacking); then
    printf '%s\n' "$denials" >>undenied
    left=undenied
  fi
  if [[ $options == *' ACCOUNT LOCK'* ]]; then unlock=''; fi
  options=${options/ ACCOUNT UNLOCK/}
  # The error of a statement with a hash can quote it.
  if [[ ${passwords[$name]+usable} ]] &&
    printf 'ALTER USER %b' "$name${passwords[$name]}$options" | sql 2>/dev/null; then
    if [ -z "$unlock" ] || { [ -z "$denials" ] && administer "ALTER USER $name$unlock"; }; then return 0; fi
    echo "ALTER USER $name$unlock" >>$left
    return
  fi
  if [ -n "$options" ]; then administer "ALTER USER $name$options" || echo "ALTER USER $name$options" >>$left; fi
  if [ -n "$unlock" ]; then echo "ALTER USER $name IDENTIFIED BY '...'$unlock" >>$left; fi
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
    run_recorded denial "$name"
  done >ungranted
  print_lacking_rights >lacking
  for name in "${new_accounts[@]}"; do
    open_account "$name"
    administer "REVOKE $MARK FROM $name" || echo "REVOKE $MARK FROM $name" >>ungranted
  done
  leave_to_user undenied warning 'New accounts are locked, because they lack a DENY that they had. Run:'
  leave_to_user locked warning 'New accounts are locked until you set their passwords:'
  leave_to_user ungranted warning 'New accounts lack global privileges, or others that the restore could not grant:'
  leave_to_user lacking warning 'Existing accounts lack grants or options that they had. Run what they need:'
  leave_to_user uncreated warning 'The restore could not create or check accounts of the Backup. Run what is missing:'
  if [ ${#new_accounts[@]} != 0 ]; then
    remark note "The restore created these accounts: $(listed "$(printf '%s\n' "${new_accounts[@]}")")."
  fi
}
