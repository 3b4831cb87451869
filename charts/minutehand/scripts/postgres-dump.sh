#!/usr/bin/env bash
# Writes ./dump, and ./roles: a JSON object with what a restore needs and pg_dump leaves out.
# RESTORE_USER names the role that restores, if it is not PGUSER.
# shellcheck source-path=SCRIPTDIR
. "${0%/*}/postgres-common.sh"
. "${0%/*}/postgres-archive.sh"
. "${0%/*}/postgres-space.sh"
. "${0%/*}/postgres-exclusions.sh"
. "${0%/*}/contents.sh"
trap on_exit EXIT
use_image() { echo "Set the BackupClass parameter image to postgres:$1, or use the chart's class postgres-$1"; }

# Waits until a standby has replayed what it has received. The age of the last transaction alone proves nothing, because
# the primary may be idle. Every role can see the pid of the receiver, which changes while it fails to connect.
inspect_standby() {
  local target='' patience problem last age checked lag wait=${STANDBY_WAIT_SECONDS:-60}
  [[ $wait =~ ^[0-9]+$ ]] || fail "STANDBY_WAIT_SECONDS is \"$wait\". Set it to a number of seconds."
  SECONDS=0
  while true; do
    sql "$PGDATABASE" -v target="$target" -v wait="$wait" >"$tmp/standby" <<'SQL'
SET TimeZone = 'UTC';
SET IntervalStyle = postgres;
SELECT coalesce(min(pid), 0) AS pid, coalesce(pg_last_xact_replay_timestamp(), '-infinity')::text AS before,
  coalesce(nullif(:'target', '')::pg_lsn, greatest(pg_last_wal_receive_lsn(), min(latest_end_lsn)), '0/0') AS target FROM pg_stat_wal_receiver \gset
SELECT pg_sleep(1) \g /dev/null
SELECT CASE WHEN receiving THEN :'target' END, patience, problem, to_char(last, 'YYYY-MM-DD"T"HH24:MI:SS"Z"'),
  date_trunc('second', greatest(now() - last, '0')), to_char(now(), 'YYYY-MM-DD"T"HH24:MI:SS"Z"'),
  CASE WHEN problem IS NULL THEN 0 ELSE greatest(0, extract(epoch FROM now() - last))::bigint END
FROM (SELECT EXISTS (SELECT FROM pg_stat_wal_receiver WHERE pid = :pid AND coalesce(status, 'streaming') = 'streaming'),
    coalesce(pg_last_xact_replay_timestamp(), checkpoint_time), :'target'::pg_lsn - pg_last_wal_replay_lsn(),
    (SELECT setting::int / 1000 FROM pg_settings WHERE name = 'recovery_min_apply_delay') FROM pg_control_checkpoint()) s(receiving, last, behind, delay)
LEFT JOIN LATERAL (SELECT patience, problem FROM (VALUES
  (1, pg_is_wal_replay_paused(), 0, 'has paused its replay'),
  (2, NOT receiving, least(:wait, 10), 'is not receiving from its primary'),
  (3, behind > 0 AND delay > :wait, 0, 'delays its replay by recovery_min_apply_delay'),
  (4, behind > 0, :wait, format('has %s of log left to replay', pg_size_pretty(behind))),
  (5, pg_last_xact_replay_timestamp() > :'before' AND last < now() - make_interval(secs => greatest(:wait, 5)), :wait, 'receives its log late')
) p(rank, applies, patience, problem) WHERE applies ORDER BY rank LIMIT 1) p ON true;
SQL
    IFS='|' read -r target patience problem last age checked lag <"$tmp/standby"
    ((SECONDS < ${patience:-0})) || break
  done
  record lagSeconds "$lag"
  if [ -n "$problem" ]; then
    record stale "The standby $problem, so the backup may lack everything after $last ($age ago). Repair it, or back up from the primary."
    note "The backup is from a standby that was behind. Its data is from $last, $age before the backup."
    standby="{\"dataTime\": \"$last\", \"lastTransaction\": \"$last\", \"current\": false}"
  else
    note "The backup is from a standby that was up to date at $checked. It had last replayed a change from $last."
    standby="{\"dataTime\": \"$checked\", \"lastTransaction\": \"$last\", \"current\": true}"
  fi
}

