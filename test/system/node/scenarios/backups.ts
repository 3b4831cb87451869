import { beforeAll, expect, test } from 'vitest';
import { endOf, eventually, kubectl, list, SHOP } from '#test/system/node/support/cluster.ts';
import type { Database } from '#test/system/node/support/databases.ts';
import { minutehand, tickUntil } from '#test/system/node/support/installation.ts';
import { createPlan } from '#test/system/node/support/plans.ts';
import { exec, startS3, storedFiles, storedPath } from '#test/system/node/support/servers.ts';

/** Runs ticks until `ask` returns a result, but not while a Job of the application is running. */
export function work<T>(application: string, what: string, ask: () => Promise<T>): Promise<NonNullable<T>> {
  const isOwn = ({ metadata }: { metadata: { name: string } }) => metadata.name.includes(application);
  return tickUntil(what, async () => {
    await eventually(`the Jobs for ${application} end`, async () =>
      (await list('jobs')).filter(isOwn).every(endOf),
    );
    return ask();
  });
}

export function defineBackups(database: Database): void {
  const { name } = database;
  const isOwn = ({ spec }: { spec: { applicationRef: { name: string } } }) =>
    spec.applicationRef.name === name;
  const own = async (kind: string) =>
    (await list(`${kind} --sort-by=.metadata.creationTimestamp`)).filter(isOwn);
  const annotate = (...pairs: string[]) => kubectl(['annotate', '--overwrite', `plan/${name}`, ...pairs]);
  const hasEnded = (run?: { status?: { phase?: string } }) =>
    /Succeeded|Failed/.test(run?.status?.phase ?? '');
  const expectBackup = async (index: number) => {
    await work(name, 'the backup ends', async () => hasEnded((await own('backupjobs'))[index]));
    const { status } = (await own('backupjobs'))[index];
    expect(status.phase, status.message).toBe('Succeeded');
    const backup = (await own('backups'))[index];
    expect(backup.metadata.annotations?.['minutehand.dev/warnings']).toBeUndefined();
    expect(backup.status).toMatchObject({
      phase: 'Ready',
      artifact: { checksum: expect.stringMatching(/^sha256:/) },
    });
    const { uri, checksum } = backup.status.artifact;
    expect(await exec('s3', 'sha256sum', storedPath(uri))).toContain(checksum.replace('sha256:', ''));
  };
  let original = '';

  beforeAll(async () => {
    await startS3();
    await database.start();
    await database.run(database.seed);
    original = await database.run(database.read);
    expect(original).toContain('Zürich');
  });

  test("a Plan's slot stores a Backup", async () => {
    await createPlan(name, database.backupClass, database.annotations);
    await expectBackup(0);
  });

  test('a manual Backup of changed data passes its restore test', async () => {
    await database.run(database.change);
    await minutehand(`run plan/${name} -n ${SHOP}`);
    await expectBackup(1);
    await annotate('minutehand.dev/verify=each', `minutehand.dev/verify-check=${database.check}`);
    const verification = await work(name, 'the restore test ends', async () => {
      const { annotations } = (await own('backups'))[1].metadata;
      return annotations?.['minutehand.dev/verification'];
    });
    expect(JSON.parse(verification), verification).toMatchObject({ result: 'Passed' });
  });

  test('a restore of the first Backup brings back the original data', async () => {
    expect(await database.run(database.read)).not.toContain('Zürich');
    const [first] = await own('backups');
    await minutehand(`restore backup/${first.metadata.name} --yes --without-undo -n ${SHOP}`);
    const restore = async () =>
      (await list('restorejobs')).find(
        ({ spec }: { spec: { backupRef: { name: string } } }) => spec.backupRef.name === first.metadata.name,
      );
    await work(name, 'the restore ends', async () => hasEnded(await restore()));
    const { status } = await restore();
    expect(status.phase, status.message).toBe('Succeeded');
    expect(await database.run(database.read)).toBe(original);
  });

  test('the annotation deleting removes the first Backup with its files, and no others', async () => {
    const [first, second] = await own('backups');
    const before = await storedFiles();
    const kept = before.filter((file) => !file.startsWith(storedPath(first.status.artifact.uri)));
    expect(kept.length).toBeLessThan(before.length);
    await kubectl(`annotate backup/${first.metadata.name} minutehand.dev/deleting=true`);
    await work(name, 'a Backup is deleted', async () => (await own('backups')).length < 2);
    expect(await own('backups')).toMatchObject([{ metadata: { name: second.metadata.name } }]);
    expect(await storedFiles()).toEqual(kept);
    expect(await minutehand(`status plan/${name} -n ${SHOP} --fail-on unhealthy,unknown`)).toContain(
      'healthy',
    );
  });
}
