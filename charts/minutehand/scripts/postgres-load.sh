# shellcheck shell=bash disable=SC2154,SC2034
USE_OWNER='Put the owner or a superuser into the restore Secret'
USE_MERGE='pass --parameter restoreMode=merge'
scratch='' home=''

digest() { sha256sum | cut -c-8; }

# Names another database of the same server. PGDATABASE can be a URI or a connection string.
sibling() {
  case $PGDATABASE in
    postgres*://*\?*) echo "$PGDATABASE&dbname=$1" ;;
    postgres*://*) echo "$PGDATABASE?dbname=$1" ;;
    *=*) echo "$PGDATABASE dbname=$1" ;;
    *) echo "$1" ;;
  esac
}

# Sets target (its name), exists, admin (another database, if one accepts us) and home (one of the two).
connect() {
  local name
  exists=true admin='' home=$PGDATABASE
  target=$(sql "$home" <<<'SELECT current_database()') || { exists=false target=$PGDATABASE; }
  for name in postgres template1; do
    if [[ -z $admin && $name != "$target" ]] && sql "$(sibling $name)" </dev/null; then admin=$(sibling $name); fi
  done
  if ! $exists; then
    [[ $mode = exact && $admin =~ ^(postgres|template1)$ ]] || exit 1
    [ "$(sql "$admin" -v db="$target" <<<"SELECT count(*) FROM pg_database WHERE datname = :'db'")" = 0 ] || exit 1
    home=$admin
    name=$(sql "$admin" <<<'SELECT quote_ident(rolname) FROM pg_roles WHERE rolname = current_user AND NOT (rolsuper OR rolcreatedb)')
    [ -z "$name" ] ||
      fail "The database $target does not exist, and role $name may not create it. Run ALTER ROLE $name CREATEDB as a superuser, or create the database with the owner $name."
    : >"$tmp/errors"
  fi
  forget_errors
  key=$(digest <<<"$target")
  super=$(sql "$home" <<<'SELECT rolsuper FROM pg_roles WHERE rolname = current_user')
}

