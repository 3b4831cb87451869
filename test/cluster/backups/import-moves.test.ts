/** The import of several writers, and after a rename or a move. A directory stands in for every bucket. */
import { createHash } from 'node:crypto';
import { mkdir, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { recordedParameters } from '#backups/api/parameters.ts';
import { BACKUP } from '#backups/api/resources.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { mustRequest } from '#test/cluster/world/api.ts';
import { runInProcess } from '#test/cluster/world/command-line.ts';
import { locate, PATH } from './services.ts';
import { installSite, type Site } from './site.ts';

const API = '/apis/backups.cozystack.io/v1alpha1/namespaces/shop';
const START = 1_740_000_000;
const applicationRef = { apiGroup: 'apps', kind: 'StatefulSet', name: 'orders' };
const nameOf = (day: number) => `orders-${(START + day * 86_400) / 60}`;
let site: Site;
let root: string;

async function store(
  days: number[],
  { delay = 0, namespace = 'shop', ...origin }: Record<string, unknown> = {},
) {
  await mkdir(join(root, namespace), { recursive: true });
  for (const day of days) {
    const sum = createHash('sha256').update(`${day} ${delay} ${namespace}`).digest('hex');
    const file = join(root, namespace, `${nameOf(day)}.${sum.slice(0, 8)}.pgdump`);
    const backup = { name: nameOf(day), namespace, applicationRef, planRef: { name: 'orders' }, ...origin };
    const takenAt = formatInstant(instant(START + day * 86_400 + delay));
    await writeFile(file, 'dump');
    await writeFile(
      `${file}.json`,
      JSON.stringify({ formatVersion: 1, backup, takenAt, sizeBytes: 4, checksum: `sha256:${sum}` }),
    );
  }
}

const applyPlan = (name: string) =>
  mustRequest(site.server, 'POST', `${API}/plans`, {
    apiVersion: 'backups.cozystack.io/v1alpha1',
    kind: 'Plan',
    metadata: { name, annotations: { 'minutehand.dev/retention': 'latest=1' } },
    spec: { applicationRef, backupClassName: 'postgres-s3', schedule: { cron: '0 0 29 2 *' } },
  });
const deleteAll = (resource: string) => mustRequest(site.server, 'DELETE', `${API}/${resource}`);
const run = (flags = '') => site.run(`import backups --source ${root} ${flags}`.trim());
const marks = async (key: string) =>
  (await site.list(BACKUP)).map(({ metadata }) => metadata.annotations[`minutehand.dev/${key}`]);

async function result(flags = '') {
  const { code, stdout, stderr } = await run(`-o json ${flags}`);
  const document = JSON.parse(stdout);
  return { ...document, code, stderr, states: document.artifacts.map(({ state }) => state).join(' ') };
}

function defineWriters() {
  test('two writers get a suggestion each, and --own takes only a selected one', async () => {
    await store([1, 2], { writer: 'aaaaaaaa', writerName: 'prod' });
    await store([1, 2], { writer: 'bbbbbbbb', delay: 7 });
    expect(await result('--own')).toMatchObject({
      code: 3,
      states: 'refused refused refused refused',
      stderr: expect.stringContaining('--writer'),
    });
    expect(await site.points()).toEqual([]);
    const { stdout } = await run();
    expect(stdout).toMatch(/aaaaaaaa \(prod\) +shop +orders +2 /);
    expect(stdout.match(/^.*minutehand restore.*-n shop/gm).sort()).toEqual(
      ['aaaaaaaa', 'bbbbbbbb'].map((id) => `  #   minutehand restore --lost --writer ${id} -n shop`),
    );
    expect(await result('--own --writer aaaaaaaa')).toMatchObject({ code: 0, states: 'owned owned' });
    expect(await result('--own --writer bbbbbbbb')).toMatchObject({ code: 3, states: 'refused refused' });
    expect(await run('--writer prod')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('aaaaaaaa (prod)'),
    });
  });

  test('two records of one slot without a writer are neither owned nor suggested', async () => {
    for (const delay of [0, 7]) await store([1], { delay });
    expect((await run()).stdout).not.toContain('restore --lost');
    expect(await result('--own --writer none')).toMatchObject({ code: 3, states: 'refused refused' });
  });

  test('successive writers are owned together, and the dry run lists what the tick then deletes', async () => {
    await store([1]);
    await store([2], { writer: 'aaaaaaaa' });
    await store([3], { writer: 'bbbbbbbb' });
    const { expiring } = await result('--own --dry-run=client');
    expect(await site.points()).toEqual([]);
    const { stdout } = await run('--own');
    expect(stdout).toMatch(new RegExp(`will delete.*\\n.*\\nshop +${nameOf(1)}`));
    expect(await marks('recovered')).not.toContain(undefined);
    for (const _ of [1, 2]) await site.minutehand('reconcile --full', site.account);
    const deleting = (await site.points()).filter(({ phase }) => phase === 'Deleting');
    expect(deleting.map(({ key }) => key.name)).toEqual(expiring.map(({ name }) => name));
  });

  test('the import ends the report of earlier Backups, and marks only those as recovered', async () => {
    await store([5], { planUID: await site.kubectl('get plan orders -o jsonpath={.metadata.uid}') });
    await run('--own');
    await site.kubectl(
      'annotate backups --all minutehand.dev/earlier-backups={"count":1,"foundAt":"2025-03-01T00:00:00Z"}',
    );
    await store([1], { writer: 'aaaaaaaa' });
    await run('--dry-run=server');
    expect((await site.health()).message).toContain('import backups -n shop');
    expect((await site.run('coverage')).stdout).toMatch(/earlier\s+Backup/);
    await run();
    expect((await site.health()).message).not.toContain('import backups');
    expect(await marks('earlier-backups')).toEqual([undefined, undefined]);
    expect(await marks('recovered')).toEqual([expect.any(String), undefined]);
  });
}

