import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { fakeApiServer } from '#test/fakes/api-server/fake-api-server.ts';
import { INSTALLED_TYPES, installation } from '#test/support/installation.ts';
import { list } from '#test/support/manifests.ts';
import { plainKubeconfig } from '#test/support/plain-kubeconfig.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { RANDOM_FACTOR } from '#test/support/test-length.ts';
import { expectOneAnswer, scenarios } from './support/three-uses.ts';

test('without --config, every command starts or predicts the same runs as the installed tick', async () => {
  const server = await fakeApiServer({ kinds: INSTALLED_TYPES });
  onTestFinished(() => server.close());
  const user = `${await temporaryFolder({ kubeconfig: plainKubeconfig(server.url) })}/kubeconfig`;
  async function takeRuns() {
    const runs = server.objects().filter(({ kind }) => ['Job', 'BackupJob'].includes(kind));
    for (const run of runs) server.remove(keyOf(run));
    return runs.map(({ metadata }) => metadata.name);
  }
  let started = 0;
  await fc.assert(
    fc.property(scenarios, async (scenario) => {
      const installed = installation(scenario.config, scenario);
      server.reset([...installed, ...scenario.schedules]);
      const cluster = {
        user,
        account: user,
        takeRuns,
        manifests: list(...installed),
        config: JSON.stringify(scenario.config),
      };
      started += await expectOneAnswer(scenario, cluster, Date.parse('2026-01-01'));
    }),
    { numRuns: 15 * RANDOM_FACTOR, endOnFailure: true },
  );
  expect(started).toBeGreaterThan(5);
});
