import { createWithStatus } from '#test/cluster/health/operators.ts';
import { NAME, type Site } from '#test/cluster/health/site.ts';
import { DAY, HOUR, MINUTE, type Situation } from '#test/cluster/health/situation.ts';
import { OPERATOR_TYPES } from '#test/cluster/health/types.ts';

const { dumpPlan: PLAN, dump: DUMP } = OPERATOR_TYPES;

const runs = {
  kind: DUMP.kind,
  plural: DUMP.plural,
  schedule: ['spec.plan'],
  succeeded: [{ path: 'status.phase', is: 'Done' }],
  failed: [{ path: 'status.phase', is: ['Failed', 'Aborted'] }],
  finished: ['status.endTime'],
  message: ['status.error'],
};
const { group, version, kind, plural } = PLAN;
const config = {
  forecastKinds: [{ group, version, kind, plural, expressions: [{ cron: 'spec.schedule' }], runs: [runs] }],
};

async function today(site: Site, status: object): Promise<void> {
  await site.createAt(-30 * DAY, PLAN, { spec: { schedule: site.daily() } });
  const dump = (name: string, slot: number, result: object) =>
    createWithStatus(
      site,
      DUMP,
      { metadata: { name }, spec: { plan: NAME }, status: { endTime: site.time(slot + MINUTE), ...result } },
      slot,
    );
  await dump('yesterday', -DAY, { phase: 'Done' });
  await dump('today', 0, status);
}

const common = { source: 'model-written', after: HOUR, config } as const;

export const DECLARED_KIND: readonly Situation[] = [
  {
    ...common,
    title: 'the last run was aborted',
    plant: (site) => today(site, { phase: 'Aborted', error: 'the disk is full' }),
    cause: ['the disk is full'],
  },
  {
    ...common,
    title: 'the last run succeeded',
    plant: (site) => today(site, { phase: 'Done' }),
    expected: 'healthy',
  },
];