function defineMoves() {
  test('Backups follow a renamed Plan with their pins, and expire only after --own', async () => {
    await store([1, 2, 3]);
    await run('--own');
    await site.kubectl(`annotate backup ${nameOf(1)} minutehand.dev/pinned=true`);
    await deleteAll('plans');
    await applyPlan('nightly');
    for (const flags of ['--dry-run=server', ''])
      expect(await result(flags)).toMatchObject({ code: 0, states: 'moved moved moved', expiring: [] });
    expect(await site.points()).toMatchObject(
      [1, 2, 3].map((day) => ({ key: { name: nameOf(day) }, plan: 'nightly' })),
    );
    expect(await result('--own')).toMatchObject({ expiring: [{ name: nameOf(2), plan: 'nightly' }] });
  });

  test('Backups follow a moved bucket, also a lost one and one that is stuck in Deleting', async ({
    onTestFinished,
  }) => {
    await store([1, 2]);
    await run('--own');
    const at = '"2025-03-01T00:00:00Z"';
    await site.kubectl(
      `patch backup ${nameOf(1)} --type=merge -p {"metadata":{"finalizers":["backups.cozystack.io/cleanup"],"annotations":{"minutehand.dev/deleting":${at}}}}`,
    );
    await site.kubectl(
      `annotate backup ${nameOf(2)} minutehand.dev/artifact-state={"state":"Missing","at":${at}} minutehand.dev/verification={"result":"Passed","requestedAt":${at},"completedAt":${at}}`,
    );
    await site.setParameter('bucket', 'archive');
    onTestFinished(async () => void (await site.setParameter('bucket', 'backups')));
    expect(await result()).toMatchObject({
      code: 0,
      stderr: '',
      states: 'moved moved',
      expiring: [{ name: nameOf(1) }],
    });
    const moved = {
      phase: 'Ready',
      imported: false,
      observation: undefined,
      uri: expect.stringMatching(/^s3:..archive/),
    };
    expect(await site.points()).toMatchObject([moved, { ...moved, verification: { result: 'Passed' } }]);
    expect((await site.list(BACKUP)).map((one) => recordedParameters(one).bucket)).toEqual([
      'archive',
      'archive',
    ]);
    expect((await result()).states).toBe('exists exists');
  });

  test("another namespace's Backups cannot be owned until their files have moved", async () => {
    await store([1, 2], { namespace: 'live' });
    expect((await run('--from-namespace live')).stdout).toContain(`restore backup/${nameOf(2)} -n shop`);
    expect(await result('--from-namespace live --own')).toMatchObject({ code: 3, states: 'refused refused' });
    await run('--own');
    const copy = { plan: undefined, imported: true, uri: expect.stringContaining('/live/') };
    expect(await site.points()).toMatchObject([copy, copy]);
    await rename(join(root, 'live'), join(root, 'shop'));
    expect(await result('--from-namespace live --own')).toMatchObject({ code: 0, states: 'moved moved' });
    const own = { plan: 'orders', imported: false, uri: expect.stringContaining('/shop/') };
    expect(await site.points()).toMatchObject([own, own]);
    await deleteAll('backups');
    expect(await run()).toMatchObject({ code: 3, stdout: expect.stringContaining('--from-namespace') });
    expect(await result('--from-namespace live')).toMatchObject({ code: 0, states: 'imported imported' });
  });

  test("a namespace without a Plan imports through the other namespace's Plan", async () => {
    await store([1]);
    await site.kubectl('create namespace stage');
    const flags = ['--source', root, '--kubeconfig', site.server.kubeconfig];
    const { stdout } = await runInProcess([
      'import',
      'backups',
      '-n',
      'stage',
      '--from-namespace',
      'shop',
      ...flags,
    ]);
    expect(stdout).toContain(`restore backup/${nameOf(1)} -n stage`);
    expect(await site.points()).toEqual([]);
  });
}

function defineTests() {
  beforeAll(async () => {
    site = await installSite(await sharedServer(), {
      secrets: {
        'orders-backup': { PGHOST: '127.0.0.1', PGUSER: 'shop', PGPASSWORD: 'unused' },
        'backup-s3': { RCLONE_S3_ENDPOINT: 'http://127.0.0.1' },
      },
    });
    root = join(site.server.folder, 'moved-bucket');
  });
  afterAll(() => void vi.unstubAllEnvs());
  beforeEach(async () => {
    vi.stubEnv('PATH', PATH);
    await rm(root, { recursive: true, force: true });
    await mkdir(join(root, 'shop'), { recursive: true });
    for (const resource of ['backups', 'plans']) await deleteAll(resource);
    await applyPlan('orders');
  });
  defineWriters();
  defineMoves();
}

if (locate('rclone') === undefined) test.skip('import backups: needs rclone');
else describeOnServer('import backups after changes', defineTests);
