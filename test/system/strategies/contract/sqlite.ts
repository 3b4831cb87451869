import { existsSync, statSync } from 'node:fs';
import { chmod, copyFile, rm, stat, truncate, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { execa } from 'execa';
import { expect, onTestFinished } from 'vitest';
import { HAS_MOUNTS } from '#test/cluster/backups/container.ts';
import { PATH as HOST_PATH, locate, UNPRIVILEGED } from '#test/cluster/backups/services.ts';
import type { Engine } from './contract.ts';
import type { Setup } from './site.ts';

const PATH = "db/mum's recipes.sqlite";
const DATA = `
  CREATE TABLE notes (id INTEGER PRIMARY KEY AUTOINCREMENT, text);
  CREATE INDEX by_text ON notes (text COLLATE nocase);
  CREATE TABLE "odd ""name" AS SELECT zeroblob(8e6) AS picture;
  CREATE VIEW texts AS SELECT text FROM notes;
  INSERT INTO notes (text) VALUES ('first'), ('ü');
  PRAGMA user_version = 7`;
const rewrite = (from: string, to: string) => [
  '.dbconfig defensive off',
  `PRAGMA writable_schema = 1; UPDATE sqlite_master SET sql = replace(sql, '${from}', '${to}')`,
];
/** Statements that leave a table "own" as an application with its own extensions would. */
export const EXTENSIONS = {
  collation: [
    "CREATE TABLE own (a COLLATE rtrim UNIQUE); INSERT INTO own VALUES ('a')",
    ...rewrite('rtrim', 'mine'),
  ],
  function: [
    'CREATE TABLE own (a, b AS (abs(a)) NOT NULL); CREATE INDEX own_a ON own (abs(a))',
    ...rewrite('abs', 'mine'),
  ],
  'virtual table': ['CREATE VIRTUAL TABLE own USING fts5(a)', ...rewrite('fts5', 'mine')],
};

const asPodUser = (...words: string[]) => execa('env', [...UNPRIVILEGED, ...words], { cwd: '/' });

/** Returns a PATH with only sqlite3 and BusyBox, as in the default image. */
export async function sqliteImage(bin: string): Promise<string> {
  await copyFile(locate('sqlite3'), join(bin, 'sqlite3'));
  await execa(locate('busybox'), ['--install', '-s', bin]);
  return bin;
}

export async function prepareClaim(claim: string, journal: string, imagePath?: string) {
  const file = join(claim, PATH);
  const sql = async (...texts: string[]) => (await asPodUser('sqlite3', '-bail', file, ...texts)).stdout;
  await asPodUser('mkdir', '-m', '750', dirname(file));
  await sql(`PRAGMA journal_mode = ${journal}`, DATA);
  await chmod(file, 0o600);
  const setup: Setup = {
    className: 'sqlite',
    parameters: { dataClaim: 'data', path: PATH },
    claims: { data: claim },
    image: { path: imagePath, hasPasswdEntry: false },
  };
  return {
    claim,
    file,
    sql,
    setup,
    databases: [PATH],
    state: async () => [
      await sql(
        '.sha3sum odd%',
        '.dump notes',
        'SELECT sql FROM sqlite_master; PRAGMA user_version; PRAGMA journal_mode',
      ),
      (await stat(file)).mode & 0o177,
    ],
    change: () => sql("DELETE FROM notes WHERE id = 1; UPDATE notes SET text = 'x'; CREATE TABLE later (a)"),
    environment: () => ({ FILE: file }),
    /** Keeps a connection open until the test ends. Each question must have an answer. */
    connect() {
      const application = asPodUser('sqlite3', file);
      onTestFinished(async () => {
        application.stdin.end();
        await application;
      });
      return (text: string) => {
        application.stdin.write(`${text};\n`);
        return new Promise((resolve) => application.stdout.once('data', (data) => resolve(`${data}`.trim())));
      };
    },
  };
}
export type Claim = Awaited<ReturnType<typeof prepareClaim>>;

/**
 * Stands in for sqlite3. A limit on the size of files kills it in the middle of the restore's transaction, and the pod
 * then waits for its own kill. The transaction is too short for a kill that a busy test sends after it has seen the log.
 */
const HALF_A_RESTORE = `#!/bin/sh
PATH=\${PATH#*:}
case $* in *.restore*) ;; *) exec sqlite3 "$@" ;; esac
(ulimit -c 0; ulimit -f 2048; exec sqlite3 "$@")
: >"\${0%/*}/reached"
exec sleep 600
`;

/** Whether the write-ahead log or the rollback journal has pages. */
export function hasLog(file: string): boolean {
  return ['-wal', '-journal'].some((end) => statSync(file + end, { throwIfNoEntry: false })?.size > 0);
}

/** Starts the restore, and aborts its signal as soon as the condition holds. */
export async function abortWhen<Result>(
  condition: () => boolean,
  restore: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const controller = new AbortController();
  const result = restore(controller.signal).finally(() => controller.abort());
  while (!controller.signal.aborted && !condition()) await setImmediate();
  controller.abort();
  return result;
}

export const SQLITE: Omit<Engine<Claim>, 'prepare'> = {
  hasNoServer: true,
  page: 'docs/backups/sqlite.md',
  checks: ['SELECT count(*) = 2 FROM texts', 'SELECT count(*) = 3 FROM texts'],
  obstacles: { 'a file that the pod cannot write': ({ file }) => chmod(file, 0o400) },
  async interrupt({ file, claim, setup }, restore) {
    const gate = join(claim, 'gate');
    await asPodUser('mkdir', gate);
    await writeFile(join(gate, 'sqlite3'), HALF_A_RESTORE, { mode: 0o755 });
    const { image } = setup;
    setup.image = { ...image, path: `${gate}:${image.path ?? HOST_PATH}` };
    const result = await abortWhen(() => existsSync(join(gate, 'reached')), restore);
    setup.image = image;
    expect(hasLog(file), 'the kill leaves an unfinished transaction').toBe(true);
    return result;
  },
  clients: ['sqlite3'],
  aims: {
    "today's Plan": async ({ setup, claim }) => {
      await asPodUser('sqlite3', join(claim, 'other.db'), 'CREATE TABLE unrelated (a)');
      setup.parameters['path'] = 'other.db';
      return {
        rejection: /holds db.mum's recipes.*would overwrite other.db.*--parameter path.*was not changed/,
      };
    },
  },
  async shrink({ claim, setup }) {
    if (!HAS_MOUNTS) return Object.assign(setup.parameters, { capacity: '12Mi' });
    // The working directory stays on the covered file system.
    await execa('sh', ['-ec', 'mount -t tmpfs -o size=12m claim "$0"; cp -a db "$0"', claim], { cwd: claim });
    return onTestFinished(async () => void (await execa('umount', ['--lazy', claim])));
  },
  gaps: () => ({
    'a file without a table': async ({ file }) => {
      await truncate(file);
      return 'has no table';
    },
  }),
  oddities: {
    'a row that breaks a CHECK constraint': async ({ sql }) => {
      await sql(
        'PRAGMA ignore_check_constraints = 1; CREATE TABLE own (a CHECK (a > 0)); INSERT INTO own VALUES (0)',
      );
      return true;
    },
  },
  disasters: {
    'an empty claim': ({ file }) => rm(dirname(file), { recursive: true }),
    'a file cut in half': ({ file }) => truncate(file, 4e6),
    'a file cut to nothing': ({ file }) => truncate(file),
    'a damaged header': ({ file }) => writeFile(file, 'x'.repeat(100), { flag: 'r+' }),
    'a new database with another page size': async ({ file, sql }) => {
      const journal = await sql('PRAGMA journal_mode');
      await truncate(file);
      await sql(`PRAGMA page_size = 8192; PRAGMA journal_mode = ${journal}; CREATE TABLE fresh (a)`);
    },
  },
};