# The lock belongs to an idle session, so it ends with the pod.
lock() {
  coproc LOCK { sql "$home"; }
  echo "SELECT set_config(name, '0', false) FROM pg_settings WHERE name = 'transaction_timeout' \g /dev/null
    BEGIN; SELECT pg_try_advisory_xact_lock($((16#$key)));" >&"${LOCK[1]}"
  read -r <&"${LOCK[0]}"
  [ "$REPLY" = t ] || fail 'Another restore of this database is running. Wait until it has ended.'
}

# Runs SQL from the dump in a database.
load() {
  cat <(
    cat <<'SQL'
\set record `cat :'tmp'/record`
SET minutehand.record = :'record';
\encoding :encoding
SELECT set_config(name, '1s', false) FROM pg_settings WHERE name = 'client_connection_check_interval';
SELECT current_database() AS db \gset
SQL
  ) - | PGAPPNAME="minutehand load $key" sql "$1" -o /dev/null -v mode="$mode" -v encoding="$encoding" -v client="$(dumped by)" -v tmp="$tmp"
}

# Selects the entries of a list that PGUSER can (1) or cannot (0) replace. An entry ends with its owner, if it has one.
mine() {
  awk -v want="$1" 'NR == FNR { ends[substr($0, 2)] = substr($0, 1, 1); next }
    { mine = / $/; for (i = length; i > 0; i--) if (substr($0, i) in ends) mine = ends[substr($0, i)] } mine + 0 == want' "$tmp/endings" -
}
find_foreign() {
  sql "$home" -v exists="$exists" -v encoding="$encoding" >"$tmp/endings" <<'SQL'
\encoding :encoding
SELECT (pg_has_role(oid, 'USAGE') OR (rolname = 'pg_database_owner' AND NOT :exists))::int || ' ' || rolname FROM pg_roles;
-- Dropping an extension or a schema would also drop what another role has granted or installed in it.
WITH kept AS (
  SELECT * FROM pg_extension e WHERE :exists AND (NOT pg_has_role(extowner, 'USAGE') OR EXISTS (
    SELECT FROM pg_depend JOIN pg_proc p ON (p.tableoid, p.oid) = (classid, objid)
    WHERE refobjid = e.oid AND deptype = 'e' AND proacl IS NOT NULL AND NOT pg_has_role(proowner, 'USAGE'))))
SELECT format(E'0 EXTENSION - %s \n0 COMMENT - EXTENSION %1$I ', extname) FROM kept UNION ALL
SELECT format(E'0 SCHEMA - %s %s\n0 - SCHEMA %1$I %2$s', nspname, pg_get_userbyid(nspowner)) FROM pg_namespace
WHERE nspname <> 'public' AND oid IN (
  SELECT extnamespace FROM kept UNION SELECT defaclnamespace FROM pg_default_acl WHERE NOT pg_has_role(defaclrole, 'USAGE'));
SQL
  mine 0 <"$tmp/all" >"$tmp/foreign"
}
foreign_table() { entries TABLE <"$tmp/foreign" | sed -n 1p | cut -d' ' -f4-; }

# DROP DATABASE waits for every process of the server, even for an archiver that hangs.
drop_database() {
  sql "$admin" -v db="$1" <<'SQL'
SELECT set_config('statement_timeout', least(setting::bigint * 10, 3600000)::text, false) FROM pg_settings WHERE name = 'lock_timeout' \g /dev/null
SELECT format('ALTER DATABASE %I IS_TEMPLATE false', datname) FROM pg_database WHERE datistemplate AND datname = :'db' \gexec
DROP DATABASE IF EXISTS :"db" WITH (FORCE);
SQL
}
name_scratch() {
  scratch=minutehand_new_${key}_$(date +%s)$RANDOM
  progress
}
databases() { sql "$admin" <<<"SELECT datname FROM pg_database WHERE datname ~ '$1' ORDER BY 1"; }

# Creates the new database, and tries the steps that need special privileges. Returns 1 if the server rejects one.
prepare_swap() {
  name_scratch
  sed -n "1p;/^ALTER DATABASE $DB OWNER TO /p" "$tmp/properties" | execute | sql "$admin" -v db="$scratch" -c "\\encoding $encoding" &&
    { foundation "$tmp/all" && echo 'BEGIN;' && set_properties /dev/null && echo 'ROLLBACK;'; } | load "$(sibling "$scratch")"
}

# Prints the number of connections for the rows of a large dump. It leaves some to the application.
count_jobs() {
  sql "$home" -v most="${RESTORE_JOBS:-4}" -v bytes="$(wc -c <dump)" <<'SQL'
SELECT CASE WHEN :bytes < 16e6 THEN 1 ELSE greatest(1, least(:'most'::int,
  current_setting('max_connections')::int - (SELECT count(*) FROM pg_stat_activity) - 10,
  nullif(rolconnlimit, -1) - (SELECT count(*) FROM pg_stat_activity WHERE usename = session_user) - 5)) END
FROM pg_roles WHERE rolname = session_user
SQL
}

# pg_restore cannot check its server, but only the recorded one and its read-only standbys have the new database.
# It would fail on a standby, and on a server that is older than itself.
can_load_directly() { # DATABASE
  local own server
  [ ! -e "$tmp/balanced" ] || return
  own=$(pg_restore -V | sed -E 's/[^0-9]*([0-9]+).*/\1/')
  server=$(sql "$1" <<<'SHOW server_version_num') || return
  [ "$own" -le $((server / 10000)) ]
}

# Loads the new database. If it can, pg_restore copies the rows itself, several tables at a time.
# Indexes are built one by one, because the space was checked for that.
fill() { # DATABASE
  local jobs
  without "$FOUNDATION" <"$tmp/all" >"$tmp/after"
  if can_load_directly "$1"; then
    entries ROWS <"$tmp/after" >"$tmp/rows"
    awk 'NR == FNR { if ($4 == "ROWS") last = FNR; next } FNR < last' "$tmp/after" "$tmp/after" | without 'ROWS|ACL|DEFAULT ACL' >"$tmp/before"
    {
      echo 'SET synchronous_commit = off;'
      render dump "$tmp/before"
    } | load "$1"
    jobs=$(count_jobs)
    [ ! -s "$tmp/rows" ] ||
      PGAPPNAME="minutehand load $key" PGOPTIONS="${PGOPTIONS:-} -c synchronous_commit=off -c default_transaction_read_only=off" \
        pg_restore -w --exit-on-error --jobs="$jobs" -L "$tmp/rows" -d "$1" dump
    without "$FOUNDATION|ROWS" <"$tmp/all" | except "$tmp/before" >"$tmp/after"
  fi
  {
    echo 'SET synchronous_commit = off;'
    render dump "$tmp/after"
    set_properties /dev/null
  } | load "$1"
}

swap() {
  local prefix attempt undo oids renaming name status=0
  fill "$(sibling "$scratch")"
  stop_watching
  sql "$(sibling "$scratch")" <<<'ANALYZE' 2>/dev/null || true

  # The pods of one Job have the same name, except for the last five characters.
  attempt=$({ echo "${HOSTNAME%?????}" && head -c 65536 dump; } | digest)
  prefix=${target//[^a-z0-9]/_}
  prefix=undo_${prefix:0:20}_$key
  undo=${prefix}_$(sql "$admin" <<<"SELECT to_char(now() AT TIME ZONE 'UTC', 'YYYYMMDD_HH24MISSMS')")_$attempt
  oids=$(sql "$admin" -v db="$target" <<<"SELECT array_agg(oid) FROM pg_database WHERE datname = '$scratch' OR ($exists AND datname = :'db')")

  # RENAME holds new clients back and waits five seconds for the others, which a second session disconnects.
  # Unlike ALLOW_CONNECTIONS false, this leaves nothing behind if the pod is killed.
  outcome=$UNKNOWN
  sql "$admin" -v db="$target" -v undo="$undo" -v new="$scratch" -v exists="$exists" <<'SQL' &
BEGIN;
\if :exists
  ALTER DATABASE :"db" RENAME TO :"undo";
\endif
ALTER DATABASE :"new" RENAME TO :"db";
COMMIT;
SQL
  renaming=$!
  while kill -0 "$renaming"; do
    printf '%s\n' '\set ON_ERROR_STOP off'
    echo "SELECT format('SELECT pg_terminate_backend(%s)', pid) FROM pg_stat_activity WHERE datid = ANY('$oids') AND datid IN (
      SELECT objid FROM pg_locks WHERE classid = 'pg_database'::regclass AND mode = 'AccessExclusiveLock') \gexec"
    sleep 0.05
  done 2>/dev/null | sql "$admin" >/dev/null 2>&3 &
  wait "$renaming" || status=$?
  wait $! || true
  [ "$status" != 3 ] || outcome=$UNCHANGED
  [ "$status" = 0 ]
  scratch=''

  if ! $exists; then
    warn "Database $target did not exist and was created."
    return
  fi
  # After a retry, the first copy of this restore has the data that it replaced.
  local first='' kept=()
  for name in $(databases "^${prefix}_[0-9_]{19}[0-9a-f]{8}$"); do
    if [[ $name = "$undo" || ( -z $first && $name = *_$attempt ) ]]; then
      first=$name
      warn "The previous database is kept as $name until the next restore. Drop it to free its space."
      kept+=("$name")
    else
      drop_database "$name" || warn "The older copy $name could not be dropped."
    fi
  done
  outcome='The database was restored.'
  for name in "${kept[@]}"; do leave_replicas "$name"; done
}

# Dumps the target's schema, and the rows that PGUSER cannot replace.
dump_target() {
  local skip
  sql "$home" -v encoding="$encoding" -0 >"$tmp/skip" <<'SQL' || return
\encoding :encoding
SELECT '--exclude-table-data=' || oid::regclass FROM pg_class WHERE relkind = 'r' AND oid >= 16384 AND pg_has_role(relowner, 'USAGE')
SQL
  mapfile -d '' skip <"$tmp/skip"
  run_pg_dump "$home" -Fc -B -E "$encoding" -f "$tmp/target" --lock-wait-timeout="${lock_timeout}s" "${skip[@]}"
}

# contents ARCHIVE LIST TYPES. Only the names of the entries of these types count.
contents() {
  entries "${3:-NONE}" <"$2" | cut -d' ' -f4- | sort
  definitions "$1" <(without "${3:-NONE}" <"$2") | sed '1,/^SET row_security/d;/^--/d' | tr -s ' '
  script "$1" <(entries 'ROWS|BLOBS' <"$2") | sed '1,/^SET row_security/d;/^\\unrestrict /d'
}
same_contents() { [ "$(contents dump "$tmp/foreign" "$1" | sha256sum)" = "$(contents "$tmp/target" "$tmp/target.foreign" "$1" | sha256sum)" ]; }

# Objects of other roles, such as an administrator's extension, can stay if they already equal the backup's.
foreign_is_equal() {
  list "$tmp/target" | mine 0 | awk -v mode="$mode" '{ id = $0; sub(/^[0-9]+; [0-9]+ [0-9]+ /, "", id) }
    FILENAME == ARGV[1] { dumped[id]; next } mode == "exact" || id in dumped' "$tmp/foreign" - >"$tmp/target.foreign"
  same_contents '' && return
  # Each major version prints queries and describes extensions in its own way.
  [ "$(dumped from)" != "$(dumped from "$tmp/target")" ] &&
    same_contents '(MATERIALIZED )?VIEW|FUNCTION|PROCEDURE|RULE|POLICY|COMMENT - EXTENSION' || return
  warn 'The views, functions and policies of other roles were kept, and compared only by name, because the backup is from another major version.'
}
name_foreign() {
  cut -d' ' -f4- "$tmp"/*foreign | sort | uniq -c | sort -sn | sed -E 's/^ *[0-9]+ //;s/ $//;4,$d' | paste -sd';'
}

# Without the privileges to assign the owners, a merge gives the objects to PGUSER, unless that locks an owner out.
adopt() {
  local owners
  owners=$(sql "$home" -v owners="$(sort -u "$tmp/owners")" <<'SQL'
SELECT string_agg(rolname, ', ') FROM pg_roles r, pg_database
WHERE datname = current_database() AND pg_get_userbyid(datdba) <> current_user AND NOT rolsuper AND rolname !~ '^pg_'
  AND r.oid IN (SELECT to_regrole(unnest(string_to_array(:'owners', E'\n')))) AND NOT pg_has_role(r.oid, current_user, 'USAGE')
SQL
  )
  [ -z "$owners" ] || fail "PGUSER cannot restore the objects of $owners with their owners. $USE_OWNER."
  warn "PGUSER now owns the restored objects, because it cannot assign the owners of: $(name_foreign)."
  options+=(--no-owner)
  except <(entries '(COMMENT - )?EXTENSION' <"$tmp/foreign") <"$tmp/all" >"$tmp/mine"
}

# DROP TABLE silently takes these objects of other roles with it.
ATTACHED="SELECT pg_describe_object(class, id, 0) FROM (
  SELECT tableoid, oid, relowner FROM pg_class WHERE relispartition
  UNION ALL SELECT tableoid, oid, stxowner FROM pg_statistic_ext
  UNION ALL SELECT classid, objid, pubowner FROM pg_depend JOIN pg_publication p ON (p.tableoid, p.oid) = (refclassid, refobjid)
) o(class, id, owner) WHERE NOT pg_has_role(owner, 'USAGE')"

in_place() {
  mine 1 <"$tmp/all" >"$tmp/mine"
  if [ "$mode" = exact ]; then
    dump_target
    properties "$tmp/target" >"$tmp/target.properties"
    cmp -s <(sed 's/UTF-8/utf8/g;q' "$tmp/properties") <(sed 's/UTF-8/utf8/g;q' "$tmp/target.properties") ||
      fail "The backup needs a database with $(sed 's/.*template0 //;s/;$//;q' "$tmp/properties" | unmask). Create one, or $USE_MERGE."
    foreign_is_equal ||
      fail "Objects that PGUSER does not own differ from the backup: $(name_foreign). $USE_OWNER, or $USE_MERGE."
    list "$tmp/target" | mine 1 >"$tmp/target.mine"
  elif [ -s "$tmp/foreign" ] && ! { dump_target && foreign_is_equal; }; then
    adopt
  fi
  forget_errors
  UNCOMMITTED+=" A crash leaves unused files in the database's directory, until a swap replaces it."
  {
    echo "BEGIN; SELECT array($ATTACHED) AS attached \gset"
    if [ "$mode" = exact ]; then
      drops "$tmp/target" "$tmp/target.mine"
      echo 'SELECT count(lo_unlink(oid)) FROM pg_largeobject_metadata;'
      cmp -s <(sed 1d "$tmp/properties") <(sed 1d "$tmp/target.properties") || set_properties "$tmp/target.properties"
    else
      detach_kept
      drops dump "$tmp/mine"
    fi
    echo "SELECT format('DO %L', format('BEGIN RAISE USING MESSAGE = %L; END', 'must be owner of ' || name))
      FROM (SELECT unnest(:'attached'::text[]) EXCEPT $ATTACHED) lost(name) \gexec"
    reset_default_privileges
    foundation "$tmp/mine"
    render dump <(without "$FOUNDATION" <"$tmp/mine") in-transaction
    attach_kept
    [ "$mode" = exact ] || printf '%s\n' "SELECT :'redo' \gexec"
    printf '%s\n' 'SELECT \g :tmp/committing' 'COMMIT;'
  } | load "$home"
  stop_watching
  [ -e "$tmp/committing" ] || fail 'The dump ends inside a statement. Use another Backup.'
  [ ! -s "$tmp/unvalidated" ] ||
    warn "Kept rows refer to rows that the Backup lacks, so these foreign keys are now NOT VALID: $(enumerate <"$tmp/unvalidated")."
  sql "$home" <<<'ANALYZE' 2>/dev/null || true
}

# Lists the roles that can log in and read a table. The owner of an empty database counts as one.
readers() {
  sql "$PGDATABASE" <<'SQL'
SELECT rolname FROM pg_roles r WHERE rolcanlogin AND NOT rolsuper AND has_database_privilege(r.oid, current_database(), 'CONNECT')
  AND (EXISTS (SELECT FROM pg_class c WHERE c.oid >= 16384 AND relkind IN ('r', 'p') AND has_table_privilege(r.oid, c.oid, 'SELECT'))
    OR (r.oid = (SELECT datdba FROM pg_database WHERE datname = current_database()) AND NOT EXISTS (TABLE pg_stat_user_tables)))
SQL
}

read_dump() {
  list dump >"$tmp/all"
  properties dump >"$tmp/properties"
  encoding=$(script dump /dev/null | sed -nE "s/^SET client_encoding = '(.*)';$/\1/p")
  if [ -s roles ]; then cat roles; else echo '{}'; fi >"$tmp/record"
}

# Prints a member of the record, given its path.
recorded() {
  sql "$home" -v tmp="$tmp" -v path="{$1}" <<'SQL'
\set record `cat :'tmp'/record`
SELECT :'record'::jsonb #>> :'path'
SQL
}

restore() {
  local name found reason='' owns=t
  [[ $mode =~ ^(exact|merge)$ ]] || fail "The restore mode \"$mode\" is unknown. Use exact or merge."
  connect
  if is_standby; then
    fail "The server is a standby. Pass --parameter service, or put the primary's PGHOST into the restore Secret."
  fi
  lock
  if $exists; then
    found=$(sql "$home" <<<"SELECT string_agg(subname, ', ') FROM pg_subscription JOIN pg_database d ON d.oid = subdbid WHERE datname = current_database()")
    [ -z "$found" ] || fail "A restore would break the subscriptions $found. Drop them first."
    found=$(sql "$home" <<<"SELECT string_agg(slot_name, ', ') FROM pg_replication_slots WHERE database = current_database()")
    [[ -z $found || $mode = merge ]] || fail "A restore would break the replication slots $found. Stop their consumers and drop them first."
    [ -z "$found" ] || warn "Resynchronize the consumers of the replication slots $found."
    owns=$(sql "$home" <<<"SELECT pg_has_role(datdba, 'USAGE') FROM pg_database WHERE datname = current_database()")
    readers
  fi >"$tmp/readers"
  [ -z "$(entries SUBSCRIPTION <"$tmp/all")" ] || warn 'The subscriptions of the backup were not restored. Create them again.'
  check_exclusions
  found=$(unlogged /dev/null)
  [[ -z $found || -s $tmp/emptied ]] || warn "These unlogged tables are now empty, because the backup was taken from a standby: $found."
  [ "$(recorded standby,current)" != false ] ||
    warn "The backup was taken from a standby that was behind. Its data is from $(recorded standby,dataTime)."
  if [ -n "$admin" ]; then
    for name in $(databases "^minutehand_new_${key}_[0-9]+$"); do drop_database "$name" || true; done
    forget_errors
  fi
  check_space
  forget_errors
  create_roles
  find_foreign

  if [ "$mode" = merge ]; then
    in_place
  elif [ -z "$admin" ]; then
    reason='PGUSER cannot connect to postgres or template1'
  elif $exists && [[ $owns = f || -s $tmp/foreign ]]; then
    [[ $owns = t || -z $(foreign_table) ]] || fail "PGUSER owns neither the database nor $(foreign_table). $USE_OWNER."
    reason='PGUSER does not own everything'
  elif prepare_swap; then
    swap
  else
    # A passing error, such as a full disk or a lost connection, must not cost the undo copy.
    $exists && grep -aqE 'permission denied|must (be|have) |pg_hba|can only create extension' "$tmp/errors" || exit 1
    reason=$(cause)
    drop_database "$scratch" 2>/dev/null || true
    forget_errors
    scratch=''
  fi
  if [ -n "$reason" ]; then
    in_place
    warn "The database was restored in place, without a copy for undo: ${reason%%. *}."
  fi
  if readers >"$tmp/readers.now" && found=$(except "$tmp/readers.now" <"$tmp/readers" | enumerate) && [ -n "$found" ]; then
    warn "These roles can no longer read any table, because the backup grants them none: $found."
  fi
}
