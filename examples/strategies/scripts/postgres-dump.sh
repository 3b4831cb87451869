#!/usr/bin/env bash
# Writes ./dump, and ./roles: a JSON object with what a restore needs and pg_dump leaves out.
# RESTORE_USER names the role that restores, if it is not PGUSER.
# shellcheck source-path=SCRIPTDIR source=postgres-common.sh
. "${0%/*}/postgres-common.sh"
trap on_exit EXIT

pg_dump -w --format=custom --file=dump --lock-wait-timeout="${LOCK_TIMEOUT_SECONDS:-600}s" --dbname="$PGDATABASE"

server=$(dumped from) client=$(dumped by)
[ "$server" = "$client" ] ||
  warn "The server is PostgreSQL $server and pg_dump is $client, so a restore may fail. Set the BackupClass parameter image to postgres:$server."
[[ $mode =~ ^(exact|merge)$ ]] || warn "A restore will reject the mode \"$mode\". Use exact or merge."

sql "$PGDATABASE" -v mode="$mode" -v user="${RESTORE_USER:-}" >>"$tmp/warnings" <<'SQL' ||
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
  'public', to_regnamespace('public') IS NOT NULL,
  'extensions', array(SELECT jsonb_build_object('name', extname, 'owner', pg_get_userbyid(extowner), 'schema', nspname)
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
[ -s roles ] || rm -f roles
succeed
