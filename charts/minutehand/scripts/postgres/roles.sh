# shellcheck shell=bash
# Creates the roles that the Backup has and the server lacks, in one transaction. Existing roles stay as they are.
# A new role gets no privilege over the whole server, and can log in only with its own password. A restore test gives
# the roles all that they had.
#
# Reads step, and what read_dump and connect leave.
# Leaves the new roles, their names in $tmp/created, and the owners of the dump's objects in $tmp/owners. The statements
# that are left to the user are in the files $tmp/roles.*.
. "${0%/*}/../postgres/passwords.sh"
. "${0%/*}/../postgres/role-plan.sh"

# The databases of a Backup share their roles, and each statement is printed once.
printed_statements=''

create_roles() {
  local created
  # Roles are also read from the dump itself, because older Backups have no record.
  list_owners >"$tmp/owners"
  list_grantees >"$tmp/grantees"
  list_usable_secrets "$home_db" >"$tmp/secrets"
  { plan_roles_sql && create_roles_sql; } | sql "$home_db" -v mode="$mode" -v encoding="$dump_encoding" \
    -v tmp="$tmp" -v step="$step" -v database="${DATABASE:-*}" >"$tmp/created"
  rm "$tmp/secrets"
  if [ -s "$tmp/roles.needed" ]; then
    cat "$tmp/roles.uncreated"
    fail "The server lacks the roles $(enumerate <"$tmp/roles.needed"). Restore as a role with CREATEROLE, or run:" \
      "$(fit_statements 300 <"$tmp/roles.uncreated")"
  fi
  created=$(<"$tmp/created")
  if [ -n "$created" ]; then note "The restore has created the roles $created."; fi
  keep_superusers_objects
  leave_to_user "$tmp/roles.logins" 'New roles cannot log in until you set their passwords:'
  leave_to_user "$tmp/roles.uncreated" 'PGUSER has not created some roles of the Backup. To create them, run:'
  leave_to_user "$tmp/roles.withheld" 'New roles lack privileges that they had. Run what they need:'
  leave_to_user "$tmp/roles.settings" 'New roles lack settings that they had. Run what they need:'
  leave_to_user "$tmp/roles.lacking" 'Existing roles lack privileges or settings that they had. Run what they need:'
}

leave_to_user() { # FILE SENTENCE
  local file=$1 sentence=$2
  without_lines <(printf %s "$printed_statements") <"$file" >"$tmp/statements"
  if [ ! -s "$tmp/statements" ]; then return 0; fi
  printed_statements+=$(<"$tmp/statements")$'\n'
  echo "$sentence" | cat - "$tmp/statements"
  warn "$sentence $(fit_statements 340 <"$tmp/statements")"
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

# Prints the names of the new roles. It does so before the COMMIT, so that the clean-up knows them in any case.
create_roles_sql() {
  cat <<'SQL'
SELECT format('jsonb_to_recordset(%L) p(statement text, fate text, role text, setting text)', :'plan')
  AS statements \gset
SELECT statement || ';' FROM :statements WHERE fate = 'uncreated' \g :tmp/roles.uncreated
SELECT statement || ';' FROM :statements WHERE fate = 'withheld' \g :tmp/roles.withheld
SELECT statement || ';' FROM :statements WHERE fate = 'lacking' \g :tmp/roles.lacking
SELECT quote_ident(name) FROM jsonb_each(:'missing') m(name, r) WHERE r @> '{"needed":true,"new":false}' ORDER BY 1
\g :tmp/roles.needed
SELECT jsonb_path_exists(:'missing', '$.* ? (@.needed == true && @.new == false)') AS stuck \gset
\if :stuck
  \quit
\endif

SELECT statement FROM :statements WHERE fate = 'run' \gexec

-- A setting that the server rejects is left to the user.
SELECT format('DO %L', format('BEGIN EXECUTE %L; EXCEPTION WHEN OTHERS THEN NULL; END', statement))
FROM :statements WHERE fate = 'setting' AND setting !~ '\.' \gexec

-- Only a member of a role can give objects to it.
SELECT format('GRANT %I TO CURRENT_USER', name)
  || CASE WHEN :SERVER_VERSION_NUM >= 160000 THEN ' WITH INHERIT true, SET true' ELSE '' END
FROM jsonb_each(:'missing') m(name, r) JOIN pg_roles ON rolname = name
WHERE r->>'owns' = 'true' AND NOT pg_has_role(oid, 'USAGE') \gexec

SELECT coalesce(string_agg(quote_ident(name), ', ' ORDER BY name), '') AS names,
  coalesce(array_agg(name), '{}') AS created,
  coalesce(array_agg(name) FILTER (WHERE r->>'login' IS DISTINCT FROM 'false'), '{}') AS logins
FROM jsonb_each(:'missing') m(name, r) WHERE r->>'new' = 'true' \gset
SQL
  set_secrets_sql
  cat <<'SQL'
SELECT format($$ALTER ROLE %I LOGIN PASSWORD '...';$$, rolname) FROM pg_roles
WHERE rolname = ANY(:'logins') AND NOT rolcanlogin ORDER BY 1 \g :tmp/roles.logins
SELECT statement || ';' FROM :statements WHERE fate = 'setting' AND NOT EXISTS (
  SELECT FROM pg_roles, unnest(rolconfig) s WHERE rolname = role AND lower(split_part(s, '=', 1)) = lower(setting))
ORDER BY 1 \g :tmp/roles.settings
\echo -n :names
COMMIT;
SQL
}
