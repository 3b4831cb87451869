# shellcheck shell=bash
# Creates the roles that the Backup has and the server lacks, in one transaction. Existing roles stay as they are.
# A new role gets no privilege over the whole server, and can log in only with its own password. A restore test gives
# the roles all that they had.
#
# Reads step, and what read_dump and connect leave.
# Leaves the new roles, their names in $tmp/created, and the owners of the dump's objects in $tmp/owners. The statements
# that are left to the user are in $tmp/roles.uncreated, $tmp/roles.withheld and $tmp/roles.logins.
. "${0%/*}/../postgres/passwords.sh"

create_roles() {
  local created memberships
  # Roles are also read from the dump itself, because older Backups have no record.
  list_owners >"$tmp/owners"
  list_grantees >"$tmp/grantees"
  list_usable_hashes "$home_db" >"$tmp/hashes"
  { plan_roles_sql && create_roles_sql; } | sql "$home_db" -v mode="$mode" -v encoding="$dump_encoding" \
    -v tmp="$tmp" -v step="$step" >"$tmp/created"
  rm "$tmp/hashes"
  if [ -s "$tmp/roles.needed" ]; then
    cat "$tmp/roles.uncreated"
    fail "The server lacks the roles $(enumerate <"$tmp/roles.needed"). Restore as a role with CREATEROLE, or run:" \
      "$(fit_statements 300 <"$tmp/roles.uncreated")"
  fi
  created=$(<"$tmp/created")
  memberships=$(<"$tmp/memberships")
  if [ -n "$memberships" ]; then
    warn "Existing roles lack memberships that they had at the backup. Grant those that are needed: $memberships."
  fi
  if [ -n "$created" ]; then note "The restore has created the roles $created."; fi
  keep_superusers_objects
  leave_to_user "$tmp/roles.logins" 'New roles cannot log in until you set their passwords:'
  leave_to_user "$tmp/roles.uncreated" 'PGUSER has not created some roles of the Backup. To create them, run:'
  leave_to_user "$tmp/roles.withheld" 'New roles lack privileges that they had. Run what they need:'
}

leave_to_user() { # FILE SENTENCE
  local file=$1 sentence=$2
  if [ ! -s "$file" ]; then return 0; fi
  echo "$sentence" | cat - "$file"
  warn "$sentence $(fit_statements 340 <"$file")"
}

