import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { PLAN } from '#backups/api/resources.ts';
import { STATUS_FIELDS } from '#backups/plan/status.ts';
import { conditionOf } from '#core/object/condition.ts';
import { keyOf } from '#core/object/key.ts';
import type { JsonObject } from '#core/object/object.ts';
import { controllerReference } from '#core/object/owner.ts';
import { instant } from '#core/time/instant.ts';
import { BackupCluster, nameOf } from '#test/backups/driver/support/site.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

const cwd = mkdtempSync(join(tmpdir(), 'minutehand-'));
afterAll(() => rmSync(cwd, { recursive: true }));
writeFileSync(join(cwd, 'observe.yaml'), 'backupPlan: observe\n');

const fixture = (name: string) => join(import.meta.dirname, '../../fixtures/cozystack', name);
const run = (line: string, file: string) => runMinutehand([...line.split(' '), '-f', fixture(file)], { cwd });

function setSchedule(site: BackupCluster, schedule: JsonObject): BackupCluster {
  site.store.edit(keyOf(site.first('Plan')), (old) => ({
    ...old,
    spec: { ...(old.spec as JsonObject), schedule },
  }));
  return site;
}

/** Creates the BackupJob of the current minute as Cozystack does. */
function cozystackFires(site: BackupCluster): void {
  const plan = site.first('Plan');
  const { schedule: _schedule, ...spec } = plan.spec as JsonObject;
  const name = `nightly-${Math.floor(site.now / 60)}`;
  site.put({
    apiVersion: plan.apiVersion,
    kind: 'BackupJob',
    metadata: { name, namespace: 'shop', ownerReferences: [controllerReference(plan)] },
    spec: { ...spec, planRef: { name: 'nightly' } },
  });
}

const codesOf = async (site: BackupCluster) =>
  (await site.tick())?.changeSet.diagnostics.map(({ code }) => code);

test('an observed Plan with the suspend annotation and a failed backup is failing', async () => {
  const line = 'status --config observe.yaml --now 2026-12-26T12:30:00Z -o json';
  const { stdout } = await run(line, 'suspended-plan.yaml');
  expect(JSON.parse(stdout).schedules).toMatchObject([{ health: 'failing' }]);
});

test.each([
  ['04:56:30', { 'every-6m': 'invalid' }],
  ['04:58:30', { 'every-6m': 'invalid' }],
  [
    '05:07:00',
    {
      'every-6m': 'invalid',
      capital: 'overdue',
      'every-2m': 'overdue',
      minutely: 'overdue',
      paused: 'overdue',
    },
  ],
])(
  'of the Plans that Cozystack scheduled until 04:56:30, these are unhealthy at %s: %j',
  async (time, expected) => {
    const recorded = parseAllDocuments(readFileSync(fixture('observed-plans.yaml'), 'utf8'));
    const objects = recorded.flatMap((document) => document.toJS().items ?? document.toJS());
    const driven = objects.map((one) =>
      one.kind === 'BackupJob' ? { ...one, status: { phase: 'Pending' } } : one,
    );
    const given = { now: `2026-12-27T${time}Z`, config: { backupPlan: 'observe' } };
    const rows = (await runOnObjects(['status'], driven, given)).json.schedules;
    const unhealthy = rows
      .filter(({ health }) => health !== 'unknown')
      .map(({ name, health }) => [name, health]);
    expect(Object.fromEntries(unhealthy)).toEqual(expected);
  },
);

test('a BackupJob of Cozystack that no driver has touched makes its Plan stuck', async () => {
  const line = 'status plan/minutely --config observe.yaml --now 2026-12-27T04:56:30Z -o json';
  expect(JSON.parse((await run(line, 'observed-plans.yaml')).stdout).schedules).toMatchObject([
    { health: 'stuck', cause: expect.stringContaining('the driver of its BackupClass') },
  ]);
});

