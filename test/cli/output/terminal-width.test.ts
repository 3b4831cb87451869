import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { describe, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { CLUSTER, CLUSTER_TIME } from '#examples/status/cluster.ts';
import { RELEASED, readAll } from '#test/compatibility/interfaces.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { runOnFakeCluster } from '#test/support/run-on-fake-cluster.ts';

const NAMESPACE = 'shop-production-europe';
const JOB = 'export-customer-invoices-to-the-warehouse';
const PLAN = 'orders-postgresql-primary-nightly';

const LONG = CLUSTER.replaceAll('shop', NAMESPACE).replaceAll('export', JOB).replaceAll('orders', PLAN);
const { items: OBJECTS } = JSON.parse(LONG);
const named = (apiVersion, kind, spec, metadata = {}) => ({
  apiVersion,
  kind,
  metadata: { name: JOB, namespace: NAMESPACE, ...metadata },
  spec,
});
const CLAIM = named('v1', 'PersistentVolumeClaim', {});
const HANDED_OVER = named(
  'batch/v1',
  'CronJob',
  { ...OBJECTS[0].spec, suspend: true },
  { annotations: { 'minutehand.dev/scheduler': 'minutehand' } },
);

/** Stored Backups with their files. */
const SITE = join(RELEASED, '0.2.0-56adae44');
const stored = (...files) =>
  files.flatMap((file) =>
    parseAllDocuments(readAll(SITE, file).replaceAll('orders-29971680', `${PLAN}-29971680`)).map((one) =>
      one.toJS(),
    ),
  );
const PLANS = stored(
  'strategies/statefulsets.yaml',
  'strategies/postgres-s3.yaml',
  'strategies/redis-s3.yaml',
);
const BUCKET = `-n shop --source ${SITE}/bucket --dry-run=client --now 2026-12-27T00:00:00Z`;

const onFiles = (items) => (line, terminal) =>
  runMinutehand(`${line} -f - --now ${CLUSTER_TIME}`.split(' '), {
    stdin: JSON.stringify({ apiVersion: 'v1', kind: 'List', items }),
    terminal,
  });
const onCluster = (objects, flags) => (line, terminal) =>
  runOnFakeCluster(`${line} ${flags}`, objects, { terminal });

describe.each([
  [
    'status',
    onFiles(OBJECTS),
    [`${NAMESPACE}/${JOB}`, 'the last 3 runs failed', 'password authentication failed'],
  ],
  ['get backups', onFiles(OBJECTS), [NAMESPACE, `${PLAN}-29931960`, 'failed']],
  ['get handovers', onFiles([HANDED_OVER]), [NAMESPACE, JOB]],
  ['next', onFiles(OBJECTS), [`${NAMESPACE}/${JOB}`, 'suspended']],
  ['coverage', onFiles([CLAIM]), [`${NAMESPACE}/${JOB}`, 'no backup selects it']],
  ['simulate --for 2h --outcome failed', onFiles(OBJECTS), [`${NAMESPACE}/${JOB}`]],
  ['timeline', onFiles(OBJECTS), [`${NAMESPACE}/${JOB}`]],
  ['plan', onFiles(OBJECTS.filter(({ kind }) => kind === 'CronJob')), [`${NAMESPACE}/${JOB}`]],
  ['adopt --all', onCluster(OBJECTS, '--dry-run=client'), [`${NAMESPACE}/${PLAN}`, 'RESULT']],
  ['import backups', onCluster(PLANS, BUCKET), ['orders-29971680', 'RESULT']],
  [
    `delete backup/${PLAN}-29971680`,
    onCluster([...PLANS, ...stored('backups.yaml')], BUCKET),
    [`${PLAN}-29971680`, 'FILES'],
  ],
])('%s', (line, run, wanted) => {
  test.each([80, 120])('fits %i columns, with whole names and reasons', async (columns) => {
    const { stdout, stderr } = await run(line, { stdout: true, columns });
    const text = stripVTControlCharacters(stdout);
    expect(text.split('\n').filter((one) => one.length > columns)).toEqual([]);
    for (const words of wanted) expect(text.replace(/\s+/g, ' '), stderr).toContain(words);
  });

  // These two have no further columns.
  if (line === 'timeline' || line === 'plan') return;

  test('with -o wide prints on a terminal what it prints to a pipe', async () => {
    const wide = await run(`${line} -o wide --no-color`, { stdout: true, columns: 100 });
    expect(wide.stdout).toBe((await run(line, {})).stdout);
  });
});
