import { expect, test } from 'vitest';
import { instant } from '#core/time/instant.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { memberObjects } from '#test/support/group-members.ts';
import { installation } from '#test/support/installation.ts';
import { runMinutehand } from '#test/support/run-cli.ts';

const NOW = Date.parse('2027-03-02T02:00:05Z');
const NO_JOBS = 'jobs.batch is forbidden: User "ticks" cannot create resource "jobs" in API group "batch"';
const NO_STATUS =
  'cronjobs.batch "digest" is forbidden: User "ticks" cannot patch resource "cronjobs/status"';
const POLICY = `jobs.batch "digest" is forbidden: ValidatingAdmissionPolicy 'minutehand.ops.jobs' denied request`;
const SINK = { name: 'ops', type: 'slack', urlEnv: 'HOOK' };
const forbidden = (message: string) => async () => ({ ok: false, failure: { kind: 'forbidden', message } });

/** A handed-over CronJob in `blog` is due, and the API server forbids its Job and its status. */
function commandOf(permissions: object, health: boolean, message = NO_JOBS, suspend = false, audience = {}) {
  const { notifications = health ? { sinks: [SINK] } : undefined, annotations } = audience;
  const telemetry = { health, ping: 'http://heartbeat.example/' };
  const config = { lease: 'minutehand/minutehand', telemetry, notifications };
  const [configMap, ticks] = installation(config, { suspend });
  const objects = [
    { ...configMap, data: { ...configMap.data, ...permissions } },
    { ...ticks, status: { lastSuccessfulTime: '2027-03-02T01:59:05Z' } },
    ...memberObjects([{ name: 'digest', cron: '0 2 * * *', annotations }], 'blog'),
  ];
  const memory = memoryStore({ objects, now: instant(NOW / 1000) });
  const store = {
    ...memory,
    diagnostics: () => [],
    create: (type, object) => (type.kind === 'Job' ? forbidden(message)() : memory.create(type, object)),
    applyStatus: forbidden(NO_STATUS),
  };
  return async (...argv: string[]) => {
    let pings = 0;
    const result = await runMinutehand([...argv, '--config', 'config.yaml'], {
      env: { HOOK: 'http://chat.example/' },
      clock: () => NOW,
      readText: async () => JSON.stringify(config),
      openCluster: async () => ({ ok: true, store }),
      push: async ({ url }) => {
        if (url.includes('heartbeat')) pings += 1;
        return { state: 'taken' };
      },
    });
    return { ...result, pings };
  };
}

const OTHER_NAMESPACE = { handover: 'cronJob', workloadNamespaces: 'shop' };
const NO_HANDOVER = { handover: '', workloadNamespaces: '' };
const PERMITTED = { handover: 'cronJob', workloadNamespaces: 'shop blog' };

test.each([
  ['workloadNamespaces omits its namespace', 0, OTHER_NAMESPACE, true, NO_JOBS],
  ['handover omits its kind', 0, NO_HANDOVER, true, NO_JOBS],
  ["handover omits its kind, and the chart's policy denies the Job", 0, NO_HANDOVER, true, POLICY],
  ['workloadNamespaces omits its namespace, and health is off', 3, OTHER_NAMESPACE, false, NO_JOBS],
  ['handover omits its kind, and health is off', 3, NO_HANDOVER, false, NO_JOBS],
  ['the values permit it', 3, PERMITTED, true, NO_JOBS],
  ['the values permit all namespaces', 3, { ...PERMITTED, workloadNamespaces: '*' }, true, NO_JOBS],
  ['an older release has an empty list', 3, { ...PERMITTED, workloadNamespaces: '' }, true, NO_JOBS],
  ['the values are unknown', 3, {}, true, NO_JOBS],
])('a Job is forbidden while %s: the tick exits with %i', async (_case, code, values, health, message) => {
  const result = await commandOf(values, health, message)('reconcile');
  expect(result, result.stderr).toMatchObject({ code, pings: code === 0 ? 1 : 0 });
  expect(result.stderr).toContain('forbidden');
});

test.each([
  ['there is no sink', 3, {}],
  ['the only sink has other namespaces', 3, { sinks: [{ ...SINK, namespaces: ['shop'] }] }],
  ['the only sink has another selector', 3, { sinks: [{ ...SINK, selector: 'team=web' }] }],
  ['another namespace is excluded, and there is no sink', 3, { excludeNamespaces: ['pr-*'] }],
  ['all sinks exclude its namespace', 0, { excludeNamespaces: ['b*'], sinks: [SINK] }],
  ['the only sink excludes its namespace', 0, { sinks: [{ ...SINK, excludeNamespaces: ['blog'] }] }],
  ['it is muted, and there is no sink', 0, {}, { mute: 'true' }],
  ['its mute has expired, and there is no sink', 3, {}, { mute: '2027-03-01T00:00:00Z' }],
])(
  'a write is withheld with health on, and %s: the tick exits with %i',
  async (_case, code, notifications, annotations = {}) => {
    const result = await commandOf(OTHER_NAMESPACE, true, NO_JOBS, false, { notifications, annotations })(
      'reconcile',
    );
    expect(result, result.stderr).toMatchObject({ code, pings: code === 0 ? 1 : 0 });
  },
);

test('a managed Job whose pods are forbidden fails the tick, because it has no alert of its own', async () => {
  const config = { lease: 'minutehand/minutehand', managedJobs: 'manage', telemetry: { health: true } };
  const [configMap, ticks] = installation(config);
  const pod = { restartPolicy: 'Never', containers: [{ name: 'main', image: 'app:1' }] };
  const job = {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: 'import', namespace: 'blog', uid: 'import', creationTimestamp: '2027-03-02T02:00:00Z' },
    spec: { managedBy: 'minutehand.dev/job', template: { spec: pod } },
  };
  const objects = [{ ...configMap, data: { ...configMap.data, ...OTHER_NAMESPACE } }, ticks, job];
  const memory = memoryStore({ objects, now: instant(NOW / 1000) });
  const noPods = forbidden('pods is forbidden: User "ticks" cannot create resource "pods" in API group ""');
  const store = {
    ...memory,
    diagnostics: () => [],
    create: (type, object) => (type.kind === 'Pod' ? noPods() : memory.create(type, object)),
  };
  const { code, stderr } = await runMinutehand(['reconcile', '--config', 'config.yaml'], {
    clock: () => NOW,
    readText: async () => JSON.stringify(config),
    openCluster: async () => ({ ok: true, store }),
  });
  expect([code, stderr]).toEqual([3, expect.stringContaining('cannot create resource "pods"')]);
});

test.each([
  ['handover omits its kind', NO_HANDOVER, false, /handover|--jobs-in blog/],
  ['workloadNamespaces omits its namespace', OTHER_NAMESPACE, false, /workloadNamespaces|--jobs-in blog/],
  ['the ticks are suspended', PERMITTED, true, /^run Minutehand again$/],
])('explain gives the fix for a CronJob if %s', async (_case, values, suspend, fix) => {
  const { stdout } = await commandOf(values, true, NO_JOBS, suspend)('explain', 'cj/digest', '-n', 'blog');
  expect(/^ +fix +(.*)\n +or hand the schedule back/m.exec(stdout)?.[1], stdout).toMatch(fix);
});
