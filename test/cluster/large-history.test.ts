import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { BACKUP, BACKUP_JOB, PLAN } from '#backups/api/resources.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isSweepDue } from '#core/read-plan/sweep.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import { seed } from '#tools/bench/etcd-seed.ts';
import { planWorld, SLOT } from '#tools/bench/history-worlds.ts';
import { accountOf } from '#tools/bench/scale.section.ts';
import { makeAccount } from './roles/accounts.ts';
import { request } from './support/request.ts';
import { isOlderThan, needsKubernetes, SINCE } from './support/server-version.ts';
import { until } from './support/until.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { createNamespace, mustRequest } from './world/api.ts';
import { runInProcess, tickAt } from './world/command-line.ts';
import { BUNDLED_CRD_DIRECTORY, install, readDefinitions } from './world/definitions.ts';
import { requestsSentTo } from './world/sent.ts';

const NAMESPACE = 'team-0';
const NOW = instant(SLOT + 10);
/** 1,100 BackupJobs and Backups, eleven per Plan. Only the first three Plans exist. */
const WORLD = planWorld(0.02, 1);
const annotations = {
  'minutehand.dev/concurrency-policy': 'Forbid',
  'minutehand.dev/successful-history-limit': '9',
};
const PLANS = WORLD.schedules
  .slice(0, 3)
  .map((one) => ({ ...one, metadata: { ...one.metadata, annotations } }));

let reader: string;
let writer: string;

async function run(command: string, kubeconfig: string, now: Instant, ...flags: string[]) {
  const sent = requestsSentTo(await sharedServer());
  await sent.next();
  const { code, stdout, stderr } = await runInProcess(
    tickAt(kubeconfig, now, '-o', 'json', ...flags).with(0, command),
  );
  expect(code, stderr).toBe(0);
  return { document: JSON.parse(stdout), requests: await sent.next() };
}

async function expectFullDecision(kubeconfig: string) {
  const { document, requests } = await run('plan', kubeconfig, NOW);
  const full = (await run('plan', kubeconfig, NOW, '--full')).document;
  expect(document.counts).toMatchObject({
    creates: 1,
    deletes: 0,
    verdicts: { ...full.counts.verdicts, held: 1 },
  });
  return requests.filter(({ requestURI }) => requestURI.includes('continue='));
}

describeOnServer('a history above the size limit', () => {
  beforeAll(async () => {
    const server = await sharedServer();
    await install(server, await readDefinitions(BUNDLED_CRD_DIRECTORY));
    await createNamespace(server, NAMESPACE);
    writer = await accountOf(server);
    reader = (await makeAccount(server, { namespace: 'readers', name: 'reader', roles: ['minutehand-read'] }))
      .kubeconfig;
    await seed(server, PLAN, PLANS);
    for (const [type, objects] of WORLD.history()) await seed(server, type, objects);
    const [held, unrecorded] = PLANS as unknown as [KubeObject, KubeObject];
    const running = { ...WORLD.runOf(held, instant(SLOT - 30 * 86_400)), status: { phase: 'Running' } };
    await seed(server, BACKUP_JOB, [running, WORLD.runOf(unrecorded, SLOT)]);
  });

  test('a tick finds an old active run and an unrecorded run without paging, with or without the get verb', async (context) => {
    needsKubernetes(context, SINCE.selectableFields);
    for (const account of [writer, reader]) expect(await expectFullDecision(account)).toEqual([]);
  });

  test.each([
    ['explain', 'plan/app-2'],
    ['get', 'backups --plan app-2'],
    ['restore', `backup/app-2-${SLOT / 60 - 240} --dry-run=server --despite-running`],
  ])('%s %s lists backup objects only in its namespace', async (command, words) => {
    const { kubeconfig } = await sharedServer();
    const { document, requests } = await run(command, kubeconfig, NOW, ...words.split(' '), '-n', NAMESPACE);
    expect(JSON.stringify(document)).toContain(`app-2-${SLOT / 60 - 240}`);
    const lists = requests.filter(({ objectRef }) =>
      /^(backups|backupjobs|jobs)$/.test(objectRef?.resource ?? ''),
    );
    expect(new Set(lists.map(({ objectRef }) => objectRef?.namespace))).toEqual(new Set([NAMESPACE]));
  });

  test('verify labels the Backup, and a tick finds it without paging', async (context) => {
    needsKubernetes(context, SINCE.selectableFields);
    const { kubeconfig, folder } = await sharedServer();
    const name = `app-2-${SLOT / 60 - 5 * 240}`;
    const config = join(folder, 'manage.yaml');
    await writeFile(config, 'jobDriver: manage\n');
    const verify = await run('verify', kubeconfig, NOW, `backup/${name}`, '-n', NAMESPACE);
    const patched = verify.requests.filter(({ verb }) => verb === 'patch');
    expect(patched.map(({ objectRef }) => objectRef?.resource)).toEqual(['backups']);
    const { document, requests } = await run('plan', kubeconfig, NOW, '--config', config);
    expect(document.works).toContainEqual(expect.objectContaining({ kind: 'Backup', name }));
    expect(requests.filter(({ requestURI }) => requestURI.includes('continue='))).toEqual([]);
  });

  test('a tick decides the same if the CRD has no selectable fields', async () => {
    const server = await sharedServer();
    const crd = `/apis/apiextensions.k8s.io/v1/customresourcedefinitions/backupjobs.${BACKUP_JOB.group}`;
    const patch = [{ op: 'remove', path: '/spec/versions/0/selectableFields' }];
    if (!isOlderThan(SINCE.selectableFields))
      await mustRequest(server, 'PATCH', crd, patch, 'application/json-patch+json');
    const path = resourcePath(BACKUP_JOB, { namespace: '' }, { fieldSelector: 'status.phase=Failed' });
    await until(
      'the selector is rejected',
      async () => (await request(server, 'GET', path)).status === 400 || undefined,
    );
    expect(await expectFullDecision(writer)).not.toEqual([]);
  });

  test('a tick sweeps it after creating the due run, and stays within --max-deletes', async () => {
    let now = NOW;
    while (!isSweepDue(NAMESPACE, now)) now = instant(now + 60);
    const { document, requests } = await run('reconcile', writer, now, '--max-deletes', '4');
    expect(document.changeSet.counts).toMatchObject({ schedules: 3, creates: 1, deletes: 4 });
    const created = requests.findIndex(({ verb }) => verb === 'create');
    const swept = requests.findIndex(({ requestURI }) =>
      requestURI.startsWith(`${resourcePath(BACKUP, { namespace: NAMESPACE })}?limit=500&continue`),
    );
    expect(swept).toBeGreaterThan(created);
    expect(requests.filter(({ verb }) => verb === 'delete')).toHaveLength(4);
  });
});
