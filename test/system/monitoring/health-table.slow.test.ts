import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { HOUR, nativeCronJob, START, simulatedCluster } from '#test/app/reconcile/history/cluster.ts';
import { findProgram } from '#test/support/find-program.ts';
import { PUSHGATEWAY, startMetricsServer } from '#test/support/metrics-server.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const [, table] = JSON.parse(readFileSync('examples/monitoring/dashboard.json', 'utf8')).panels;
const isThere = ['prometheus', PUSHGATEWAY].every((program) => findProgram(program) !== undefined);

async function startPrometheus(gateway: string): Promise<string> {
  const scrape = {
    job_name: 'pushed',
    honor_labels: true,
    static_configs: [{ targets: [new URL(gateway).host] }],
  };
  const config = { global: { scrape_interval: '1s' }, scrape_configs: [scrape] };
  const directory = await temporaryFolder({ 'config.yaml': JSON.stringify(config) });
  return startMetricsServer(
    'prometheus',
    `--config.file=${join(directory, 'config.yaml')}`,
    `--storage.tsdb.path=${join(directory, 'data')}`,
  );
}

/** The table's rows, worst first. */
async function rowsAt(prometheus: string, namespace: string): Promise<string[]> {
  const query = table.targets[0].expr.replaceAll('$namespace', namespace).replaceAll('$kind', '.*');
  const answer = await fetch(`${prometheus}/api/v1/query?${new URLSearchParams({ query })}`);
  const { result } = (await answer.json()).data;
  const ranked = result.toSorted((a, b) => a.value[1] - b.value[1]);
  return ranked.map(({ metric }) => `${metric.namespace}/${metric.name} ${metric.health}`);
}

test.skipIf(!isThere)(
  `the dashboard's table follows the health that ticks push (needs prometheus and ${PUSHGATEWAY})`,
  async () => {
    const gateway = await startMetricsServer(PUSHGATEWAY);
    const prometheus = await startPrometheus(gateway);
    const paused = nativeCronJob('paused', '0 * * * *', { suspend: true }, 'mail');
    const schedules = [nativeCronJob('report', '0 * * * *'), paused];
    const cluster = simulatedCluster(schedules, {
      config: { telemetry: { health: true } },
      fate: (nth) => ({ outcome: nth === 0 ? 'failed' : 'succeeded', seconds: 30 }),
    });
    async function pushAt(time: number): Promise<void> {
      await cluster.tickAt(time, '--pushgateway', gateway);
      const { url, body } = cluster.pushed.findLast((one) => one.body.includes('minutehand_health_state'));
      expect((await fetch(url, { method: 'PUT', body })).status).toBe(200);
    }
    const rows = (namespace: string) =>
      expect.poll(() => rowsAt(prometheus, namespace), { timeout: 120_000 });

    await pushAt(START + HOUR + 60);
    await rows('.*').toEqual(['shop/report failing', 'mail/paused suspended']);
    await rows('mail').toEqual(['mail/paused suspended']);

    cluster.store.remove(keyOf(paused));
    await pushAt(START + 2 * HOUR + 60);
    await rows('.*').toEqual(['shop/report healthy']);
  },
);
