import { readFile, writeFile } from 'node:fs/promises';
import { setTimeout } from 'node:timers/promises';
import { expect, onTestFinished } from 'vitest';
import { parameterAnnotations } from '#backups/api/parameters.ts';
import { BACKUP_JOB, RESTORE_JOB } from '#backups/api/resources.ts';
import { isOpenOrder } from '#backups/restore/open-restores.ts';
import { formatInstant } from '#core/time/instant.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { databaseWorkload, guideCommands } from '#test/cluster/backups/guide.ts';
import { newJobs, runJobs } from '#test/cluster/backups/kubelet.ts';
import { PATH } from '#test/cluster/backups/services.ts';
import { SERVER_OPTIONS } from '#test/cluster/backups/site.ts';
import { startApiServer } from '#test/cluster/support/api-server.ts';
import { until } from '#test/cluster/support/until.ts';
import { createNamespace, listAll, mustRequest, patchStatus } from '#test/cluster/world/api.ts';
import { startReceiver } from '#test/support/receiver.ts';
import { runMinutehand } from '#test/support/run-cli.ts';

const DAY = 86_400;
/** The first slot is about half a day away, whenever the test runs. */
const FIRST_SLOT = (Math.floor(Date.now() / 3_600_000) + 12) * 3600;

export const NIGHTLY = `0 ${(FIRST_SLOT % DAY) / 3600} * * *`;
/** Its first slot comes six hours after the first night. */
export const BETWEEN_NIGHTS = `0 ${((FIRST_SLOT % DAY) / 3600 + 6) % 24} * * *`;

const APPLICATIONS = [
  ['orders', 'postgres-17', 'POSTGRES_PASSWORD', { databases: 'app' }],
  ['sessions', 'redis-7', 'REDIS_PASSWORD'],
  ['wiki', 'mariadb', 'MARIADB_ROOT_PASSWORD'],
];
export const PLANS = APPLICATIONS.map(([name]) => name);

export function nightOf(time: string): number {
  return Math.floor((Date.parse(time) / 1000 - FIRST_SLOT) / DAY) + 1;
}

export function plan(
  name: string,
  backupClassName: string,
  parameters = {},
  type = { apiGroup: 'apps', kind: 'StatefulSet' },
) {
  return {
    apiVersion: 'backups.cozystack.io/v1alpha1',
    kind: 'Plan',
    metadata: {
      name,
      annotations: { 'minutehand.dev/retention': 'daily=3', ...parameterAnnotations(parameters) },
    },
    spec: {
      applicationRef: { ...type, name },
      backupClassName,
      schedule: { cron: NIGHTLY },
    },
  };
}

export const HOSTED = [
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'invoices' },
    spec: { type: 'ExternalName', externalName: 'localhost', ports: [{ port: 5432 }] },
  },
  plan('invoices', 'postgres', { databases: 'invoices', serverVersion: '17' }, { kind: 'Service' }),
];
export const UNHARMED = [
  databaseWorkload('visits', 'POSTGRES_PASSWORD', 'visits-login'),
  plan('visits', 'postgres-17', { databases: 'visits' }),
];

/** The application `orders` as a new chart would name it, and its Plan under the old name. */
const orders = plan('orders', 'postgres-17', { databases: 'app' });
orders.spec.applicationRef.name = 'orders-pg';
export const RENAMED = [databaseWorkload('orders-pg', 'POSTGRES_PASSWORD', 'orders-login'), orders];