test('suspend does not promise that an observed Plan stops', async () => {
  const line = 'suspend plan/db --config observe.yaml --state suspend --now 2026-12-26T12:30:00Z';
  const { stdout, stderr } = await run(line, 'suspended-plan.yaml');
  expect([stdout, stderr]).toEqual([
    expect.stringContaining('runs continue'),
    expect.stringContaining('warning'),
  ]);
});

test('restore names the admission policy if the manifests show Cozystack', async () => {
  const line = 'restore backup/sessions-1 --yes --state restore --now 2026-12-26T13:00:00Z';
  expect(await run(line, 'backup.yaml')).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('cozystack-restores'),
  });
});

test.each([
  [{ cron: '0 0 * * *' }, { suspend: 'true' }, 'fired', ['SuspensionIgnored']],
  [{ cron: '0 0 * * *' }, { 'concurrency-policy': 'Replace' }, 'fired', ['InvalidField']],
  [{ cron: '0 0 * * *', type: 'Cron' }, {}, 'fired', []],
  [{ cron: '0 23 * * *' }, {}, 'expired', []],
  [{ cron: '*/5 * * * *' }, {}, 'fired', []],
  [{ cron: '* * * * *' }, {}, 'fired', ['SlotsTooClose']],
  [{ cron: '0,2 0 * * *' }, {}, 'fired', ['SlotsTooClose']],
  [{ cron: '@every 2m' }, {}, 'fired', ['SlotsTooClose']],
  [{ cron: '@every 6m' }, {}, 'invalid', ['InvalidSchedule']],
])(
  'an observed Plan with %j and the annotations %j is forecast as %s, with %j',
  async (schedule, annotations, code, codes) => {
    const site = setSchedule(new BackupCluster(annotations), schedule);
    site.settings = { ...site.settings, writers: { 'backup-plan': 'observe' } };
    site.nextDay();
    const { schedules, diagnostics = [] } = (await site.tick())?.changeSet ?? {};
    expect([schedules?.[0]?.verdict.foreseen?.code, diagnostics.map((one) => one.code)]).toEqual([
      code,
      codes,
    ]);
  },
);

test('a BackupJob beyond the history limit is kept until Cozystack would no longer create it again', async () => {
  const site = new BackupCluster({ 'successful-history-limit': '0' });
  site.nextDay();
  const counts = [];
  for (let minute = 1; minute <= 6; minute++) {
    site.runJobs();
    await site.tick();
    counts.push(site.all('BackupJob').length);
  }
  expect(counts).toEqual([1, 1, 1, 1, 1, 0]);
});

test.each(['whole', 'needed'] as const)(
  'a Plan that Cozystack also schedules is reported once, until Minutehand is alone (read mode: %s)',
  async (reading) => {
    const site = new BackupCluster();
    site.reading = reading;
    const state = () => conditionOf(site.first('Plan').status, 'OtherScheduler')?.status;
    for (const expected of [['OtherScheduler'], []]) {
      site.nextDay();
      cozystackFires(site);
      expect([await codesOf(site), state()]).toEqual([expected, 'True']);
      await site.settle();
    }
    await site.days(1);
    expect([state(), site.all('BackupJob').map(nameOf).length]).toEqual(['False', 3]);
  },
);

test("Cozystack's last BackupJob before a takeover is not reported", async () => {
  const site = new BackupCluster();
  site.nextDay();
  cozystackFires(site);
  site.now = instant(site.now + 3600);
  expect(await codesOf(site)).toEqual([]);
});

test('a suspended Plan whose backups Cozystack starts is failing if they fail', async () => {
  const site = await new BackupCluster({ suspend: 'true' }).days(1);
  expect(await site.health()).toMatchObject({ state: 'suspended' });
  site.nextDay();
  cozystackFires(site);
  await site.settle('backup');
  expect(await site.health()).toMatchObject({ state: 'failing' });
});

test("every status field that Cozystack's CRD lacks is optional", () => {
  expect(PLAN.optionalStatus).toEqual(STATUS_FIELDS.filter((field) => field !== 'conditions'));
});
