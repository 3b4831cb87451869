/** Hourly Plans under a limit. The server has no scheduler, so a pod waits until the test runs it. */

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import { readyReasonOf } from '#backups/api/ready-reasons.ts';
import { BACKUP_JOB } from '#backups/api/resources.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { JOB, POD } from '#kubernetes/api/resources.ts';
import { DUMP_CLASS, plannedDatabase } from '#test/backups/driver/support/small-plans.ts';
import { mustKubectl } from '#test/cluster/support/install-policies.ts';
import { until } from '#test/cluster/support/until.ts';
import { listAll, patchStatus } from '#test/cluster/world/api.ts';
import { runInProcess } from '#test/cluster/world/command-line.ts';
import type { Site } from './site.ts';

export async function hourlyPlans({ server, account }: Site, namespaces: string[], limit: number) {
  const items = namespaces.flatMap((namespace) => [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } },
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { namespace, name: 'default' } },
    ...plannedDatabase(namespace, '0 * * * *'),
  ]);
  await mustKubectl(server, ['create', '-f', '-'], {
    apiVersion: 'v1',
    kind: 'List',
    items: [...DUMP_CLASS, ...items],
  });
  const config = join(server.folder, 'limit.yaml');
  await writeFile(
    config,
    JSON.stringify({ jobDriver: 'manage', namespaces, budgets: { maxRunningBackups: limit } }),
  );
  const firstSlot = (Math.floor(Date.now() / 3_600_000) + 1) * 3600;
  const untilJobsHave = (field: string, namespace: string) =>
    until(`every Job has a ${field}`, async () => {
      const jobs = await listAll(server, JOB, namespace);
      return jobs.every(({ status }) => status[field]) || undefined;
    });

  return {
    async tickAt(minute: number): Promise<void> {
      const now = formatInstant(instant(firstSlot + minute * 60));
      const { code, stderr } = await runInProcess([
        'reconcile',
        '--kubeconfig',
        account,
        '--config',
        config,
        '--now',
        now,
      ]);
      expect(code, stderr).toBe(0);
      await untilJobsHave('startTime', '');
    },
    async runPods(namespace: string): Promise<void> {
      for (const { metadata, status } of await listAll(server, POD, namespace))
        if (status.phase === 'Pending')
          await patchStatus(server, { type: POD, ...metadata }, { phase: 'Succeeded' });
      await untilJobsHave('completionTime', namespace);
    },
    reasonsIn: async (namespace: string) => (await listAll(server, BACKUP_JOB, namespace)).map(readyReasonOf),
  };
}
