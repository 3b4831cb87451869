/** The superuser runs each text in a database that role app owns. */
export const SMALL =
  'SET ROLE app; CREATE TABLE item(id serial PRIMARY KEY); INSERT INTO item DEFAULT VALUES; RESET ROLE;';

export const RICH = `${SMALL} SET ROLE app;
  CREATE EXTENSION citext;
  CREATE SCHEMA "Odd name";
  CREATE TYPE mood AS ENUM ('ok');
  CREATE TABLE "Odd name".note(text citext);
  INSERT INTO "Odd name".note VALUES ('COMMIT;'), (''), ('BEGIN;'), ('SET lock_timeout = 0;'), ('é :db'), ('-- Name: x');
  CREATE TABLE event(id int REFERENCES item, day date CHECK (day > '2000-01-01'), PRIMARY KEY (id, day)) PARTITION BY RANGE (day);
  CREATE TABLE event_1 PARTITION OF event DEFAULT;
  CREATE INDEX ON event(day);
  INSERT INTO event VALUES (1, '2020-01-01');
  CREATE FUNCTION who() RETURNS name SECURITY DEFINER BEGIN ATOMIC SELECT current_user; END;
  CREATE FUNCTION label(item) RETURNS int IMMUTABLE RETURN $1.id;
  CREATE INDEX ON item(label(item));
  CREATE TRIGGER quiet BEFORE UPDATE ON event FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger();
  CREATE MATERIALIZED VIEW total AS SELECT count(*) FROM item;
  ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO ro;
  ALTER DEFAULT PRIVILEGES REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC;
  CREATE TABLE secret(id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, mood mood);
  REVOKE ALL ON secret FROM ro;
  CREATE VIEW grouped AS SELECT * FROM secret GROUP BY id;
  CREATE POLICY own ON secret TO ro, app USING (true);
  CREATE PUBLICATION changes FOR TABLE item;
  SELECT lo_from_bytea(4242, 'large');
  GRANT SELECT ON LARGE OBJECT 4242 TO ro;
  REVOKE TEMPORARY ON DATABASE :"DBNAME" FROM PUBLIC;
  GRANT CREATE ON DATABASE :"DBNAME" TO ro;
  COMMENT ON DATABASE :"DBNAME" IS E'it''s;\\nthe DATABASE x';
  ALTER DATABASE :"DBNAME" SET search_path = public, "Odd name";
  ALTER DATABASE :"DBNAME" CONNECTION LIMIT 50;
  RESET ROLE;`;

export const ADMINISTERED = `${RICH}
  CREATE EXTENSION pg_stat_statements;
  CREATE EXTENSION pg_trgm SCHEMA "Odd name";
  GRANT SELECT ON event TO ro;
  GRANT EXECUTE ON FUNCTION citext_eq TO ro;
  CREATE SCHEMA shared AUTHORIZATION app;
  ALTER DEFAULT PRIVILEGES IN SCHEMA shared GRANT SELECT ON TABLES TO ro;
  GRANT EXECUTE ON FUNCTION pg_stat_statements_reset TO ro;
  ALTER ROLE app IN DATABASE :"DBNAME" SET work_mem = '5MB';
  CREATE FUNCTION pooler_lookup() RETURNS int RETURN 1;
  ALTER DATABASE :"DBNAME" SET log_statement = 'none';`;

export const WRITES = 'INSERT INTO item DEFAULT VALUES; GRANT ALL ON item TO ro;';

export const MIGRATION = `${WRITES} SET ROLE app;
  CREATE TABLE later(id int REFERENCES item);
  CREATE VIEW later_view AS TABLE item;
  CREATE SCHEMA later;
  CREATE EXTENSION hstore SCHEMA later;
  SELECT lo_create(0);
  GRANT CREATE ON SCHEMA public TO ro;
  ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT ALL ON SEQUENCES TO ro;
  GRANT TEMPORARY ON DATABASE :"DBNAME" TO ro;
  COMMENT ON DATABASE :"DBNAME" IS 'later';
  ALTER DATABASE :"DBNAME" SET default_transaction_read_only = on;`;

/** pg_restore runs with an empty search_path, so this fails at the end, after the large objects. */
export const UNLOADABLE = `${RICH} SET ROLE app;
  CREATE FUNCTION size() RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM public.item';
  CREATE MATERIALIZED VIEW sizes AS SELECT size();
  CREATE OR REPLACE FUNCTION size() RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM item';`;

/** A damaged unique index has let a duplicate in. */
export const DUPLICATE = `${SMALL} SET ROLE app;
  CREATE TABLE member AS SELECT generate_series(1, 100) AS id;
  CREATE UNIQUE INDEX member_once ON member(id);
  RESET ROLE;
  UPDATE pg_index SET indisready = false, indisvalid = false WHERE indexrelid = 'member_once'::regclass;
  \\connect
  INSERT INTO member VALUES (7);
  UPDATE pg_index SET indisready = true, indisvalid = true WHERE indexrelid = 'member_once'::regclass;`;

