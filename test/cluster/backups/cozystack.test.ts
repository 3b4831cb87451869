import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { BACKUP, PLAN, RESTORE_JOB } from '#backups/api/resources.ts';
import { OTHER_CONTROLLERS } from '#test/cluster/built-in/worlds.ts';
import { mustKubectl, POLICIES } from '#test/cluster/support/install-policies.ts';
import { request } from '#test/cluster/support/request.ts';
import { until } from '#test/cluster/support/until.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { MERGE, mustRequest, pathOf } from '#test/cluster/world/api.ts';
import { BUNDLED_CRD_DIRECTORY, type Definition, readDefinitions } from '#test/cluster/world/definitions.ts';
import { endPods } from './chain.ts';
import {
  backups,
  createTenant,
  installBackupFixtures,
  minutehand,
  restoreJobs,
  type Tenant,
  tick,
} from './world.ts';

/** A RestoreJob as Cozystack's controller left it. */
const FAILED = JSON.parse(
  readFileSync(join(import.meta.dirname, '../../fixtures/cozystack/failed-restore.json'), 'utf8'),
);

let tenant: Tenant;
let backup: string;

/** Cozystack's Plan has only conditions in its status. */
function asInCozystack(definition: Definition): Definition {
  if (definition.spec.names.plural !== PLAN.plural) return definition;
  const optional = PLAN.optionalStatus ?? [];
  return JSON.parse(JSON.stringify(definition, (key, value) => (optional.includes(key) ? undefined : value)));
}

async function cozystackFails(name: string, query = ''): Promise<number> {
  const path = `${pathOf({ type: RESTORE_JOB, namespace: tenant.namespace, name })}/status${query}`;
  return (
    await request(tenant.server, 'PATCH', path, { contentType: MERGE, body: { status: FAILED.status } })
  ).status;
}

/** Starts the command, and returns once its RestoreJob exists. */
async function startRestore(name: string, ...flags: string[]) {
  const ended = minutehand(
    tenant,
    'restore',
    `backup/${backup}`,
    '--yes',
    '--without-undo',
    '--name',
    name,
    ...flags,
  );
  await until('the RestoreJob exists', async () =>
    (await restoreJobs(tenant)).find((one) => one.name === name),
  );
  return { ended };
}

describeOnServer(
  "with the writes of Cozystack's controllers",
  () => {
    beforeAll(async () => {
      const server = await sharedServer();
      await installBackupFixtures(server, (await readDefinitions(BUNDLED_CRD_DIRECTORY)).map(asInCozystack));
      await server.controllerManager(OTHER_CONTROLLERS);
      tenant = await createTenant(server, 'shop', 'succeeded');
    });

    test('a backup ends without a warning about the status fields of the Plan', async () => {
      let log = (await tick(tenant)).stderr + (await tick(tenant)).stderr;
      await endPods(tenant);
      log += (await tick(tenant)).stderr;
      expect(log).not.toContain('FieldNotDeclared');
      backup = (await backups(tenant))[0]?.name ?? expect.unreachable();
      const metadata = { finalizers: FAILED.metadata.finalizers };
      await mustRequest(
        tenant.server,
        'PATCH',
        pathOf({ type: BACKUP, namespace: 'shop', name: backup }),
        { metadata },
        MERGE,
      );
    });

    test('without the admission policy, restore exits with 3 and names it', async () => {
      const { ended } = await startRestore('unprotected', '--wait', '1m');
      expect(await cozystackFails('unprotected')).toBe(200);
      const { code, stdout, stderr } = await ended;
      expect([code, stdout + stderr]).toEqual([3, expect.stringContaining('cozystack-restores.yaml')]);
    });

    test('with the policy, the failure is rejected and --wait sees the restore succeed', async () => {
      await mustKubectl(tenant.server, ['apply', '-f', join(POLICIES, 'admission/cozystack-restores.yaml')]);
      const { ended } = await startRestore('undo', '--wait', '2m');
      await until(
        'the policy takes effect',
        async () => (await cozystackFails('undo', '?dryRun=All')) === 422 || undefined,
      );
      await tick(tenant);
      expect(await cozystackFails('undo')).toBe(422);
      await endPods(tenant);
      await tick(tenant);
      expect(await ended).toMatchObject({
        code: 0,
        stdout: expect.stringContaining('RestoreJob shop/undo succeeded.'),
      });
    });

    test('--wait exits with 3 if the restore is not finished in time', async () => {
      const { ended } = await startRestore('slow', '--wait', '1s');
      expect(await ended).toMatchObject({ code: 3, stdout: expect.stringContaining('is not finished') });
    });
  },
  { also: ['kube-controller-manager'] },
);
