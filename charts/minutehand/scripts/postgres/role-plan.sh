# shellcheck shell=bash
# Compares the roles of a Backup with those of the server, and writes the statements for all that the server lacks.
#
# Reads the files owners, grantees and record in $tmp, and the variables that roles.sh gives to psql. Changes nothing.
. "${0%/*}/../postgres/parameters.sh"

# Sets the variable missing to the roles that the server lacks, and plan to the statements for them.
# - The names are in the dump's encoding and the record is in UTF-8, so the names pass through settings of the server.
# - A restore of one database by its name leaves out the roles that are unrelated to it.
# - named are the roles in the dump. A merge without a superuser needs no owners, because it can adopt the objects.
# - recorded are those in the record. One that the dump does not name is created only if PGUSER may do so.
# - is_new is false for a role that PGUSER does not create, and null for one that exists.
# - A membership is withheld if it leads to a privilege over the whole server, or if PGUSER may not grant it.
# - A setting that is a list needs each of its items quoted. The third list of settings has the present ones.
plan_roles_sql() {
  parameter_grants_sql
  cat <<'SQL'
\set owners `sort -u :'tmp'/owners`
\set grantees `sort -u :'tmp'/grantees`
\set record `cat :'tmp'/record`
SELECT rolsuper AS super, rolsuper OR rolcreaterole AS can, :'step' = 'verify' AS trial
FROM pg_roles WHERE rolname = current_user \gset
BEGIN;
\encoding :encoding
SELECT set_config('minutehand.owners', :'owners', true), set_config('minutehand.grantees', :'grantees', true)
\g /dev/null
\encoding UTF8

SELECT :'record'::jsonb || jsonb_object_agg(list, array(SELECT r FROM jsonb_array_elements(:'record'::jsonb->list) r
  WHERE :'database' = '*' OR NOT r @> '{"unrelated":true}')) AS record
FROM unnest('{roles,members}'::text[]) list \gset

WITH named AS (
  SELECT (parse_ident(n))[1] AS name, bool_or(kind = 'owners' AND (:'super' OR :'mode' = 'exact')) AS owns,
    bool_or(kind = 'grantees' OR :'super' OR :'mode' = 'exact') AS needed
  FROM unnest(ARRAY['owners', 'grantees']) kind,
    unnest(string_to_array(current_setting('minutehand.' || kind), E'\n')) n GROUP BY 1),
recorded AS (SELECT r->>'name' AS name, r FROM jsonb_array_elements(:'record'::jsonb->'roles') r)
SELECT coalesce(jsonb_object_agg(name, coalesce(r, '{}') || jsonb_build_object('owns', owns, 'needed', needed,
  'new', :'can' AND coalesce(needed, :'super' OR r @> '{"superuser":false,"replication":false,"bypassrls":false}'))),
  '{}') AS missing
FROM named FULL JOIN recorded USING (name)
WHERE name <> 'public' AND name NOT IN (SELECT rolname FROM pg_roles) AND needed IS NOT FALSE \gset

WITH missing AS (SELECT name, r, (r->>'new')::bool AS is_new FROM jsonb_each(:'missing') m(name, r)),
roles AS (SELECT *, '{}'::jsonb AS old FROM missing UNION ALL SELECT rolname, r, NULL, to_jsonb(p)
  FROM jsonb_array_elements(:'record'::jsonb->'roles') r JOIN pg_roles p ON rolname = r->>'name'),
settings AS (
  SELECT name, is_new, s[1] AS setting, format('ALTER ROLE %I SET %I TO %s', name, s[1], CASE
    WHEN s[1] ~ '\.' THEN quote_literal('...')
    WHEN s[1] ~ '^search_path$|_libraries$|_tablespaces$' THEN (
      SELECT coalesce(string_agg(quote_literal(btrim(item[1], '"')), ', '), quote_literal(''))
      FROM regexp_matches(s[2], '"[^"]*"|[^, ]+', 'g') item)
    ELSE quote_literal(s[2]) END) AS statement
  FROM roles, unnest(ARRAY[r->'settings', r->'custom', nullif(old->'rolconfig', 'null')]) WITH ORDINALITY l(list, n),
    jsonb_array_elements_text(list) t, regexp_match(t, '^([^=]+)=?(.*)') s
  GROUP BY 1, 2, 3, 4 HAVING max(n) < 3),
plan(step, is_new, is_withheld, statement) AS (
  SELECT 1, is_new, false, concat_ws(' ', format('CREATE ROLE %I', name),
    CASE WHEN r->>'inherit' = 'false' THEN 'NOINHERIT' END,
    CASE WHEN r->>'login' = 'true' AND :'trial' THEN 'LOGIN'
      WHEN r->>'login' = 'true' AND NOT is_new THEN $$LOGIN PASSWORD '...'$$ END,
    'CONNECTION LIMIT ' || nullif((r->>'limit')::int, -1), 'VALID UNTIL ' || quote_literal(r->>'until'))
  FROM missing
  UNION ALL
  SELECT 2, is_new, true, format('ALTER ROLE %I %s', name, string_agg(upper(a), ' '))
  FROM roles, unnest('{superuser,createrole,createdb,replication,bypassrls}'::text[]) a
  WHERE r->>a = 'true' AND NOT (old @> '{"rolsuper":true}' OR old @> jsonb_build_object('rol' || a, true))
  GROUP BY name, is_new
  UNION ALL
  SELECT 2, is_new, true, format($$ALTER ROLE %I LOGIN PASSWORD '...'$$, name)
  FROM roles WHERE r->>'login' = 'true' AND old->>'rolcanlogin' = 'false'
  UNION ALL
  SELECT 3, least(g.is_new, u.is_new),
    EXISTS (SELECT FROM pg_roles p WHERE pg_has_role(old.oid, p.oid, 'MEMBER') AND rolname <> 'pg_database_owner'
      AND (rolname ~ '^pg_' OR rolsuper OR rolcreaterole OR rolcreatedb OR rolreplication OR rolbypassrls))
    OR (:SERVER_VERSION_NUM >= 160000 AND pg_has_role(old.oid, 'MEMBER WITH ADMIN OPTION') IS FALSE),
    format('GRANT %I TO %I', role, member) || CASE
      WHEN :SERVER_VERSION_NUM >= 160000 AND inherit IS NOT NULL THEN
        format(' WITH ADMIN %s, INHERIT %s, SET %s', (admin AND member <> current_user)::text, inherit::text, set::text)
      WHEN admin THEN ' WITH ADMIN OPTION' ELSE '' END
  FROM jsonb_to_recordset(:'record'::jsonb->'members') m(role text, member text, admin bool, inherit bool, set bool)
    LEFT JOIN missing g ON g.name = role LEFT JOIN missing u ON u.name = member
    LEFT JOIN pg_roles old ON old.rolname = role
  WHERE pg_has_role(to_regrole(quote_ident(member)), old.oid, 'MEMBER') IS NOT TRUE
    AND ARRAY[role, member] <@ array(SELECT rolname::text FROM pg_roles UNION SELECT name FROM missing)
  UNION ALL
  SELECT 4, is_new, true, p->>'statement'
  FROM jsonb_array_elements(:'record'::jsonb->'parameters') p LEFT JOIN roles ON name = p->>'role'
  WHERE (name IS NOT NULL OR p->>'role' = 'public') AND NOT :'parameters'::jsonb @> jsonb_build_array(p))
SELECT coalesce(jsonb_agg(jsonb_build_object('statement', statement, 'role', name, 'setting', setting, 'fate', CASE
  WHEN is_new IS NULL THEN 'lacking' WHEN NOT is_new THEN 'uncreated' WHEN setting IS NOT NULL THEN 'setting'
  WHEN is_withheld AND NOT :'trial' THEN 'withheld' ELSE 'run' END) ORDER BY step, statement), '[]') AS plan
FROM (SELECT *, NULL AS name, NULL AS setting FROM plan
  UNION ALL SELECT 5, is_new, false, statement, name, setting FROM settings) statements \gset
SQL
}