# Prints the size after a restore. A sample of each large table tells its live rows from bloat.
measure() {
  sql "$PGDATABASE" <<'SQL'
DO $do$ DECLARE t record; share float8; live float8; widths float8[]; raw float8; bytes float8; part record; sort float8 = 0; sizes jsonb = '{}'; BEGIN
  FOR t IN SELECT oid, reltablespace, pg_table_size(oid) AS stored, pg_relation_size(oid) AS heap,
      relispopulated AND has_table_privilege(oid, 'SELECT') AND has_schema_privilege(relnamespace, 'USAGE') AND pg_total_relation_size(oid) > 1e6 AS sampled,
      coalesce(substring(reloptions::text, 'fillfactor=([0-9]+)')::int, 100) / 100.0 AS fill
    FROM pg_class WHERE relkind IN ('r', 'm') AND relpersistence <> 't' AND NOT relisshared AND (relpersistence = 'p' OR NOT pg_is_in_recovery())
  LOOP
    live = NULL; bytes = t.stored;
    IF t.sampled THEN
      share = least(1, 16e6 / (t.heap + 1));
      EXECUTE format('SELECT count(*) / $1, ARRAY[%s]::float8[] FROM ONLY %s TABLESAMPLE SYSTEM ($1 * 100)', (
        SELECT string_agg(CASE WHEN attisdropped THEN '0' ELSE format('avg(coalesce(pg_column_size(%I), 0))', attname) END, ', ' ORDER BY attnum)
        FROM pg_attribute WHERE attrelid = t.oid AND attnum > 0), t.oid::regclass) INTO live, widths USING share;
      raw = live * (28 + (SELECT coalesce(sum(w), 0) FROM unnest(widths) w)) / t.fill;
      bytes = greatest(raw, least(t.stored, raw * 1.2));
    END IF;
    FOR part IN SELECT t.reltablespace AS place, bytes AS size, 0 AS sorted UNION ALL
      SELECT reltablespace, size, CASE WHEN indpred IS NULL THEN entries ELSE least(entries, size) END
      FROM pg_index JOIN pg_class c ON c.oid = indexrelid JOIN pg_am a ON a.oid = relam, pg_relation_size(indexrelid) stored,
        LATERAL (SELECT live * (12 + 8 * ceil(sum(coalesce(widths[k], 32)) / 8)) FROM unnest(indkey::int2[]) k HAVING amname = 'btree'
          UNION ALL SELECT NULL WHERE amname <> 'btree') e(entries),
        LATERAL (SELECT least(stored, coalesce(entries * 1.15, stored * 2 * bytes / (t.stored + 1)))) s(size)
      WHERE indrelid = t.oid
    LOOP
      SELECT jsonb_set(sizes, ARRAY[spcname::text], to_jsonb(coalesce((sizes->>spcname)::bigint, 0) + coalesce(part.size, 0)::bigint)) INTO sizes
      FROM pg_tablespace s, pg_database WHERE datname = current_database() AND s.oid = coalesce(nullif(part.place, 0), dattablespace);
      IF part.sorted > 1e6 THEN sort = greatest(sort, part.sorted); END IF;
    END LOOP;
  END LOOP;
  PERFORM set_config('minutehand.size', jsonb_build_object('tablespaces', sizes, 'sort', sort::bigint)::text, false);
END $do$;
SHOW minutehand.size;
SQL
}

database=$(sql "$PGDATABASE" <<<'SELECT current_database()')
record databases "$database"
standby=null
if is_standby; then inspect_standby; fi

prepare_exclusions
run_pg_dump "$PGDATABASE" --format=custom --file=dump --lock-wait-timeout="${LOCK_TIMEOUT_SECONDS:-600}s" \
  "${exclusions[@]}"
