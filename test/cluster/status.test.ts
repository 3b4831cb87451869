import { beforeAll, expect, test } from 'vitest';
import { BACKUP, BACKUP_CLASS } from '#backups/api/resources.ts';
import { typesOf } from '#core/kind/types-of.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { EVENT, isOfType } from '#core/object/resource.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import type { HealthState } from '#health/status/health.ts';
import { HEALTH_STATES, isUnhealthy } from '#health/status/health.ts';
import { KINDS } from '#kinds.ts';
import { PERSISTENT_VOLUME_CLAIM } from '#kubernetes/api/resources.ts';
import {
  cronJob,
  defragPolicy,
  plan,
  repository,
  snapshotPolicy,
  snapshotSchedule,
} from '#test/explain/simulation/support/schedules.ts';
import { startReceiver } from '#test/support/receiver.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { endConditions } from './support/server-version.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { create, createNamespace, listAll, patchStatus } from './world/api.ts';
import { BUNDLED_CRD_DIRECTORY, install, readDefinitions } from './world/definitions.ts';
import { isWrite, requestsSentTo } from './world/sent.ts';

const HOUR = 3600;
const FIRST = (Math.floor(Date.now() / 1000 / HOUR) + 12) * HOUR;
const SECOND = FIRST + 24 * HOUR;
const DAILY = `0 ${new Date(FIRST * 1000).getUTCHours()} * * *`;
const CRON: Partial<Record<HealthState, string>> = {
  invalid: '0 0 30 2 *',
  unknown: `0 0 1 ${((new Date().getUTCMonth() + 6) % 12) + 1} *`,
};

/** One schedule of each kind, in a namespace that is named after the state. */
async function plant(namespace: HealthState) {
  const server = await sharedServer();
  const cron = CRON[namespace] ?? DAILY;
  const suspend = namespace === 'suspended';
  await createNamespace(server, namespace);
  await create(server, PERSISTENT_VOLUME_CLAIM, {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'disk', namespace },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  });
  for (const object of [
    repository('nas'),
    snapshotPolicy('data', ['nas']),
    cronJob('main', 0, { schedule: cron, suspend }),
    defragPolicy('main', 0, { schedule: cron, suspend }),
    snapshotSchedule('main', 0, 'data', { cron, suspend }),
    plan('main', 0, cron),
  ]) {
    const type = typesOf(KINDS).find((one) => isOfType(object, one)) as ResourceType;
    const annotations = suspend && object.kind === 'Plan' ? { 'minutehand.dev/suspend': 'true' } : {};
    const metadata = { name: object.metadata.name, namespace, annotations };
    await create(server, type, { ...object, metadata });
  }
}

async function run(at: number, argv: string[]) {
  const { kubeconfig } = await sharedServer();
  const readText = async () => 'cronJob: manage';
  return runMinutehand([...argv, '--kubeconfig', kubeconfig], { readText, clock: () => at * 1000 });
}

async function tick(at: number, ...argv: string[]) {
  const { code, stderr } = await run(at, ['reconcile', '--config', 'config.yaml', ...argv]);
  expect(code, stderr).toBe(0);
}

async function finishRuns(namespace: HealthState, slot: number) {
  const server = await sharedServer();
  const end = namespace === 'failing' ? 'failed' : 'succeeded';
  for (const { run: type, lifecycle, phaseOf } of KINDS) {
    for (const object of (await listAll(server, type, namespace)) as unknown as KubeObject[]) {
      if (phaseOf(object) === end) continue;
      const status = {
        ...(lifecycle.ended(lifecycle.begun(object, instant(slot + 20)), instant(slot + 90), end)
          .status as JsonObject),
      };
      // The API server accepts a finished Job only with this condition.
      const interim = endConditions(end !== 'failed')
        .slice(0, -1)
        .map((type) => ({ type, status: 'True' }));
      if (type.kind === 'Job') status['conditions'] = [...interim, ...(status['conditions'] as Json[])];
      await patchStatus(server, { type, namespace, name: object.metadata.name }, status);
    }
  }
}