# Only a superuser can own an event trigger or a foreign-data wrapper. If the owner is none, PGUSER keeps the object.
# Leaves the definitions that render must skip in $tmp/skipped.
keep_superusers_objects() {
  local line is_refused
  only_types 'EVENT TRIGGER|FOREIGN DATA WRAPPER' <"$tmp/all" | definitions dump |
    sed -nE "/^ALTER (EVENT TRIGGER|FOREIGN DATA WRAPPER) $NAME OWNER TO /p" >"$tmp/list"
  while IFS= read -r line; do
    is_refused=$(sql "$home_db" -v owner="$(unmask <<<"${line##* }")" <<<"
      SELECT NOT rolsuper AND current_setting('is_superuser')::bool
      FROM pg_roles WHERE oid = to_regrole(rtrim(:'owner', ';'))")
    if [ "$is_refused" = t ]; then printf '%s\n' "$line"; fi
  done <"$tmp/list" >"$tmp/skipped"
  unmask <"$tmp/skipped" >>"$tmp/roles.withheld"
}

# Prints the owners as identifiers of SQL. The comment of each entry names its owner, without quotes.
list_owners() {
  definitions dump <"$tmp/all" | sed -nE 's/^-- Name: .*; Type: .*; Owner: //p' |
    sed -E 's/; Tablespace: .*//;/^-?$/d;s/"/""/g;s/.*/"&"/' | unmask
  if [ "$mode" = exact ]; then
    sed -nE "s/^ALTER DATABASE $DB OWNER TO (.*);$/\1/p" "$tmp/properties" | unmask
  fi
}

# Prints the roles that grants, settings, user mappings and policies name.
list_grantees() {
  only_types 'ACL|DEFAULT ACL|POLICY|USER MAPPING' <"$tmp/all" | definitions dump >"$tmp/grants"
  if [ "$mode" = exact ]; then cat "$tmp/properties" >>"$tmp/grants"; fi
  sed -nE "
    s/^(GRANT|REVOKE|ALTER DEFAULT) .* (TO|FROM) ($NAME)( WITH GRANT OPTION)?;$/\3/p
    s/^(ALTER ROLE|CREATE USER MAPPING FOR) ($NAME) .*/\2/p
    /^CREATE POLICY /{s/ (USING|WITH CHECK) \(.*/;/;s/.* TO ($NAME(, $NAME)*);$/\1/p;}" "$tmp/grants" |
    { grep -oE "$NAME" || true; } | unmask
}

# Sets the variable missing to the roles that the server lacks, and plan to the statements for them.
# - The names are in the dump's encoding and the record is in UTF-8, so the names pass through settings of the server.
# - named are the roles in the dump. A merge without a superuser needs no owners, because it can adopt the objects.
# - recorded are those in the record. One that the dump does not name is created only if PGUSER may do so.
# - A membership is withheld if it leads to a privilege over the whole server, or if PGUSER may not grant it.
# - A setting that is a list needs each of its items quoted.
plan_roles_sql() {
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
plan(step, is_new, is_withheld, statement) AS (
  SELECT 1, is_new, false, concat_ws(' ', format('CREATE ROLE %I', name),
    CASE WHEN r->>'inherit' = 'false' THEN 'NOINHERIT' END,
    CASE WHEN r->>'login' = 'true' AND :'trial' THEN 'LOGIN'
      WHEN r->>'login' = 'true' AND NOT is_new THEN $$LOGIN PASSWORD '...'$$ END,
    'CONNECTION LIMIT ' || nullif((r->>'limit')::int, -1), 'VALID UNTIL ' || quote_literal(r->>'until'))
  FROM missing
  UNION ALL
  SELECT 2, is_new, true, format('ALTER ROLE %I %s', name, string_agg(upper(a), ' '))
  FROM missing, unnest('{superuser,createrole,createdb,replication,bypassrls}'::text[]) a
  WHERE r->>a = 'true' GROUP BY name, is_new
  UNION ALL
  SELECT 3, g.is_new IS NOT FALSE AND u.is_new IS NOT FALSE,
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
  WHERE coalesce(g.name, u.name) IS NOT NULL
    AND ARRAY[role, member] <@ array(SELECT rolname::text FROM pg_roles UNION SELECT name FROM missing)
  UNION ALL
  SELECT 4, is_new, false, format('ALTER ROLE %I SET %I TO %s', name, s[1], CASE
    WHEN s[1] ~ '^search_path$|_libraries$|_tablespaces$' THEN (
      SELECT coalesce(string_agg(quote_literal(btrim(item[1], '"')), ', '), quote_literal(''))
      FROM regexp_matches(s[2], '"[^"]*"|[^, ]+', 'g') item)
    ELSE quote_literal(s[2]) END)
  FROM missing, jsonb_array_elements_text(r->'settings') t, regexp_match(t, '^(\w+)=(.*)') s)
SELECT coalesce(jsonb_agg(jsonb_build_object('statement', statement, 'fate', CASE WHEN NOT is_new THEN 'uncreated'
  WHEN is_withheld AND NOT :'trial' THEN 'withheld' ELSE 'run' END) ORDER BY step, statement), '[]') AS plan
FROM plan \gset
SQL
}

# Prints the names of the new roles. It does so before the COMMIT, so that the clean-up knows them in any case.
create_roles_sql() {
  cat <<'SQL'
SELECT format('jsonb_to_recordset(%L) p(statement text, fate text)', :'plan') AS statements \gset
SELECT statement || ';' FROM :statements WHERE fate = 'uncreated' \g :tmp/roles.uncreated
SELECT statement || ';' FROM :statements WHERE fate = 'withheld' \g :tmp/roles.withheld
SELECT quote_ident(name) FROM jsonb_each(:'missing') m(name, r) WHERE r @> '{"needed":true,"new":false}' ORDER BY 1
\g :tmp/roles.needed
SELECT jsonb_path_exists(:'missing', '$.* ? (@.needed == true && @.new == false)') AS stuck \gset
\if :stuck
  \quit
\endif

SELECT string_agg(format('%I in %I', member, role), ', ')
FROM jsonb_to_recordset(:'record'::jsonb->'members') m(role text, member text)
WHERE NOT pg_has_role(to_regrole(quote_ident(member)), to_regrole(quote_ident(role)), 'MEMBER') \g :tmp/memberships

SELECT statement FROM :statements WHERE fate = 'run' \gexec

-- Only a member of a role can give objects to it.
SELECT format('GRANT %I TO CURRENT_USER', name)
  || CASE WHEN :SERVER_VERSION_NUM >= 160000 THEN ' WITH INHERIT true, SET true' ELSE '' END
FROM jsonb_each(:'missing') m(name, r) JOIN pg_roles ON rolname = name
WHERE r->>'owns' = 'true' AND NOT pg_has_role(oid, 'USAGE') \gexec

SELECT coalesce(string_agg(quote_ident(name), ', ' ORDER BY name), '') AS names,
  coalesce(array_agg(name) FILTER (WHERE r->>'login' IS DISTINCT FROM 'false'), '{}') AS logins
FROM jsonb_each(:'missing') m(name, r) WHERE r->>'new' = 'true' \gset
SQL
  set_passwords_sql
  cat <<'SQL'
SELECT format($$ALTER ROLE %I LOGIN PASSWORD '...';$$, rolname) FROM pg_roles
WHERE rolname = ANY(:'logins') AND NOT rolcanlogin ORDER BY 1 \g :tmp/roles.logins
\echo -n :names
COMMIT;
SQL
}
