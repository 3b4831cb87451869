import type { Postgres } from './postgres-server.ts';

const rowsOf = (kinds: string, condition: string) => `
  SELECT format('SELECT %L, count(*), md5(string_agg(m, chr(10) ORDER BY m COLLATE "C")) FROM (SELECT md5(row(t.*)::text) FROM %1$s t OFFSET 0) r(m)', oid::regclass)
  FROM pg_class WHERE relkind = ANY('{${kinds}}') AND relispopulated AND oid >= 16384 AND ${condition} ORDER BY 1 \\gexec`;

const CONTENT = `${rowsOf('r,m', 'true')}
  SELECT format('SELECT %L, last_value, is_called FROM %1$s', oid::regclass) FROM pg_class WHERE relkind = 'S' ORDER BY 1 \\gexec
  SELECT oid, lomowner::regrole, lomacl, md5(lo_get(oid)) FROM pg_largeobject_metadata ORDER BY 1;
  SELECT extname, extowner::regrole FROM pg_extension ORDER BY 1;
  SELECT nspname, nspowner::regrole FROM pg_namespace WHERE nspname !~ '^pg_' ORDER BY 1;
  SELECT datdba::regrole, encoding, datcollate, datctype, datconnlimit, datallowconn, shobj_description(oid, 'pg_database'),
    array(SELECT unnest(coalesce(datacl, acldefault('d', datdba)))::text ORDER BY 1),
    array(SELECT setrole::regrole || unnest(setconfig) FROM pg_db_role_setting WHERE setdatabase = d.oid ORDER BY 1)
  FROM pg_database d WHERE datname = current_database();`;
const READABLE = rowsOf(
  'r',
  "has_table_privilege(oid, 'SELECT') AND has_schema_privilege(relnamespace, 'USAGE')",
);

/** Describes a database, apart from its name, with no code of the strategy. `role` logs in and reads what it may. */
export async function stateOf(server: Pick<Postgres, 'run' | 'sql'>, database: string, role: string) {
  const schema = await server.run('pg_dump', ['--schema-only'], { PGDATABASE: database });
  return {
    schema: schema
      .replace(/^(--|\\(un)?restrict ).*\n|^\n/gm, '')
      // pg_dump lists the roles of a policy in the order of their creation.
      .replace(
        /^(CREATE POLICY .*? TO )(\w+(?:, \w+)+)/gm,
        (_, head, roles) => head + roles.split(', ').sort(),
      ),
    content: await server.sql(CONTENT, database),
    readable: await server.sql(READABLE, database, role),
  };
}