/** A Plan is healthy only if it has a Backup. */
async function recordBackup(namespace: HealthState) {
  const server = await sharedServer();
  const spec = {
    applicationRef: { kind: 'MariaDB', name: 'ledger' },
    planRef: { name: 'main' },
    strategyRef: { apiGroup: 'example.com', kind: 'Dump', name: 'dump' },
    takenAt: formatInstant(instant(SECOND)),
  };
  await create(server, BACKUP, {
    apiVersion: 'backups.cozystack.io/v1alpha1',
    kind: 'Backup',
    metadata: { name: 'main', namespace },
    spec,
  });
  const target = { type: BACKUP, namespace, name: 'main' };
  await patchStatus(server, target, { phase: 'Ready' });
}

describeOnServer('status', () => {
  const now = SECOND + 2 * HOUR;

  beforeAll(async () => {
    await install(await sharedServer(), await readDefinitions(BUNDLED_CRD_DIRECTORY));
    const { applicationRef, backupClassName } = plan('main', 0, DAILY).spec;
    const strategyRef = { apiGroup: 'example.com', kind: 'Dump', name: 'dump' };
    await create(await sharedServer(), BACKUP_CLASS, {
      apiVersion: 'backups.cozystack.io/v1alpha1',
      kind: 'BackupClass',
      metadata: { name: backupClassName },
      spec: { strategies: [{ application: { kind: applicationRef.kind }, strategyRef }] },
    });
    for (const state of HEALTH_STATES) await plant(state);
    await tick(FIRST - HOUR);
    await tick(FIRST + 10);
    for (const state of ['healthy', 'failing', 'overdue'] as const) await finishRuns(state, FIRST);
    for (const state of ['healthy', 'failing', 'stuck']) await tick(SECOND + 10, '-n', state);
    for (const state of ['healthy', 'failing'] as const) await finishRuns(state, SECOND);
    await recordBackup('healthy');
  });

  test.each(HEALTH_STATES)('reports a %s schedule of each kind', async (health) => {
    const { code, stdout } = await run(now, ['status', '-n', health, '-o', 'json', '--fail-on', 'unhealthy']);
    const consecutiveFailures = health === 'failing' ? 2 : 0;
    const { schedules } = JSON.parse(stdout);
    const isManualOnly = (kind) => health === 'invalid' && kind === 'CronJob';
    expect(schedules).toHaveLength(KINDS.length);
    for (const one of schedules)
      expect(one).toMatchObject(
        isManualOnly(one.kind) ? { reason: 'ManualOnly' } : { health, consecutiveFailures },
      );
    expect(code).toBe(isUnhealthy(health) ? 3 : 0);
  });

  test('sends no write requests', async () => {
    const sent = requestsSentTo(await sharedServer());
    await sent.next();
    expect((await run(now, ['status'])).code).toBe(0);
    expect(new Set((await sent.next()).map(isWrite))).toEqual(new Set([false]));
  });

  test('a tick emits one RunStuck warning per schedule that a stuck run holds', async () => {
    await tick(now, '-n', 'stuck');
    const events = await listAll(await sharedServer(), EVENT, 'stuck');
    const warned = events.filter(({ reason }) => reason === 'RunStuck');
    expect(warned).toMatchObject([{ type: 'Warning' }, { type: 'Warning' }]);
  });

  test('a tick pushes health metrics only with --health', async () => {
    const { url, received } = await startReceiver();
    for (const flags of [[], ['--health']])
      await run(now, ['reconcile', '-n', 'failing', '--pushgateway', url, ...flags]);
    expect(
      received.map(
        ({ body }) => body.toString().match(/^minutehand_health_state\{.*"failing"\} 1$/gm)?.length,
      ),
    ).toEqual([undefined, 4]);
  });
});
