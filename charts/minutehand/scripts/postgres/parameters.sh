# shellcheck shell=bash
# Reads the grants on the server's parameters, which belong to no database and so are not in a dump.
#
# Reads and leaves nothing else.

# Sets the variable parameters to a JSON array. Oid 10 is the first superuser, which has all privileges.
parameter_grants_sql() {
  cat <<'SQL'
SELECT '[]' AS parameters, :SERVER_VERSION_NUM >= 150000 AS has_parameters \gset
\if :has_parameters
  SELECT coalesce(jsonb_agg(jsonb_build_object('role', role, 'statement', format('GRANT %s ON PARAMETER %I TO %I%s',
    privilege_type, parname, role, CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END))), '[]') AS parameters
  FROM pg_parameter_acl, aclexplode(paracl), coalesce(pg_get_userbyid(nullif(grantee, 0)), 'public') role
  WHERE grantee <> 10 \gset
\endif
SQL
}
