import { describe, expect, test } from 'vitest';
import { releasedObjects } from '#test/schedules/support/fixture-objects.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

const config = { backupPlan: 'observe' };

describe('an observed Plan with spec.concurrencyPolicy: Forbid', () => {
  const SUCCEEDED = `phase: Succeeded, completedAt: "2027-03-01T03:20:00Z" }
---
apiVersion: backups.cozystack.io/v1alpha1
kind: Backup
metadata: { name: db-30064440, namespace: shop }
spec:
  applicationRef: { apiGroup: apps.cozystack.io, kind: Postgres, name: db }
  planRef: { name: db }
  strategyRef: { apiGroup: strategy.backups.cozystack.io, kind: CNPG, name: base }
  takenAt: "2027-03-01T03:20:00Z"
status: { phase: Ready }`;
  const ENDED = [/phase: Running.*/, SUCCEEDED] as const;
  const DELETED = [/---\napiVersion: \S+\nkind: BackupJob[\s\S]*/, ''] as const;
  const SKIPPED = ['lastScheduleTime: "2027-03-01T02', 'lastScheduleTime: "2027-03-01T03'] as const;

  test.each([
    ['a running backup', '03:10', [], 'unknown'],
    ['a backup that has ended since', '03:30', [ENDED, SKIPPED], 'healthy'],
    ['a backup that was deleted since', '03:30', [DELETED, SKIPPED], 'unknown'],
    ['no run for the slot after the held one', '04:30', [ENDED, SKIPPED], 'overdue'],
    ['Allow in its place', '03:10', [['Forbid', 'Allow']], 'overdue'],
    ['a backup that has run for ten hours', '12:10', [], 'stuck'],
  ] as const)('and %s at %s has the expected health', async (_name, time, edits, health) => {
    const objects = releasedObjects('held-slot.yaml', ...edits);
    const { json } = await runOnObjects(['status'], objects, { now: `2027-03-01T${time}:00Z`, config });
    expect(json.schedules).toMatchObject([{ health }]);
  });

  test('is forecast as held within the five minutes in which the slot can start', async () => {
    const now = '2027-03-01T03:02:00Z';
    const { stdout } = await runOnObjects(['plan'], releasedObjects('held-slot.yaml'), { now, config });
    expect(stdout).toContain('"held"');
  });
});

test.each([
  ['Forbid', undefined, undefined, 'held'],
  ['Forbid', 'Allow', undefined, 'fired'],
  ['Forbid', undefined, 'Allow', 'held'],
  ['Allow', undefined, undefined, 'fired'],
  ['Allow', undefined, 'Forbid', 'held'],
  ['Allow', 'Forbid', undefined, 'held'],
])(
  'the field %s, the annotation %s and the default %s leave an overlapping slot %s',
  async (field, annotation, concurrencyPolicy, verdict) => {
    const annotations = JSON.stringify({ 'minutehand.dev/concurrency-policy': annotation });
    const objects = releasedObjects(
      'held-slot.yaml',
      ['concurrencyPolicy: Forbid', `concurrencyPolicy:  ${field}`],
      ['uid: plan-1, creation', `uid: plan-1, annotations: ${annotations}, creation`],
    );
    const options = {
      now: '2027-03-01T03:00:20Z',
      config: { backupPlan: 'manage', plan: { concurrencyPolicy } },
    };
    const { stdout } = await runOnObjects(['plan'], objects, options);
    expect(stdout).toContain(`"${verdict}"`);
    expect(stdout).not.toContain('UnknownField');
  },
);

describe('a Plan with a name of 49 characters', () => {
  const objects = releasedObjects('long-plan-name.yaml');
  const now = '2027-03-01T00:00:00Z';

  test.each([
    ['observe', 0, 'warning'],
    ['manage', 3, 'error'],
  ])('in the mode %s makes validate exit with %i and report one %s', async (backupPlan, exit, severity) => {
    const { code, json } = await runOnObjects(['validate'], objects, { now, config: { backupPlan } });
    const problems = json.diagnostics.filter((one: { severity: string }) => one.severity !== 'note');
    expect([code, problems]).toMatchObject([exit, [{ code: 'NameTooLong', severity }]]);
  });

  test('is forecast and judged if it is observed', async () => {
    const next = await runOnObjects(['next', '--count', '1'], objects, { now, config });
    const status = await runOnObjects(['status'], objects, { now, config });
    expect(next.stdout).toContain('2027-03-01T09:00:00Z');
    expect(status.json.schedules).toMatchObject([{ health: 'unknown' }]);
  });
});