$is_confirmed || record unchecked "A proxy or a connection limit hid which server the dump of $database is from."
report_exclusions

server=$(dumped from) client=$(dumped by)
[ "$server" = "$client" ] ||
  warn "The server is PostgreSQL $server and pg_dump is $client, so a restore may fail. $(use_image "$server")."
[[ $mode =~ ^(exact|merge)$ ]] || warn "A restore will reject the mode \"$mode\". Use exact or merge."

if [ "$standby" != null ]; then
  tables=$(unlogged "$tmp/chosen")
  [ -z "$tables" ] ||
    record missing "A standby has no rows of unlogged tables, so a restore of $database empties: $tables. Back up from the primary, make them logged, or list them in minutehand.dev/parameter.excludeRows."
fi

# Without a size, a restore estimates it from the dump.
size=$(measure) || size=null
if [ "$size" != null ]; then
  grep -oE ': [0-9]+' <<<"$size" | awk '{ sum += $2 } END { printf "%.0f\n", sum }' >data-bytes
  { needs && echo "SELECT 'note: A restore needs ' || :'needs' || ' on the server.'"; } |
    sql "$PGDATABASE" -v size="$size" -v logged=true -v reuse=false >>"$tmp/warnings" || true
fi
forget_errors

sql "$PGDATABASE" -v size="$size" -v taken="$standby" -v excluded="$excluded" -v mode="$mode" -v user="${RESTORE_USER:-}" >>"$tmp/warnings" <<'SQL' ||
SELECT oid AS db, :'user' = '' AND pg_is_in_recovery() AS standby, coalesce(nullif(:'user', ''), session_user) AS "user",
  current_setting('max_locks_per_transaction')::int * current_setting('max_connections')::int AS locks
FROM pg_database WHERE datname = current_database() \gset

-- The roles that the database refers to, their members, and the groups of both.
WITH RECURSIVE users(id) AS (
  SELECT oid FROM pg_roles WHERE rolname !~ '^pg_' AND (oid = 10 OR rolname IN (:'user', session_user)
    OR oid IN (SELECT setrole FROM pg_db_role_setting WHERE setdatabase = :db)
    OR oid IN (SELECT refobjid FROM pg_shdepend WHERE dbid = :db OR (classid = 'pg_database'::regclass AND objid = :db)))
  UNION SELECT member FROM pg_auth_members JOIN users ON roleid = id
), needed(id) AS (TABLE users UNION SELECT roleid FROM pg_auth_members JOIN needed ON member = id)
SELECT jsonb_build_object('formatVersion', 1, 'mode', :'mode', 'user', :'user', 'locks', :locks,
  'size', :'size'::jsonb, 'standby', :'taken'::jsonb, 'excluded', :'excluded'::jsonb,
  -- A role that cannot read the setting still sees the settings that the libraries have added.
  'preload', coalesce((SELECT setting FROM pg_settings WHERE name = 'shared_preload_libraries'),
    (SELECT string_agg(extname, ',') FROM pg_extension WHERE EXISTS (
      SELECT FROM pg_settings, split_part(name, '.', 1) prefix WHERE context IN ('postmaster', 'sighup') AND extname IN (prefix, 'pg_' || prefix)))),
  'public', to_regnamespace('public') IS NOT NULL,
  'extensions', array(SELECT jsonb_build_object('name', extname, 'version', extversion, 'owner', pg_get_userbyid(extowner), 'schema', nspname)
    FROM pg_extension e JOIN pg_namespace n ON n.oid = extnamespace ORDER BY e.oid),
  'roles', array(SELECT jsonb_build_object('name', rolname, 'superuser', rolsuper, 'inherit', rolinherit,
      'createrole', rolcreaterole, 'createdb', rolcreatedb, 'login', rolcanlogin, 'replication', rolreplication,
      'bypassrls', rolbypassrls, 'limit', rolconnlimit, 'until', rolvaliduntil,
      -- Custom settings, which have a dot in their name, can hold secrets.
      'settings', array(SELECT s FROM unnest(rolconfig) s WHERE s ~ '^\w+='))
    FROM pg_roles JOIN needed ON oid = id WHERE rolname !~ '^pg_'),
  'members', array(SELECT jsonb_build_object('role', pg_get_userbyid(roleid), 'member', pg_get_userbyid(member),
      'admin', bool_or(admin_option), 'inherit', bool_or((to_jsonb(m)->>'inherit_option')::bool),
      'set', bool_or((to_jsonb(m)->>'set_option')::bool))
    FROM pg_auth_members m JOIN needed ON member = id GROUP BY roleid, member)) \g roles

