# shellcheck shell=bash
# Takes the password hashes and custom settings of a Backup's roles from their server to a new one, by the rules of
# shared/accounts.sh. A line is "ROLE HASH" or "setting:ROLE NAME=VALUE", with each part in hexadecimal.
#
# Reads PGDATABASE and ./roles in a dump, and PGHOST in a restore. Leaves lines in PASSWORDS.
. "${0%/*}/../shared/accounts.sh"

# Only a copy of the data directory has the same identifier. A provider may hide it.
system_identifier() { # DATABASE
  sql "$1" <<<'SELECT system_identifier FROM pg_control_system()' 2>/dev/null || true
}

record_secrets() { # IDENTIFIER
  local identifier=$1
  if [ ! -s roles ]; then return 0; fi
  sql "$PGDATABASE" <<'SQL' | keep_passwords "$identifier" || note "The passwords could not be read: $(cause)"
\set record `cat roles`
SELECT has_table_privilege('pg_authid', 'SELECT') AS readable,
  array(SELECT r->>'name' FROM jsonb_array_elements(:'record'::jsonb->'roles') r) AS names \gset
\if :readable
  SELECT encode(convert_to(rolname, 'UTF8'), 'hex') || ' ' || encode(convert_to(rolpassword, 'UTF8'), 'hex')
  FROM pg_authid WHERE rolname = ANY(:'names') AND rolcanlogin;
\endif
SELECT 'setting:' || encode(convert_to(rolname, 'UTF8'), 'hex') || ' ' || encode(convert_to(s, 'UTF8'), 'hex')
FROM pg_roles, unnest(rolconfig) s WHERE rolname = ANY(:'names') AND s !~ '^\w+=';
SQL
}

list_usable_secrets() { # DATABASE
  if [ -f "$PASSWORDS" ]; then usable_passwords "$(system_identifier "$1")" "${PGHOST:-}"; fi
}

# Gives the roles in the variable created their logins and settings from $tmp/secrets. The server logs statements, but
# neither the rows of a COPY nor an error that is caught. If it rejects a hash or a setting, the role stays without it.
set_secrets_sql() {
  if [ ! -s "$tmp/secrets" ]; then return 0; fi
  cat <<'SQL'
SELECT :'created' <> '{}' AND has_database_privilege(current_database(), 'TEMPORARY') AS possible \gset
\if :possible
  \set SHOW_CONTEXT never
  SELECT set_config('minutehand.created', :'created', true) \g /dev/null
  SELECT set_config(name, value, true) FROM pg_settings JOIN (VALUES ('log_error_verbosity', 'terse'),
    ('md5_password_warnings', 'off'), ('pg_stat_statements.track', 'none'), ('pgaudit.log', 'none')
  ) quiet(name, value) USING (name) WHERE :'super' OR context = 'user' \g /dev/null
  CREATE TEMPORARY TABLE minutehand_secrets (name text, value text) ON COMMIT DROP;
  \cd :tmp
  \copy minutehand_secrets FROM 'secrets' (DELIMITER ' ')
  DO $$ DECLARE r record; secret text; BEGIN
    FOR r IN SELECT role, name ~ '^setting:' AS is_setting, value
      FROM minutehand_secrets, unnest(current_setting('minutehand.created')::text[]) role
      WHERE replace(name, 'setting:', '') = encode(convert_to(role, 'UTF8'), 'hex')
    LOOP
      BEGIN
        secret = convert_from(decode(r.value, 'hex'), 'UTF8');
        EXECUTE CASE WHEN r.is_setting
          THEN format('ALTER ROLE %I SET %I TO %L', r.role, split_part(secret, '=', 1), substring(secret, '=(.*)'))
          ELSE format('ALTER ROLE %I LOGIN PASSWORD %L', r.role, secret) END;
      EXCEPTION WHEN OTHERS THEN NULL; END;
    END LOOP;
  END $$;
\endif
SQL
}
