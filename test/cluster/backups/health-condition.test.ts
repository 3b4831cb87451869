import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { PLAN } from '#backups/api/resources.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { DISTANT_CRON } from '#test/cluster/support/distant-slot.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { APPLY, MERGE, mustRequest, pathOf, read } from '#test/cluster/world/api.ts';
import { runInProcess } from '#test/cluster/world/command-line.ts';
import {
  BUNDLED_CRD_DIRECTORY,
  type Definition,
  readDefinitions,
  replaceDefinition,
  withoutStatusFields,
  withPlainConditions,
} from '#test/cluster/world/definitions.ts';
import { createTenant, installBackupFixtures, PLAN_NAME, type Tenant } from './world.ts';

let tenant: Tenant;
let bundled: Definition;

const where = () => ({ type: PLAN, namespace: tenant.namespace, name: PLAN_NAME });
const plan = () => read(tenant.server, where());
const edit = (patch: object) => mustRequest(tenant.server, 'PATCH', pathOf(where()), patch, MERGE);
const conditionOf = async (type: string) =>
  (await plan()).status?.conditions?.find((one) => one.type === type);

async function run(command: string, minute: number, ...flags: string[]) {
  const { server, namespace, now } = tenant;
  const time = formatInstant(instant(now + minute * 60));
  const writes: string[] = [];
  const argv = [command, '--kubeconfig', server.kubeconfig, '-n', namespace, '--now', time, ...flags];
  const config = ['--config', join(server.folder, 'drivers.yaml')];
  const result = await runInProcess([...argv, ...config], ({ key }) => {
    if (key.kind === 'Plan') writes.push(key.name);
  });
  expect(result.code, result.stdout + result.stderr).toBe(0);
  expect(result.stdout + result.stderr).not.toContain('ConditionNotWritten');
  return { ...result, writes };
}

const tick = (minute: number) => run('reconcile', minute, '--health');

/** A Plan whose next slot is half a day away. */
async function startTenant(name: string) {
  tenant = await createTenant(await sharedServer(), name, 'succeeded');
  await edit({ spec: { schedule: { cron: DISTANT_CRON } } });
}

/** The generic rules of kstatus, by which a Flux Kustomization with `wait: true` judges a custom resource. */
function holdsFlux({ metadata, status = {} }) {
  const { conditions = [], observedGeneration = metadata.generation } = status;
  const isBlocking = ({ type, status }) =>
    type === 'Ready' ? status !== 'True' : ['Reconciling', 'Stalled'].includes(type) && status === 'True';
  return observedGeneration !== metadata.generation || conditions.some(isBlocking);
}

function defineLife(name: string) {
  test('a new Plan is Unknown, and loses the condition when health is switched off', async () => {
    await startTenant(name);
    await tick(0);
    expect(await conditionOf('Healthy')).toMatchObject({ status: 'Unknown', reason: 'NoOutcome' });
    expect(holdsFlux(await plan())).toBe(false);
    expect((await run('plan', 0, '--detailed-exitcode')).code).toBe(0);
    await run('reconcile', 0);
    expect(await conditionOf('Healthy')).toBeUndefined();
    expect((await run('reconcile', 0)).writes).toEqual([]);
  });

  test('a Plan with a missing class is False for its generation, and does not hold Flux', async () => {
    await edit({ spec: { backupClassName: 'typo' } });
    await tick(0);
    expect(await conditionOf('Healthy')).toMatchObject({
      status: 'False',
      reason: 'Misconfigured',
      message: expect.stringContaining('BackupClass typo does not exist'),
      observedGeneration: (await plan()).metadata.generation,
    });
    expect(holdsFlux(await plan())).toBe(false);
    await edit({ spec: { backupClassName: 'another-typo' } });
    expect(holdsFlux(await plan())).toBe(false);
  });

  test('the condition and the anchor survive each other, and a problem that only ages causes no write', async () => {
    await edit({ spec: { schedule: { cron: `${new Date(tenant.now * 1000).getUTCMinutes()} * * * *` } } });
    await tick(0);
    await tick(1);
    const anchorOf = ({ status, metadata }) =>
      status.lastScheduleTime ?? metadata.annotations['minutehand.dev/last-schedule-time'];
    // The class is missing, so the BackupJob stays pending.
    await tick(40);
    expect((await conditionOf('Healthy')).message).toMatch(/^stuck: .* for some time/);
    expect(anchorOf(await plan())).toBe(formatInstant(instant(tenant.now - 20)));
    expect((await tick(45)).writes).toEqual([]);
  });

  test('an invalid schedule gets both conditions, and keeps Error when health is switched off', async () => {
    await edit({ spec: { schedule: { cron: '0 3 * * 7' } } });
    await tick(46);
    expect(await conditionOf('Healthy')).toMatchObject({ status: 'False', reason: 'Invalid' });
    await run('reconcile', 47);
    expect((await plan()).status.conditions).toMatchObject([{ type: 'Error', status: 'True' }]);
  });
}

describeOnServer('the condition Healthy of a Plan', () => {
  beforeAll(async () => {
    const definitions = await readDefinitions(BUNDLED_CRD_DIRECTORY);
    bundled = definitions.find(({ spec }) => spec.names.plural === PLAN.plural);
    await installBackupFixtures(await sharedServer(), definitions);
  });

  describe("with Minutehand's CRD", () => {
    defineLife('own');

    test('is removed once another manager adds a condition, which that manager alone owns', async () => {
      await startTenant('shared');
      await tick(0);
      const theirs = { type: 'Audited', status: 'True', reason: 'Done', message: '' };
      const status = { conditions: [{ ...theirs, lastTransitionTime: formatInstant(tenant.now) }] };
      const { apiVersion, kind } = await plan();
      const path = `${pathOf(where(), 'status')}?fieldManager=auditor`;
      await mustRequest(
        tenant.server,
        'PATCH',
        path,
        { apiVersion, kind, metadata: { name: PLAN_NAME }, status },
        APPLY,
      );
      await tick(1);
      const after = await plan();
      expect(after.status.conditions).toMatchObject([theirs]);
      const owners = after.metadata.managedFields.filter((one) => JSON.stringify(one).includes('Audited'));
      expect(owners).toMatchObject([{ manager: 'auditor' }]);
      expect((await tick(2)).writes).toEqual([]);
    });
  });

  describe("with Cozystack's CRD, whose status has only an atomic list of conditions", () => {
    beforeAll(async () => {
      const definition = withPlainConditions(withoutStatusFields(bundled, PLAN.optionalStatus));
      await replaceDefinition(await sharedServer(), definition);
    });
    defineLife('cozy');
  });
});