/** Starts an API server with the chart and the nightly Plans. Ticks reach each night with `--now`. */
export async function startCluster(bucket: string, secrets, plans = PLANS, claims = {}, images = {}) {
  const server = await startApiServer(SERVER_OPTIONS);
  onTestFinished(() => server.stop());
  const { kubectl, items, install, installedAccount } = guideCommands(() => server);
  const list = (type) => listAll(server, type, 'shop');
  const sink = await startReceiver();
  await createNamespace(server, 'shop');
  await mustRequest(server, 'POST', '/api/v1/namespaces/shop/serviceaccounts', {
    metadata: { name: 'default' },
  });
  const notifications = { type: 'webhook', url: sink.url };
  await install(JSON.stringify({ backups: { bucket }, workloadNamespaces: ['shop'], notifications }));
  const objects = [
    ...Object.entries(secrets).map(([name, stringData]) => ({
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name },
      stringData,
    })),
    ...APPLICATIONS.filter(([name]) => plans.includes(name)).flatMap(
      ([name, className, variable, parameters]) => [
        databaseWorkload(name, variable, `${name}-login`),
        plan(name, className, parameters),
      ],
    ),
  ];
  // Validation would build and parse the OpenAPI documents.
  const apply = (items) => kubectl('apply --validate=false -f -', { apiVersion: 'v1', kind: 'List', items });
  await until('Plans are served', () => apply(objects).catch(() => undefined));
  // The first list of a new kind can get a 429.
  await until('the lists are ready', () =>
    Promise.all([BACKUP_JOB, RESTORE_JOB].map(list)).catch(() => undefined),
  );
  const { config, account } = await installedAccount();
  // The chart mounts the sink's URL as a file.
  await writeFile(config, (await readFile(config, 'utf8')).replace(/urlFile: .*/, 'urlEnv: SINK_URL'));
  let now = FIRST_SLOT;

  /** The variables of the user's shell. */
  const env: Record<string, string> = { PATH, SINK_URL: sink.url };

  function minutehand(line: string, kubeconfig = server.kubeconfig, terminal = {}) {
    const argv = [...line.split(' '), '--kubeconfig', kubeconfig];
    const time = argv[0] === 'import' ? [] : ['--now', formatInstant(now)];
    const clock = argv[0] === 'import' ? () => now * 1000 : Date.now;
    return runMinutehand([...argv, ...time], { clock, env, ...terminal });
  }

  /** Runs ticks with the chart's account, and their pods, until a tick starts no Job. Only with `failures` may a pod fail. */
  async function work(failures = undefined) {
    for (let round = 0; round < 10; round++) {
      const { code, stdout, stderr } = await minutehand(`reconcile --full --config ${config}`, account);
      expect(code, stdout + stderr).toBe(0);
      const isIdle = (await newJobs(server, 'shop')).length === 0;
      const failed = await runJobs(server, 'shop', secrets, formatInstant(now + 20), claims, images);
      if (failures) failures.push(...failed);
      else expect(failed).toEqual([]);
      now += 60;
      if (isIdle) return;
    }
    expect.fail('the ticks keep starting Jobs');
  }

  /** Runs a command that waits, and the ticks that it waits for. */
  async function complete(line: string, exitCode = 0, terminal = {}) {
    const running = minutehand(line, server.kubeconfig, terminal);
    const failures = [];
    while (!(await Promise.race([running, setTimeout(1000)]))) {
      const orders = [...(await list(BACKUP_JOB)), ...(await list(RESTORE_JOB))];
      if (orders.some(isOpenOrder)) await work(failures);
    }
    const { code, stdout, stderr } = await running;
    expect(code, stdout + stderr).toBe(exitCode);
    return { stdout, stderr, failures };
  }

  /** Records the last tick as the CronJob controller would, and returns the health of the Plans. */
  async function status() {
    const cronJob = { type: CRON_JOB, namespace: 'minutehand', name: 'minutehand' };
    await patchStatus(server, cronJob, { lastSuccessfulTime: formatInstant(now) });
    return JSON.parse((await minutehand('status plans -o json')).stdout).schedules;
  }

  return {
    server,
    kubectl,
    env,
    minutehand,
    work,
    complete,
    apply,
    remove: (what: string) => kubectl(`delete ${what}`),
    items,
    status,
    lose: () => server.stop(),
    json: async (line: string) => JSON.parse((await minutehand(`${line} -o json`)).stdout),
    alerts: () => sink.received.flatMap(({ body }) => JSON.parse(`${body}`).events),
    wait(hours: number) {
      now += hours * 3600;
    },
    night(number: number) {
      now = FIRST_SLOT + (number - 1) * DAY;
      return work();
    },
  };
}
