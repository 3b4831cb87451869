# shellcheck shell=bash
# Decides which databases a backup holds.
#
# Reads: DATABASES, which is a list with commas, or else * or empty for all
# Leaves: the array `databases` and ./visible, both from select_databases, and records of the databases left out

selects_all() { [ "${DATABASES:-*}" = '*' ]; }

sees_all() { may SELECT || may 'SHOW DATABASES'; }

select_databases() {
  local name
  # The server lists every directory of its volume, such as lost+found.
  sql 'SHOW DATABASES' | sed -E '/^(mysql|sys|(information|performance)_schema|lost\+found|#mysql50#.*)$/d' >visible
  if [ ! -s visible ] && sees_all; then mark_no_database; fi
  if selects_all; then
    cp visible selected
    if ! sees_all; then
      record uncertain "The user $DB_USER cannot see whether the server has other databases." \
        "Name those to back up in the Plan's parameter databases, or back up as root."
    fi
  else
    tr , '\n' <<<"$DATABASES" | sed 's/^ *//; s/ *$//; /^$/d' | awk '!seen[$0]++' >selected
    while IFS= read -r name; do
      grep -qxFe "$name" selected || record excluded "database $name"
    done <visible
    # Another Plan's databases may exist, as after its restore. The server may ignore the case of names.
    if ! grep -qixFf selected visible && sees_all; then mark_no_database; fi
  fi
  mapfile -t databases <selected
  [ ${#databases[@]} != 0 ] || fail "The server has no database that the user $DB_USER can see"
}

size_of() { sql_in "$1" "SELECT coalesce(sum(data_length + index_length), 0) $TABLES"; }

# Handles the error in ./error. Only a database that the Plan does not name, and that denies access, may be left out.
skip_unreadable() {
  local db=$1
  if ! selects_all || ! grep -q '^ERROR 1044' error; then
    fail "$(cause). The user $DB_USER sees the databases $(paste -sd, visible | cut -c -200)"
  fi
  record missing "The user $DB_USER cannot read the database $db." \
    "Back up as root, or name those to back up in the Plan's parameter databases."
}

# A Backup of a half-restored database would look complete.
require_whole() {
  local db=$1
  if is_half_restored "$db"; then
    fail "A restore of $db is running or was interrupted." \
      "Let it finish, run it again, or put the old data back with: $(put_back_command "$db")"
  fi
}
