# shellcheck shell=bash
# Prints the input for psql that creates the schemas and extensions of ./dump. They come first, with the schemas'
# grants, because only a superuser can give an object to a role that lacks CREATE on its schema.
#
# Reads a list of entries. The SQL reads the variables and the record that load sets. Leaves nothing.

FOUNDATION='SCHEMA|ACL - SCHEMA|EXTENSION'

# A caller tests the status, which turns "set -e" off, so each step returns its own failure.
foundation_sql() { # LIST
  local list=$1
  # A schema that an extension creates, such as cron, has grants but no entry of its own. They follow the extension.
  awk '
    $4 == "SCHEMA" { has_entry[$6] }
    $4 $5 $6 == "ACL-SCHEMA" && $7 !~ /^(public$|")/ && !($7 in has_entry)' "$list" >"$tmp/late-grants" || return
  reset_public_schema_sql || return
  only_types 'SCHEMA|ACL - SCHEMA' <"$list" | without_lines "$tmp/late-grants" | render || return
  recorded_extensions_sql || return
  only_types EXTENSION <"$list" | render || return
  if [ -s "$tmp/late-grants" ]; then render <"$tmp/late-grants" || return; fi
  begin_restoring_sql
}

# A dump has the schema public as a difference from its initial state, so an exact restore returns to that state.
# Version 15 changed its owner and its grants.
reset_public_schema_sql() {
  cat <<'SQL'
SELECT 'CREATE SCHEMA public' WHERE to_regnamespace('public') IS NULL AND :'mode' = 'exact' \gexec
SELECT count(*) > 0 AS reset FROM pg_namespace
WHERE nspname = 'public' AND pg_has_role(nspowner, 'USAGE') AND :'mode' = 'exact' \gset
\if :reset
  SELECT 'ALTER SCHEMA public OWNER TO pg_database_owner' WHERE :SERVER_VERSION_NUM >= 150000 \gexec
  COMMENT ON SCHEMA public IS 'standard public schema';
  SELECT DISTINCT
    format('REVOKE ALL ON SCHEMA public FROM %s CASCADE', coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC'))
    FROM pg_namespace, aclexplode(nspacl) WHERE nspname = 'public' \gexec
  SELECT format('GRANT ALL ON SCHEMA public TO %s', nspowner::regrole),
    format('GRANT %s ON SCHEMA public TO PUBLIC', CASE WHEN :client < 15 THEN 'ALL' ELSE 'USAGE' END)
    FROM pg_namespace WHERE nspname = 'public' \gexec
  SELECT 'DROP SCHEMA public' WHERE current_setting('minutehand.record')::jsonb->>'public' = 'false' \gexec
\endif
SQL
}

# A dump does not name the owner or the version of an extension, but the record does. An error is ignored here, because
# the dump's own CREATE EXTENSION IF NOT EXISTS follows. PGUSER tries too, because the owner may be no superuser now.
recorded_extensions_sql() {
  cat <<'SQL'
DO $do$ DECLARE e jsonb; creator text; BEGIN
  FOR e, creator IN SELECT x, unnest(ARRAY[x->>'owner', 'none'])
    FROM jsonb_array_elements(current_setting('minutehand.record')::jsonb->'extensions') x
  LOOP
    BEGIN
      EXECUTE format('SET ROLE %I; CREATE EXTENSION IF NOT EXISTS %I SCHEMA %I %s; RESET ROLE',
        creator, e->>'name', e->>'schema',
        (SELECT format('VERSION %L', version) FROM pg_available_extension_versions
          WHERE name = e->>'name' AND version = e->>'version'));
    EXCEPTION WHEN OTHERS THEN NULL; END;
  END LOOP;
END $do$;
SQL
}
