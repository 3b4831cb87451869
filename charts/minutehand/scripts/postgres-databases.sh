#!/usr/bin/env bash
# Runs the script $1 for each database. If a Secret names the only database, ./dump is its dump. Otherwise, ./dump is a
# tar file with a directory for each database, which has the files name, dump and roles.
# shellcheck source-path=SCRIPTDIR
. "${0%/*}/postgres-common.sh"
. "${0%/*}/connection.sh"
. "${0%/*}/contents.sh"
. "${0%/*}/postgres-tls.sh"
trap on_exit EXIT
script=$1 step=${1##*-}
step=${step%.sh}

# Variables from the restore Secret win.
[ "${PGUSER:-}:${PGPASSWORD:-}" = "${OWN_PGUSER:-}:${OWN_PGPASSWORD:-}" ] || advice='Check the Secret <application>-restore.'
if ! has_own_secret; then
  find_login
  export PGHOST=${PGHOST:-$DB_HOST} PGPORT=${PGPORT:-$DB_PORT} PGUSER=${PGUSER:-$DB_USER} PGPASSWORD=${PGPASSWORD:-$DB_PASSWORD}
  # CloudNativePG's superuser Secret has the database "*".
  [ "$DB_NAME" = '*' ] || export PGDATABASE=${PGDATABASE:-$DB_NAME}
fi
use_ca
if [ "${PGHOST:-}" = "${DB_HOST:-?}" ] && find_primary_pod is_primary_at; then
  export PGHOST=$DB_HOST PGPORT=$DB_PORT
fi
export LOGIN_ADVICE=${advice:-$(login_advice)}

# The programs would read such a name as a connection string, which can name another server.
is_plain() { [[ -n $1 && $1 != *=* && $1 != *://* && $1 != *$'\n'* ]]; }
require_plain() { is_plain "$1" || fail "The database \"$1\" cannot be selected by name. Rename it, or give it its own Plan and Secret."; }

# Runs the script in a database's directory. Returns 1 if it fails.
run_in() { # DIRECTORY NAME [VARIABLE=VALUE...]
  local status=0 line
  : >"$tmp/message"
  echo "Starting the $step step of the database $2."
  (cd "$1" && env TERMINATION_LOG="$tmp/message" "${@:3}" bash "$script" 2>&3) || status=1
  while IFS= read -r line; do
    if [[ $line =~ ^(warning|note):\ (.*) ]]; then echo "${BASH_REMATCH[1]}: $2: ${BASH_REMATCH[2]}" >>"$tmp/${BASH_REMATCH[1]}"; fi
  done <"$tmp/message"
  return $status
}
# Fails with a message that is already short enough.
pass_on() {
  trap - EXIT
  echo "$*" | tee "$log" >&3
  exit 1
}
# The termination message has room for only some lines, so the notes of single databases come last.
finish() {
  touch "$tmp/warning" "$tmp/note"
  cat "$tmp/warning" "$tmp/note" >>"$tmp/warnings"
  succeed
}

# Lists the server's databases in $tmp/found. A name follows N if the Plan names it, X if the Plan leaves it out, C if it
# is that of the connection, D if access is denied, and otherwise F.
find_databases() { # DATABASE
  sql "$1" -0 -v wanted="${DATABASES:-*}" -v unwanted="${EXCLUDE_DATABASES:-}" -v tmp="$tmp" >"$tmp/found" <<'SQL'
SELECT regexp_split_to_array(btrim(:'wanted'), '\s*,\s*') AS wanted, regexp_split_to_array(btrim(:'unwanted'), '\s*,\s*') AS unwanted \gset
SELECT string_agg(name, ', ') FROM unnest(:'wanted'::text[]) name WHERE name NOT IN ('*', '') AND name NOT IN (SELECT datname FROM pg_database) \g :tmp/missing
SELECT CASE WHEN datname = ANY(:'unwanted'::text[]) THEN 'X' WHEN datname = ANY(:'wanted'::text[]) THEN 'N' WHEN '*' <> ALL(:'wanted'::text[]) THEN 'X'
  WHEN datname = current_database() THEN 'C' WHEN has_database_privilege(oid, 'CONNECT') THEN 'F' ELSE 'D' END || datname
FROM pg_database WHERE datname = ANY(:'wanted'::text[]) OR (datallowconn AND NOT datistemplate AND datconnlimit <> -2
  -- The copies that a restore makes, and the databases of hosted services.
  AND datname !~ '^(undo_.*_[0-9_]{19}[0-9a-f]{8}|minutehand_new_\w+|rdsadmin|cloudsqladmin|azure_maintenance|azure_sys)$')
ORDER BY datname;
SQL
}

# Every server has the database postgres, so it counts only if it has tables.
counts() { # NAME
  local tables
  [ "$1" = postgres ] || return 0
  tables=$(sql postgres <<<'SELECT count(*) FROM pg_stat_user_tables' 2>&3) ||
    record uncertain "The database postgres may have tables, but PGUSER may not connect. Grant that, or list it in $ANNOTATION.excludeDatabases."
  [ "${tables:-0}" != 0 ]
}
exclude() { [ "$1" = postgres ] || record excluded "database $1"; }

# A Backup without a table is more often of the wrong database or server than of a new application.
expect_tables() { # DUMP...
  local file
  [[ ${DATABASES:-*} = *'*'* ]] || return 0
  for file; do
    [ "$(pg_restore -l "$file" | grep -acE '^[0-9]+; 1259 [0-9]+ TABLE ')" = 0 ] || return 0
  done
  record uncertain "The Backup has no table. Check the server and the Secret. If that is intended, name the databases in $ANNOTATION.databases."
}

# Dumps the Secret's database. Only in <application>-backup is that the user's choice for the backup.
dump_one() {
  local name others=()
  find_databases "$PGDATABASE"
  while IFS= read -rd '' -u4 name; do
    [[ $name != C* ]] || continue
    if has_own_secret || [[ $SECRET = *-backup ]]; then exclude "${name:1}"; elif counts "${name:1}"; then others+=("${name:1}"); fi
  done 4<"$tmp/found"
  [ ${#others[@]} = 0 ] ||
    record missing "Secret $SECRET names only $PGDATABASE, so these databases were left out: $(printf '%s\n' "${others[@]}" | enumerate). Set $ANNOTATION.databases to \"*\", with a Secret whose role can read them, or to \"$PGDATABASE\" if this Plan is only for that."
  bash "$script" 2>&3 || { trap - EXIT && exit 1; }
  expect_tables dump
}

# Prints the selected databases, each followed by a zero byte.
select_databases() {
  local home name
  for home in ${PGDATABASE:+"$PGDATABASE"} postgres template1 ''; do
    [ -n "$home" ] || exit 1
    ! find_databases "$home" || break
  done
  forget_errors
  name=$(tr -d '\0' <"$tmp/missing")
  [ -z "$name" ] || fail "The server has no database $name. Correct $ANNOTATION.databases."
  while IFS= read -rd '' -u4 name; do
    [[ $name = [NX]* ]] || counts "${name:1}" || continue
    case $name in
      X*) exclude "${name:1}" ;;
      D*) record missing "The database ${name:1} was left out, because PGUSER may not connect. Grant that, or list it in $ANNOTATION.excludeDatabases." ;;
      *) printf '%s\0' "${name:1}" ;;
    esac
  done 4<"$tmp/found"
}

dump_all() {
  local names name directory directories=()
  is_plain "${PGDATABASE:-unset}" || fail "PGDATABASE is a connection string. To select databases, use PGHOST and PGUSER instead."
  select_databases >"$tmp/names"
  mapfile -d '' names <"$tmp/names"
  [ ${#names[@]} != 0 ] || fail "The server has no database to back up. Check the Secret and $ANNOTATION.databases."
  for name in "${names[@]}"; do
    require_plain "$name"
    directory=$((${#directories[@]} + 1))-${name//[^A-Za-z0-9_-]/_}
    directories+=("$directory")
    mkdir "$directory"
    printf %s "$name" >"$directory/name"
    run_in "$directory" "$name" PGDATABASE="$name" || pass_on "Database $name: $(<"$tmp/message")"
    if [ -f "$directory/data-bytes" ]; then cat "$directory/data-bytes" >>"$tmp/sizes" && rm "$directory/data-bytes"; fi
  done
  expect_tables "${directories[@]/%//dump}"
  tar -cf dump "${directories[@]}"
  rm -r "${directories[@]}"
  # A restore test loads one database at a time.
  [ ! -f "$tmp/sizes" ] || sort -n "$tmp/sizes" | tail -n1 >data-bytes
  note "The Backup has the databases $(printf '%s\n' "${names[@]}" | enumerate). To restore one alone, pass --parameter database=NAME."
  finish
}

# Sets directories and names to those of the requested databases.
read_index() {
  local directory name
  directories=() names=()
  tar -tf dump | sed -nE 's|^([0-9]+-[A-Za-z0-9_-]*)/name$|\1|p' >"$tmp/index" || fail 'The dump is damaged. Use another Backup.'
  while read -r directory; do
    name=$(tar -xOf dump "$directory/name")
    require_plain "$name"
    echo "$name" >>"$tmp/stored"
    [[ -n ${DATABASE:-} && $name != "$DATABASE" ]] || directories+=("$directory") names+=("$name")
  done <"$tmp/index"
  [ -s "$tmp/stored" ] || fail 'The dump is damaged. Use another Backup.'
  [ ${#names[@]} != 0 ] || fail "The Backup has no database $DATABASE. It has $(enumerate <"$tmp/stored")."
}

restore_all() {
  local index name restored=() failed=() first
  is_plain "${PGDATABASE:-unset}" || fail 'PGDATABASE is a connection string. For a Backup of several databases, use PGHOST and PGUSER instead.'
  [[ -z ${INTO:-} || ${#names[@]} = 1 ]] || fail 'The parameter into needs one database. Pass --parameter database=NAME too.'
  for index in "${!names[@]}"; do
    name=${names[index]}
    echo "The restore was interrupted at the database $name, which is either unchanged or completely restored. Run it again." >"$log"
    tar -xf dump "${directories[index]}"
    outcome=''
    if run_in "${directories[index]}" "$name" PGDATABASE="${INTO:-$name}"; then
      restored+=("$name")
    else
      failed+=("$name") first=${first:-"Database $name: $(<"$tmp/message")"}
    fi
    rm -r "${directories[index]}"
  done
  [ ${#failed[@]} != 0 ] || { finish && return; }
  [ ${#names[@]} != 1 ] || pass_on "$first"
  pass_on "$first Failed: $(printf '%s\n' "${failed[@]}" | enumerate). Restored: $(printf '%s\n' "${restored[@]:-none}" | enumerate)."
}

# A check is one query for every database, or lines of the form "DATABASE: QUERY".
verify_all() {
  local index name line seconds=0 common=${CHECK:-}
  local -A checks=()
  while IFS= read -r line; do
    if [[ $line =~ ^([^\ :]+):\ (.+) ]]; then
      name=${BASH_REMATCH[1]} common=''
      checks[$name]=${BASH_REMATCH[2]}
      grep -qxF -- "$name" "$tmp/stored" || fail "The check names the database $name, but the Backup has $(enumerate <"$tmp/stored")."
    elif [ ${#checks[@]} = 0 ]; then
      break
    else
      checks[$name]+=$'\n'$line
    fi
  done <<<"${CHECK:-}"
  for index in "${!names[@]}"; do
    name=${names[index]}
    tar -xf dump "${directories[index]}"
    run_in "${directories[index]}" "$name" CHECK="${checks[$name]:-$common}" || pass_on "Database $name: $(<"$tmp/message")"
    seconds=$((seconds + $(head -n1 "$tmp/message" | tr -dc 0-9)))
    rm -r "${directories[index]}"
  done
  echo 'The restore test has passed.'
  echo "{\"restoreSeconds\":$seconds}" >"$log"
  [ ! -f "$tmp/warning" ] || head -n 7 "$tmp/warning" | cut -c-500 >>"$log"
}

if [ "$step" = dump ]; then
  if [[ -z ${DATABASES:-}${EXCLUDE_DATABASES:-} && -n ${PGDATABASE:-} ]]; then dump_one; else dump_all; fi
  exit
fi
[ "$step" != restore ] || outcome=$UNCHANGED
[ -z "${INTO:-}" ] || require_plain "$INTO"
if [ "$(head -c 262 dump | tail -c 5 | tr -d '\0')" = ustar ] && [ "$(head -c 5 dump | tr -d '\0')" != PGDMP ]; then
  read_index
  "${step}_all"
  exit
fi
if [[ -n ${DATABASE:-} || ( $step = restore && -z ${INTO:-}${PGDATABASE:-} ) ]]; then
  name=$(pg_restore -l dump | sed -n 's/^; *dbname: //p')
  [ "${DATABASE:-$name}" = "$name" ] || fail "The Backup has no database $DATABASE. It has only $name."
  [ -n "${PGDATABASE:-}" ] || { require_plain "$name" && export PGDATABASE=$name; }
fi
if [ -n "${INTO:-}" ]; then
  is_plain "${PGDATABASE:-unset}" || fail 'PGDATABASE is a connection string, so the parameter into cannot replace it.'
  export PGDATABASE=$INTO
fi
rm -rf "$tmp"
unset SERVER_FILE
exec bash "$script" 2>&3
