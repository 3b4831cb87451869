import { randomBytes } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { execa } from 'execa';
import { locate, PATH, UNPRIVILEGED } from '#test/cluster/backups/services.ts';
import { mebibytes, podUsage } from './pod-usage.ts';
import { childrenCpu } from './postgres-world.ts';
import { buildsWith, type Measurement, type NamedBuild, type Section } from './section.ts';
import { podsOf, type Template, writableDirectory } from './strategy-pods.ts';
import { takeTurns } from './turns.ts';

/** Compresses to about a third, as text does. */
const textOf = (bytes: number): string =>
  randomBytes(bytes / 4)
    .toString('hex')
    .replace(/..../g, '$& the')
    .slice(0, bytes);

function writeFiles(root: string, count: number, content: (index: number) => string | Buffer): void {
  for (let index = 0; index < count; index++) {
    const directory = join(root, `${Math.floor(index / 100)}`);
    if (index % 100 === 0) mkdirSync(directory, { recursive: true });
    writeFileSync(join(directory, `file-${index}`), content(index));
  }
}

/** At size 1: 400 MB of photos, 50 MB in 10,000 small files, and a database of 50 MB. */
function fillMixed(root: string, size: number): void {
  writeFiles(join(root, 'photos'), 200 * size, () => randomBytes(2e6));
  writeFiles(join(root, 'pages'), 10_000 * size, () => textOf(5000));
  using database = new DatabaseSync(join(root, 'app.db'));
  database.exec('CREATE TABLE notes (text); BEGIN');
  const insert = database.prepare('INSERT INTO notes VALUES (?)');
  for (let row = 0; row < 50_000 * size; row++) insert.run(textOf(1000));
  database.exec('COMMIT; PRAGMA journal_mode = wal');
}

const CLAIMS = {
  mixed: { title: (size: number) => `${500 * size} MB of mixed data`, fill: fillMixed },
  small: {
    title: (size: number) => `${100_000 * size} small files`,
    fill: (root: string, size: number) =>
      writeFiles(root, 100_000 * size, (index) => textOf(200 + (index % 10) * 400)),
  },
};

async function cpuOf(work: () => Promise<unknown>): Promise<number> {
  const before = childrenCpu('self');
  await work();
  return childrenCpu('self') - before;
}

interface Contestant {
  readonly subject: string;
  readonly backUp: () => Promise<number>;
  /** Restores into the empty directory `target`. */
  readonly restore: () => Promise<number>;
  readonly note?: () => string;
}

function restic(root: string, source: string, target: string): Contestant {
  const repository = join(root, 'restic');
  const run = (...words: string[]) =>
    execa(locate('restic') ?? '', ['--repo', repository, '--no-cache', '--quiet', ...words], {
      env: { RESTIC_PASSWORD: 'bench' },
    });
  return {
    subject: 'restic',
    async backUp() {
      await rm(repository, { recursive: true, force: true });
      await run('init');
      return cpuOf(() => run('backup', source).then(() => run('check', '--read-data')));
    },
    restore: () => cpuOf(() => run('restore', `latest:${source}`, '--target', target)),
  };
}

/** Whole pods count, with the upload, its checksum and read-back, and the download. */
async function filesClass(
  root: string,
  source: string,
  target: string,
  build: NamedBuild,
  isEncrypted: boolean,
): Promise<Contestant> {
  const dataOf = (template: Template): string => (template === 'template' ? source : target);
  const application = {
    strategy: 'command-volume',
    extension: 'dump',
    format: 'files',
    root,
    path: PATH,
    secrets: () => (isEncrypted ? { 'backup-encryption': { PASSPHRASE: 'benchmark' } } : {}),
    dataOf,
  };
  const pods = await podsOf(application, build);
  const { peak, watch: watchWithin } = podUsage();
  const watch = (work: string): (() => void) => watchWithin(work, root);
  return {
    subject: `the class files${isEncrypted ? '' : ', unencrypted'}${build.suffix}`,
    backUp: () => cpuOf(() => pods.run('template', { watch })),
    restore: () => cpuOf(() => pods.run('restoreTemplate', { watch })),
    note: () => `artifact ${mebibytes(pods.artifactBytes())}, at most ${mebibytes(peak.memory)} of memory`,
  };
}

async function measure(
  title: string,
  fill: (root: string) => void,
  rounds: number,
  baseline: string | undefined,
): Promise<Measurement[]> {
  const root = await writableDirectory(join(tmpdir(), 'minutehand-files-'));
  try {
    const [source, target] = [
      await writableDirectory(join(root, 'source-')),
      await writableDirectory(join(root, 'target-')),
    ];
    fill(source);
    // The files of a claim are mostly old, and belong to the pod's user.
    await execa('find', [source, '-exec', 'touch', '-d', 'yesterday', '{}', '+']);
    if (UNPRIVILEGED.length > 0) await execa('chown', ['-R', '65534:65534', source]);
    const contestants = [
      ...(locate('restic') ? [restic(root, source, target)] : []),
      ...(await Promise.all(
        [true, false].flatMap((isEncrypted) =>
          buildsWith(baseline).map((build) => filesClass(root, source, target, build, isEncrypted)),
        ),
      )),
    ];
    const results = await takeTurns(contestants, rounds, async (one) => {
      await execa('find', [target, '-mindepth', '1', '-delete']);
      return { backup: await one.backUp(), restore: await one.restore() };
    });
    return (['backup', 'restore'] as const).flatMap((step) =>
      results.map(([{ subject, note }, samples]): Measurement => {
        const runs = samples.map((one) => one[step]);
        return { scenario: `${step} of ${title}`, subject, runs, clock: 'cpu', items: 1, note: note?.() };
      }),
    );
  } finally {
    await rm(root, { recursive: true });
  }
}

/** Targets: a backup takes at most 0.75 times restic's first backup and check, and a restore 1.5 times its restore. */
export const filesSections = (
  size: number,
  rounds: number,
  baseline: string | undefined,
): readonly Section[] =>
  Object.entries(CLAIMS).map(([name, { title, fill }]) => ({
    name: `files-${name}`,
    run(say) {
      if (!locate('restic')) say('restic is skipped, because it is not on the PATH; conda-forge has it');
      return measure(title(size), (root) => fill(root, size), rounds, baseline);
    },
  }));
