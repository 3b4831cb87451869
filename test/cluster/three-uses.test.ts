import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { HELM, helmChart, NO_VALIDATION } from '#test/support/helm.ts';
import { installation } from '#test/support/installation.ts';
import { list } from '#test/support/manifests.ts';
import { expectOneAnswer, NAMESPACES, scenarios } from '#test/system/properties/support/three-uses.ts';
import { mustKubectl } from './support/install-policies.ts';
import { untilPoliciesAreInForce } from './support/policies-in-force.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';

function define(): void {
  test("with the chart in ops and a tenant's imitation, every command agrees with the installed tick", async () => {
    const server = await sharedServer();
    const kubectl = (line: string, objects?: object[]) =>
      mustKubectl(server, line.split(' '), objects && JSON.parse(list(...objects)));
    for (const name of [...NAMESPACES, 'ops']) await kubectl(`create namespace ${name}`);
    await kubectl(
      'create -f -',
      installation({ defaults: { timeZone: 'Asia/Dubai' } }, { namespace: 'shop' }),
    );
    const takeRuns = async () =>
      (await kubectl('delete jobs,backupjobs --all -A --wait=false -o name')).match(/(?<=\/)\S+/g) ?? [];
    let started = 0;
    for (const scenario of await fc.sample(scenarios, { numRuns: 4 })) {
      const { config, args: extraArgs, schedules } = scenario;
      const values = JSON.stringify({
        config,
        extraArgs,
        handover: config.cronJob === 'off' ? [] : ['cronJob'],
        crds: { install: true },
      });
      await helmChart(
        ['upgrade', '--install', NO_VALIDATION, '--kubeconfig', server.kubeconfig, '-n', 'ops', 'minutehand'],
        values,
      );
      await untilPoliciesAreInForce(server);
      await kubectl('wait --for=condition=Established crd --all');
      await kubectl('create -f -', schedules);
      const cluster = {
        user: server.kubeconfig,
        account: await server.kubeconfigFor(await server.tokenFor('ops', 'minutehand-reconcile')),
        manifests: await helmChart(
          ['template', '--set=crds.install=false', '-n', 'ops', 'minutehand'],
          values,
        ),
        config: JSON.parse(await kubectl('get configmap minutehand -n ops -o json')).data['config.yaml'],
        takeRuns,
      };
      started += await expectOneAnswer(scenario, cluster, Date.now());
      await kubectl('delete -f -', schedules);
    }
    expect(started).toBeGreaterThan(0);
  });
}

describe.skipIf(!HELM)('the three uses (needs helm)', () => describeOnServer('on an API server', define));
