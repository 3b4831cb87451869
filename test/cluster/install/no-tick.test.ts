/** The ways back from a first installation whose ticks cannot start. */
import { expect } from 'vitest';
import { IS_LONG } from '#test/support/test-length.ts';
import { expectNoRelease, failingInstall, runPrinted } from './printed.ts';
import { type Site, testOnSite } from './site.ts';

async function createPolicy(site: Site, rule: object, expression: string, message: string) {
  const object = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name: 'house-rule' } };
  const resourceRules = [{ apiVersions: ['v1'], operations: ['CREATE'], ...rule }];
  await site.kubectl('create -f -', {
    ...object,
    kind: 'ValidatingAdmissionPolicy',
    spec: { matchConstraints: { resourceRules }, validations: [{ expression, message }] },
  });
  await site.kubectl('create -f -', {
    ...object,
    kind: 'ValidatingAdmissionPolicyBinding',
    spec: { policyName: 'house-rule', validationActions: ['Deny'] },
  });
}

testOnSite(
  'if a LimitRange rejects the pod, the printed uninstall and a corrected install work, and handovers come first',
  async (site) => {
    await site.createNamespace('shop');
    await site.createNamespace('minutehand');
    await site.kubectl('create -n minutehand -f -', {
      apiVersion: 'v1',
      kind: 'LimitRange',
      metadata: { name: 'small' },
      spec: { limits: [{ type: 'Container', max: { memory: '256Mi' } }] },
    });

    const first = await failingInstall(site, '--jobs-in shop --wait 8s', 3);
    expect(first).toMatch(/no tick has succeeded: .*maximum memory usage per Container is 256Mi/);
    await runPrinted(site, first, 'to undo');
    await expectNoRelease(site);

    await site.kubectl('create -f test/fixtures/install/handed-over.yaml');
    const handedOver = await failingInstall(site, '--jobs-in shop --wait 1s', 3);
    expect(handedOver).toMatch(/first hand back .*\n.*CronJob shop\/payouts: set spec.suspend: false/);
    expect(handedOver).not.toContain('--no-hooks');
    await site.kubectl('delete cronjob payouts -n shop');
    await runPrinted(site, handedOver, 'then run');
    await expectNoRelease(site);

    await failingInstall(site, '--jobs-in shop --wait 1s', 3);
    expect(await site.install('--set resources.limits.memory=256Mi')).toContain('A tick has succeeded.');
  },
);

if (IS_LONG)
  testOnSite(
    'if a rule against bare pods has stopped an uninstall, the printed commands keep the release, or finish it',
    async (site) => {
      await createPolicy(
        site,
        { apiGroups: [''], resources: ['pods'] },
        'has(object.metadata.ownerReferences)',
        'no bare pods',
      );
      await site.createNamespace('shop');
      await site.install('--jobs-in shop --wait 0s');

      expect((await site.helm('uninstall minutehand')).output).toContain('no bare pods');
      await runPrinted(site, await failingInstall(site, '', 1), 'to keep the release');
      await site.install('--wait 0s');

      expect((await site.helm('uninstall minutehand')).output).toContain('no bare pods');
      await runPrinted(site, await failingInstall(site, '', 1), 'to finish it');
      await expectNoRelease(site);
    },
  );

testOnSite(
  "if a policy rejects the tick's Job, install names it, and the printed uninstall works",
  async (site) => {
    await site.server.controllerManager(['cronjob-controller']);
    await createPolicy(
      site,
      { apiGroups: ['batch'], resources: ['jobs'] },
      'false',
      'Jobs need a team label',
    );
    await site.createNamespace('shop');
    // With a missed slot, the controller does not wait for the next minute.
    const missSlot = () =>
      site.kubectl(
        'patch cronjob minutehand -n minutehand --subresource=status -p {"status":{"lastScheduleTime":"2020-01-01T00:00:00Z"}}',
      );
    const { code, output } = await site.minutehand('install --yes --jobs-in shop --wait 10s', {
      startsTick: missSlot,
    });
    expect(code, output).toBe(3);
    expect(output).toMatch(
      /no tick has succeeded: the cluster has rejected the tick's Job: .*Jobs need a team label/,
    );
    await runPrinted(site, output, 'to undo');
    await expectNoRelease(site);
  },
);
