# shellcheck shell=bash disable=SC2154,SC2034
# These functions turn an archive into SQL. A list is a file in the format of `pg_restore --list`.
NAME='(("[^"]*")+|[A-Za-z0-9_$]+)'
options=(--no-subscriptions)

list() { pg_restore -l "$1" | sed '/^;/d'; }
entries() { sed -nE "/^[0-9]+; [0-9]+ [0-9]+ ($1) /p"; }
without() { sed -E "/^[0-9]+; [0-9]+ [0-9]+ ($1) /d"; }
except() { grep -avxFf "$1" || [ $? = 1 ]; }

# script ARCHIVE LIST [OPTION...]. The header would lift the lock timeout, and servers before 17 reject transaction_timeout.
script() {
  pg_restore -f - "${options[@]}" -L "$2" "${@:3}" "$1" | sed -E "1,/^SET row_security/{/^SET lock_timeout/d
    s/^SET transaction_timeout.*/SELECT set_config(name, '0', false) FROM pg_settings WHERE name = 'transaction_timeout';/}"
}
definitions() { script "$1" <(without 'TABLE DATA|BLOBS' <"$2") "${@:3}"; }

# An attached index of a partition, and its constraint, cannot be dropped alone. They go with the parent's.
drops() {
  awk 'NR == FNR { if ($4 $5 == "INDEXATTACH") attached[$6, $(NF - 1)]; next }
    !($4 ~ /^(INDEX|CONSTRAINT)$/ && ($5, $(NF - 1)) in attached)' "$2" "$2" >"$tmp/drops"
  definitions "$1" "$tmp/drops" --clean --if-exists | sed -E '/^-- (Data for )?Name: /,${/^\\unrestrict /!d}'
}

# Prints CREATE DATABASE on the first line, then the owner, comment, settings and grants, all for the psql variable db.
properties() {
  pg_restore -l --create "$1" | entries 'DATABASE|(ACL|COMMENT|SECURITY LABEL) - DATABASE' >"$tmp/list"
  script "$1" "$tmp/list" --create | sed -nE "
    /^(CREATE|ALTER|COMMENT|SECURITY|GRANT|REVOKE|(RE)?SET SESSION) /!d
    :more
    /^([^'\"]|'[^']*'|\"[^\"]*\")*;$/!{N;bmore}
    s/ DATABASE $NAME/ DATABASE :\"db\"/;s/ LOCALE_PROVIDER = libc//;p"
}

# Schemas and their grants come first: only a superuser can give an object to a role that lacks CREATE on its schema.
FOUNDATION='SCHEMA|ACL - SCHEMA|EXTENSION'
foundation() {
  # A dump has the schema public as a difference from its initial state.
  cat <<'SQL'
SELECT 'CREATE SCHEMA public' WHERE to_regnamespace('public') IS NULL AND :'mode' = 'exact' \gexec
SELECT count(*) > 0 AS reset FROM pg_namespace WHERE nspname = 'public' AND pg_has_role(nspowner, 'USAGE') AND :'mode' = 'exact' \gset
\if :reset
  SELECT 'ALTER SCHEMA public OWNER TO pg_database_owner' WHERE :SERVER_VERSION_NUM >= 150000 \gexec
  COMMENT ON SCHEMA public IS 'standard public schema';
  SELECT DISTINCT format('REVOKE ALL ON SCHEMA public FROM %s CASCADE', coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC'))
    FROM pg_namespace, aclexplode(nspacl) WHERE nspname = 'public' \gexec
  SELECT format('GRANT ALL ON SCHEMA public TO %s', nspowner::regrole),
    format('GRANT %s ON SCHEMA public TO PUBLIC', CASE WHEN :client < 15 THEN 'ALL' ELSE 'USAGE' END)
    FROM pg_namespace WHERE nspname = 'public' \gexec
  SELECT 'DROP SCHEMA public' WHERE current_setting('minutehand.record')::jsonb->>'public' = 'false' \gexec
\endif
SQL
  script dump <(entries 'SCHEMA|ACL - SCHEMA' <"$1")
  # A dump does not name the owner of an extension. If the owner cannot create it, the dump's own command follows.
  cat <<'SQL'
DO $do$ DECLARE e jsonb; BEGIN
  FOR e IN SELECT jsonb_array_elements(current_setting('minutehand.record')::jsonb->'extensions') LOOP BEGIN
    EXECUTE format('SET ROLE %I; CREATE EXTENSION IF NOT EXISTS %I SCHEMA %I; RESET ROLE', e->>'owner', e->>'name', e->>'schema');
  EXCEPTION WHEN OTHERS THEN NULL; END; END LOOP;
END $do$;
SQL
  script dump <(entries EXTENSION <"$1")
}

# Default privileges would add grants to the restored objects. Sets :redo to the commands that bring them back.
reset_default_privileges() {
  cat <<'SQL'
SELECT coalesce(string_agg(CASE WHEN added THEN take ELSE give END, '' ORDER BY added DESC), '') AS undo,
  coalesce(string_agg(CASE WHEN added THEN give ELSE take END, '' ORDER BY added), '') AS redo
FROM pg_default_acl, LATERAL (
  SELECT true AS added, * FROM unnest(defaclacl) i, aclexplode(ARRAY[i]) UNION ALL
  SELECT false, NULL, * FROM aclexplode(acldefault(translate(defaclobjtype::text, 'S', 's')::"char", defaclrole)) WHERE defaclnamespace = 0) a,
  concat('ALTER DEFAULT PRIVILEGES FOR ROLE ', defaclrole::regrole, ' IN SCHEMA ' || nullif(defaclnamespace, 0)::regnamespace) head,
  concat(privilege_type, ' ON ', ('{TABLES,SEQUENCES,FUNCTIONS,TYPES,SCHEMAS,LARGE OBJECTS}'::text[])[strpos('rSfTnL', defaclobjtype::text)]) what,
  coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC') who,
  format('%s GRANT %s TO %s%s;', head, what, who, CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END) give,
  format('%s REVOKE %s FROM %s;', head, what, who) take
WHERE pg_has_role(defaclrole, 'USAGE') \gset
SELECT :'undo' \gexec
SQL
}

# Replaces the properties of the current database, which are in the file $1, with those of the dump.
set_properties() {
  cat <<'SQL'
COMMENT ON DATABASE :"db" IS NULL;
ALTER DATABASE :"db" CONNECTION LIMIT -1 IS_TEMPLATE false;
SELECT format('REVOKE ALL ON DATABASE %I FROM %s CASCADE', datname, coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC')),
  format('GRANT ALL ON DATABASE %1$I TO %2$s; GRANT CONNECT, TEMPORARY ON DATABASE %1$I TO PUBLIC', datname, datdba::regrole)
  FROM pg_database, aclexplode(datacl) WHERE datname = :'db' \gexec
SQL
  # A setting that is already equal is left alone, because only a superuser may be able to change it.
  except "$tmp/properties" <"$1" | sed -nE "s/^(ALTER .* :\"db\") SET ($NAME) TO .*/\1 RESET \2;/p"
  sed 1d "$tmp/properties" | except <(sed -nE '/^ALTER .* :"db" (SET|OWNER TO) .*;$/p' "$1")
}