WITH me AS (SELECT * FROM pg_roles WHERE rolname = :'user'),
objects(name, owner, schema) AS (
  SELECT pg_describe_object(class, id, 0), owner, schema FROM (
    SELECT tableoid, oid, relowner, relnamespace FROM pg_class WHERE relkind IN ('r', 'p', 'v', 'm', 'S', 'f') AND relpersistence <> 't'
    UNION ALL SELECT tableoid, oid, proowner, pronamespace FROM pg_proc
    UNION ALL SELECT tableoid, oid, pubowner, NULL FROM pg_publication
    UNION ALL SELECT tableoid, oid, evtowner, NULL FROM pg_event_trigger
    UNION ALL SELECT 'pg_largeobject'::regclass, oid, lomowner, NULL FROM pg_largeobject_metadata
  ) o(class, id, owner, schema)
  WHERE id >= 16384 AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = class AND objid = id AND objsubid = 0 AND deptype IN ('e', 'i'))
)
SELECT format('warning: Role %I cannot restore %s. Put a role that can into the restore Secret.', :'user', name) FROM (
  SELECT 'anything, because it does not exist' WHERE NOT EXISTS (TABLE me)
  UNION ALL SELECT format('%s with its owner %s', name, owner::regrole) FROM me, objects
    WHERE NOT rolsuper AND NOT (pg_has_role(oid, owner, 'USAGE') AND has_schema_privilege(owner, schema, 'CREATE'))
  UNION ALL SELECT format('schema %I without CREATE on the database', nspname) FROM me, pg_namespace
    WHERE nspowner = me.oid AND nspname !~ '^(public$|pg_)' AND NOT has_database_privilege(me.oid, :db, 'CREATE')
  LIMIT 1) p(name)
UNION ALL SELECT format('note: A restore as role %I is in place, without a copy for undo. Take a backup first.', :'user')
  FROM me WHERE NOT rolsuper AND NOT rolcreatedb
UNION ALL SELECT 'warning: The server is a standby. Put the primary''s PGHOST and a PGUSER into the restore Secret.' WHERE :'standby'
UNION ALL SELECT 'warning: A restore in one transaction may run out of locks. Raise max_locks_per_transaction.'
  FROM me WHERE NOT (rolsuper AND :'mode' = 'exact')
    AND (SELECT count(*) * 3 FROM pg_class WHERE oid >= 16384) + (SELECT count(*) FROM pg_largeobject_metadata) > :locks
UNION ALL SELECT format('warning: Replication slot %I must be dropped before a restore into this database.', slot_name)
  FROM pg_replication_slots WHERE datoid = :db AND :'mode' = 'exact'
UNION ALL SELECT format('warning: Subscription %I must be dropped before a restore, and is not restored.', subname)
  FROM pg_subscription WHERE subdbid = :db
UNION ALL SELECT format('warning: Extension %s needs its own restore procedure, which this strategy does not run.', extname)
  FROM pg_extension WHERE extname IN ('timescaledb', 'citus');
SQL
  warn "Roles and privileges could not be checked: $(cause)"
# Without this file, a restore would not know what is left out.
[[ -s roles || $excluded = null ]] || exit 1
[ -s roles ] || rm -f roles
succeed
