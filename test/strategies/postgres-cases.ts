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

/** Loading this waits for as long as role gate exists. */
export const GATED = `${SMALL} SET ROLE app;
  CREATE FUNCTION pass() RETURNS bool LANGUAGE plpgsql AS $$ BEGIN
    WHILE EXISTS (SELECT FROM pg_roles WHERE rolname = 'gate') LOOP PERFORM pg_sleep(0.05); END LOOP;
    RETURN true; END $$;
  ALTER TABLE item ADD CHECK (pass());`;
