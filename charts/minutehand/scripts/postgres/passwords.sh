# shellcheck shell=bash
# Takes the password hashes of a Backup's roles from their server to a new one, by the rules of shared/accounts.sh.
# A line has a role's name and its hash, both in hexadecimal.
#
# Reads PGDATABASE and ./roles in a dump, and PGHOST in a restore. Leaves lines in PASSWORDS.
. "${0%/*}/../shared/accounts.sh"

# Only a copy of the data directory has the same identifier. A provider may hide it.
system_identifier() { # DATABASE
  sql "$1" <<<'SELECT system_identifier FROM pg_control_system()' 2>/dev/null || true
}

record_hashes() { # IDENTIFIER
  local identifier=$1
  if [ ! -s roles ]; then return 0; fi
  sql "$PGDATABASE" <<'SQL' | keep_passwords "$identifier" || note "The passwords could not be read: $(cause)"
\set record `cat roles`
SELECT has_table_privilege('pg_authid', 'SELECT') AS readable \gset
\if :readable
  SELECT encode(convert_to(rolname, 'UTF8'), 'hex') || ' ' || encode(convert_to(rolpassword, 'UTF8'), 'hex')
  FROM pg_authid JOIN jsonb_to_recordset(:'record'::jsonb->'roles') r(name text) ON name = rolname WHERE rolcanlogin;
\endif
SQL
}

list_usable_hashes() { # DATABASE
  if [ -f "$PASSWORDS" ]; then usable_passwords "$(system_identifier "$1")" "${PGHOST:-}"; fi
}

# Lets the roles in the variable logins log in with their hashes from $tmp/hashes. The server logs statements, but
# neither the rows of a COPY nor an error that is caught. If it rejects a hash, that role stays without a login.
set_passwords_sql() {
  if [ ! -s "$tmp/hashes" ]; then return 0; fi
  cat <<'SQL'
SELECT :'logins' <> '{}' AND has_database_privilege(current_database(), 'TEMPORARY') AS possible \gset
\if :possible
  \set SHOW_CONTEXT never
  SELECT set_config('minutehand.logins', :'logins', true) \g /dev/null
  SELECT set_config(name, value, true) FROM pg_settings JOIN (VALUES ('log_error_verbosity', 'terse'),
    ('md5_password_warnings', 'off'), ('pg_stat_statements.track', 'none'), ('pgaudit.log', 'none')
  ) quiet(name, value) USING (name) WHERE :'super' OR context = 'user' \g /dev/null
  CREATE TEMPORARY TABLE minutehand_hashes (name text, hash text) ON COMMIT DROP;
  \cd :tmp
  \copy minutehand_hashes FROM 'hashes' (DELIMITER ' ')
  DO $$ DECLARE r record; BEGIN
    FOR r IN SELECT role, encode(decode(hash, 'hex'), 'escape') AS hash
      FROM minutehand_hashes, unnest(current_setting('minutehand.logins')::text[]) role
      WHERE name = encode(convert_to(role, 'UTF8'), 'hex')
    LOOP
      BEGIN
        EXECUTE format('ALTER ROLE %I LOGIN PASSWORD %L', r.role, r.hash);
      EXCEPTION WHEN OTHERS THEN NULL; END;
    END LOOP;
  END $$;
\endif
SQL
}
