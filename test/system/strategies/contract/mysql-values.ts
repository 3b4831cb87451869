/** Values that a plain dump of MariaDB or MySQL changes, and a writer that changes them during a backup. */

import { expect } from 'vitest';
import { until } from '#test/cluster/support/until.ts';

type Sql = (text: string) => Promise<string>;

/** With six digits, or with their dates in UTC, the first two rows would be duplicates. */
export const VISITS = `SET sql_mode = ALLOW_INVALID_DATES;
  CREATE TABLE visits (id int PRIMARY KEY, lat float, lon float, at timestamp NOT NULL, due date,
    day date AS (date(at)) STORED, listed date AS (date(at)) VIRTUAL,
    label char(12) AS (concat(date(at), ' ')) STORED, UNIQUE (lat, lon), UNIQUE (day), KEY (listed));
  INSERT INTO visits (id, lat, lon, at, due) VALUES
    (1, 52.520008, 13.404954, '2026-02-28 18:00', '2026-02-31'), (2, 52.520035, 13.404951, '2026-03-01 00:30', NULL)`;
export const VISITS_STATE = `SELECT id, lat * 1e0, lon * 1e0, unix_timestamp(at), due, day FROM visits ORDER BY id;
  SELECT id FROM visits FORCE INDEX (listed) WHERE listed = '2026-03-01'`;

const TRACK = `CREATE TABLE track (id int PRIMARY KEY, lat float, at timestamp NOT NULL, day date AS (date(at)) STORED);
  CREATE TABLE vehicle (id int PRIMARY KEY, step int, lat float); INSERT INTO vehicle VALUES (1, 0, 0)`;
const latitude = (step: string) => `52.520008 + ${step} * 0.0000371`;
const STEP = `BEGIN; UPDATE vehicle SET step = step + 1, lat = ${latitude('step')};
  INSERT INTO track (id, lat, at) SELECT step, lat, '2026-03-01 00:30' + INTERVAL step % 300 DAY FROM vehicle; COMMIT;
  DO sleep(0.005);`;

/** Runs the action while transactions move a vehicle and extend its track. */
export async function besideWriter<Result>(sql: Sql, action: () => Promise<Result>): Promise<Result> {
  await sql(TRACK);
  let isDone = false;
  // One client writes while the other starts, which can take longer than a backup's snapshots on a busy machine.
  const writer = Promise.all(
    [200, 330].map(async (steps) => {
      while (!isDone) await sql(STEP.repeat(steps));
    }),
  );
  await until('the writer starts', async () => (await sql('SELECT 1 FROM track LIMIT 1')) || undefined);
  try {
    return await action();
  } finally {
    isDone = true;
    await writer;
  }
}

/** The track is exactly as it was after one of the writer's transactions. */
export async function expectOneMoment(sql: Sql): Promise<void> {
  const answer = await sql(`SELECT count(*) = min(step), min(abs(vehicle.lat - (${latitude('step')})) < 1e-4),
    min(track.lat = cast(${latitude('id')} AS float)), min(day = date(at))
    FROM track, (SELECT step, lat FROM vehicle) vehicle`);
  expect(answer).toBe('1\t1\t1\t1');
}

/** Each table's key, and an expression that gives it from the number n. */
const KEYS = {
  numbered: ['k int PRIMARY KEY', '-n'],
  named: ['k varchar(40) PRIMARY KEY', String.raw`concat(n, 'é''", (\t\r\n\\n', char(26), ');')`],
  hashed: ['k binary(16) PRIMARY KEY', 'left(unhex(sha2(n, 256)), 16)'],
  paired: [
    'k timestamp(3) NOT NULL, d decimal(5, 2) DEFAULT 1.5, PRIMARY KEY (d, k)',
    'from_unixtime(1e9 + n)',
  ],
  keyless: ['k int', 'n'],
};
const DIGITS = `(${Array.from({ length: 10 }, (_, digit) => `SELECT ${digit} d`).join(' UNION ')})`;
const inEachTable = (text: (table: string, key: string, value: string) => string) =>
  Object.entries(KEYS)
    .map(([table, [key, value]]) => `${text(table, key, value)};`)
    .join('\n');

/** Tables with every kind of key. All FLOAT values of a table have the same six digits. */
export const KEYED = {
  creation: inEachTable((table, key) => `CREATE TABLE ${table} (f float, note text, n int, ${key})`),
  /** Adds the hundred rows from this number on. */
  insert: (from: number) =>
    inEachTable(
      (table, _, value) => `INSERT INTO ${table} (f, note, n, k) SELECT 1000000 + n / 100, 'a,(', n, ${value}
        FROM (SELECT ${from} + 10 * a.d + b.d n FROM ${DIGITS} a, ${DIGITS} b) numbers`,
    ),
  change: (text: string) => inEachTable((table) => text.replace('TABLE', table)),
  state: inEachTable((table) => `SELECT n, hex(k), f * 1e0 FROM ${table} ORDER BY n`),
};