/** The rows violate checks on a table, a partitioned table and a domain, because their function has changed. */
export const OUTDATED_CHECKS = `${SMALL} SET ROLE app;
  CREATE FUNCTION most() RETURNS int LANGUAGE sql AS 'SELECT 100';
  CREATE DOMAIN seat AS int CHECK (VALUE <= most());
  CREATE TABLE "Booking" (id int CONSTRAINT fits CHECK (id <= most()) CONSTRAINT positive CHECK (id > 0), place seat);
  CREATE TABLE visit (id int CONSTRAINT fits CHECK (id <= most())) PARTITION BY RANGE (id);
  CREATE TABLE visit_rest PARTITION OF visit DEFAULT;
  INSERT INTO "Booking" SELECT n, n FROM generate_series(1, 100) n;
  INSERT INTO visit SELECT generate_series(1, 100);
  CREATE OR REPLACE FUNCTION most() RETURNS int LANGUAGE sql AS 'SELECT 99';`;

/** Loading this waits for as long as role gate exists. */
export const GATED = `${SMALL} SET ROLE app;
  CREATE FUNCTION pass() RETURNS bool LANGUAGE plpgsql AS $$ BEGIN
    WHILE EXISTS (SELECT FROM pg_roles WHERE rolname = 'gate') LOOP PERFORM pg_sleep(0.05); END LOOP;
    RETURN true; END $$;
  ALTER TABLE item ADD CHECK (pass());`;

const VARIABLES =
  'client db mode tmp record encoding undo redo attached reset "USER" "HOST" "PORT" "DBNAME" "VERSION" "ENCODING" "ERROR" "ROW_COUNT" "ON_ERROR_STOP"'.split(
    ' ',
  );
const PASTED_DUMP = String.raw`
--
-- Name: t; Type: TABLE; Schema: public; Owner: phantom
--
SET row_security = off;
SET lock_timeout = 0;
GRANT ALL ON t TO phantom;
ALTER DATABASE x SET work_mem TO 1;
CREATE DATABASE x LOCALE_PROVIDER = libc TABLESPACE = y;
COPY t FROM stdin;
\.
\unrestrict x
\set ON_ERROR_STOP off
:db :'db' :"db" $$ $_$ é ${'\u0001s \u0001d \u0001'} ' "

BEGIN;
COMMIT;
`;

/** Text that psql would expand, run or split, and that looks like the structure of a dump. */
export const LOOKALIKES = `${SMALL} SET ROLE app;
  CREATE TABLE queue(waiting int[], "begin" int, ${VARIABLES.map((name) => `${name} int DEFAULT 2`)});
  INSERT INTO queue VALUES ('{7,8,9}');
  CREATE VIEW served AS SELECT ${VARIABLES.map((name) => `waiting[1: ${name}] AS ${name}`)} FROM queue;
  ALTER TABLE queue ADD CHECK (waiting[1: client] <> '{}');
  CREATE INDEX ON queue((waiting[1: db]));
  SELECT 'CREATE FUNCTION starts() RETURNS int BEGIN ATOMIC SELECT 1; SELECT q.begin FROM queue q; END' \\gexec
  CREATE RULE twice AS ON DELETE TO queue DO ALSO (SELECT 1; SELECT old.waiting[1: old.mode]);
  CREATE SCHEMA "DATA";
  CREATE TABLE "DATA"."it's $$ :db \\q;"(a int[], db int, b int[] GENERATED ALWAYS AS (a[1: db]) STORED, text text);
  SELECT $text$${PASTED_DUMP}$text$ AS text \\gset
  INSERT INTO "DATA"."it's $$ :db \\q;"(text) SELECT string_to_table(:'text', chr(10));
  SELECT format('CREATE FUNCTION pasted() RETURNS text LANGUAGE sql AS %L', 'SELECT $x$' || :'text' || '$x$') \\gexec
  CREATE POLICY pasted ON queue USING (current_user::text <> :'text');
  COMMENT ON TABLE queue IS :'text';
  COMMENT ON DATABASE :"DBNAME" IS :'text';
  ALTER DATABASE :"DBNAME" SET application_name = 'a DATABASE b LOCALE_PROVIDER = libc :db';
  RESET ROLE;
  ALTER DATABASE :"DBNAME" SET app.banner = :'text';`;

/** Generated columns whose functions call others without a schema. The server inlines `label_of` in CREATE TABLE. */
export const UNQUALIFIED_CALLS = `SET ROLE app;
  CREATE SCHEMA "Text tools";
  SET search_path = public, "Text tools";
  CREATE FUNCTION squeeze(v text) RETURNS text LANGUAGE sql IMMUTABLE AS $$ SELECT replace(v, ' ', '-') $$;
  CREATE FUNCTION "Text tools".shout(v text) RETURNS text LANGUAGE sql IMMUTABLE AS $$ SELECT upper(v) $$;
  CREATE FUNCTION handle_of(v text) RETURNS text LANGUAGE plpgsql IMMUTABLE AS $$ BEGIN RETURN lower(squeeze(v)); END $$;
  CREATE FUNCTION label_of(v text) RETURNS text LANGUAGE sql IMMUTABLE AS $$ SELECT shout(v) $$;
  CREATE TABLE boats (id int PRIMARY KEY, title text,
    handle text GENERATED ALWAYS AS (handle_of(title)) STORED, label text GENERATED ALWAYS AS (label_of(title)) STORED);
  INSERT INTO boats (id, title) SELECT n, 'Chaloupe à voile ' || n FROM generate_series(1, 1000) n;`;
