import { hash } from 'node:crypto';
import { existsSync, statSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa, type ResultPromise } from 'execa';
import { locate } from '#test/cluster/backups/services.ts';
import { imagePath, PREFIX, startMongodb } from '#test/system/strategies/mongodb.ts';
import { mebibytes } from './pod-usage.ts';
import { cpuWithServer } from './postgres-world.ts';
import { buildsWith, type Measurement, type NamedBuild, type Section } from './section.ts';
import { podsOf, writableDirectory } from './strategy-pods.ts';
import { takeTurns } from './turns.ts';

const COLLECTIONS = 4;
/** Each collection has about 70 MB. */
const DOCUMENTS = 250_000;

type Server = Awaited<ReturnType<typeof startMongodb>>;

function order(id: number): string {
  const note = hash('md5', `${id % 5000}`).repeat(4);
  const at = { $date: new Date(1.7e12 + id * 1000).toISOString() };
  return JSON.stringify({ at, customer: id % 1000, amount: id * 1.37, code: hash('md5', `${id}`), note });
}

async function measure(
  { host, port }: Server,
  root: string,
  pid: number,
  builds: readonly NamedBuild[],
  rounds: number,
): Promise<Measurement[]> {
  const path = await imagePath(root);
  const secrets = () => ({ db: { host: '127.0.0.1', port } });
  const application = {
    strategy: 'command-volume',
    extension: 'dump',
    format: 'mongodb',
    root,
    path,
    secrets,
  };
  const archive = join(root, 'archive');
  const clock = (): number => cpuWithServer(pid);
  const plain = {
    subject: 'mongodump --gzip',
    async run(): Promise<number> {
      const before = clock();
      await execa(`${PREFIX}/bin/mongodump`, [`--host=${host}`, `--archive=${archive}`, '--gzip']);
      return clock() - before;
    },
    artifactBytes: () => statSync(archive).size,
  };
  const strategies = await Promise.all(builds.map((build) => podsOf(application, build)));
  const samples = await takeTurns([plain, ...strategies], rounds, ({ run }) => run('template', { clock }));
  return samples.map(([{ subject, artifactBytes }, runs]) => {
    const note = `artifact of ${mebibytes(artifactBytes())}`;
    return { scenario: 'backup', subject, runs, clock: 'cpu', items: 1, note };
  });
}

/** The CPU time of the server and the database's container, without the storage. Target: 0.6 times that of the plain tool. */
export const mongodbSection = (size: number, rounds: number, baseline: string | undefined): Section => ({
  name: 'mongodb',
  async run(say) {
    if (!existsSync(PREFIX) || !['rclone', 'busybox'].every((name) => locate(name))) {
      say('skipped, because it needs MongoDB, rclone and busybox');
      return [];
    }
    const root = await writableDirectory(join(tmpdir(), 'minutehand-mongodb-'));
    let child: ResultPromise | undefined;
    try {
      const server = await startMongodb({
        directory: () => writableDirectory(join(root, 'data-')),
        start(program: string, args: string[]) {
          child = execa(program, args, { reject: false, stdio: 'ignore' });
        },
      });
      const orders = Array.from({ length: Math.ceil(DOCUMENTS * size) }, (_, id) => order(id)).join('\n');
      for (let index = 0; index < COLLECTIONS; index++)
        await server.tool('mongoimport', 'shop', orders, `c${index}`);
      // The server would otherwise write its checkpoint during a sample.
      await server.command({ fsync: 1 });
      return await measure(server, root, child?.pid ?? 0, buildsWith(baseline), rounds);
    } finally {
      child?.kill('SIGKILL');
      await child;
      await rm(root, { recursive: true, force: true });
    }
  },
});
