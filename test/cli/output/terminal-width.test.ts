import { describe } from 'vitest';
import { CLUSTER, CLUSTER_TIME } from '#examples/status/cluster.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { onCluster, testWidths } from './widths.ts';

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

const onFiles = (items) => (line, terminal) =>
  runMinutehand(`${line} -f - --now ${CLUSTER_TIME}`.split(' '), {
    stdin: JSON.stringify({ apiVersion: 'v1', kind: 'List', items }),
    terminal,
  });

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
])('%s', testWidths);
