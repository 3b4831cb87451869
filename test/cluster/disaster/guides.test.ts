import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { databaseWorkload, PLAN, postgresWorkload } from '#test/cluster/backups/guide.ts';
import { MISSING, startServices } from '#test/cluster/backups/services.ts';
import { describeOnServer } from '#test/cluster/support/with-server.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { NIGHTLY, startCluster } from './cluster.ts';

/** The parts of an output that differ between two runs. */
const VARIABLE: readonly (readonly [RegExp, string])[] = [
  [/\b(Mon|Tue|Wed|Thu|Fri|Sat|Sun)\b/g, 'DAY'],
  [/\b[0-9a-f]{8,}\b/g, '0'],
  [/\d+ (d|h|min|s)\b( \d+ (h|min|s)\b)?/g, 'SPAN'],
  [/\d+/g, '0'],
  [/\s+/g, ' '],
];
const shapeOf = (text: string) =>
  VARIABLE.reduce((left, [pattern, word]) => left.replace(pattern, word), text).trim();

/** Compares each text block of a guide with one output. An ellipsis stands for omitted text. */
function expectShown(guide: string, outputs: readonly string[]): void {
  const page = readFileSync(`docs/backups/${guide}.md`, 'utf8');
  const blocks = [...page.matchAll(/```text\n(.*?)```/gs)].map(([, text]) => text);
  expect.soft(blocks, guide).toHaveLength(outputs.length);
  for (const [index, block] of blocks.entries()) {
    let rest = shapeOf(outputs[index] ?? '');
    for (const part of block.split('…').map(shapeOf)) {
      expect.soft(rest, guide).toContain(part);
      rest = rest.slice(rest.indexOf(part) + part.length);
    }
  }
}

/** Starts a cluster with the Plan of the set-up guide. */
async function startShop(services) {
  const { PGHOST: host, PGPORT: port, PGPASSWORD: admin } = services.secrets['orders-backup'];
  const secrets = { 'backup-s3': services.secrets['backup-s3'], login: { host, port, admin } };
  const cluster = await startCluster('backups/production', secrets, []);
  // A monthly rule would make the output depend on the date.
  const plan = parse(PLAN.replace(',monthly=12', '').replace('0 3 * * *', NIGHTLY));
  const spec = { ports: [{ port: 5432 }] };
  const service = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'db-postgresql' }, spec };
  plan.metadata.annotations['minutehand.dev/stop'] = 'deployment/web';
  const { selector, template } = databaseWorkload('web', 'PASSWORD').spec;
  const web = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: { replicas: 2, selector, template },
  };
  await cluster.apply([postgresWorkload(), web, service, plan]);
  async function output(line: string): Promise<string> {
    if (line.startsWith('status')) await cluster.status();
    return (await cluster.complete(line)).stdout;
  }
  return { ...cluster, output };
}

async function define() {
  const resources = await suiteResources();

  test('show the real output of a backup, a recovery, a loss of data and its restore', async () => {
    const services = await startServices(resources.start);
    onTestFinished(() => services.stop());
    await services.sql('CREATE DATABASE orders');
    await services.sql(
      'CREATE TABLE items AS SELECT n, md5(n::text) FROM generate_series(1, 20000) n',
      'orders',
    );
    const shop = await startShop(services);
    await shop.night(1);
    expectShown('backups', [
      await shop.output('status plan/db -n shop'),
      await shop.output('get backups -n shop'),
    ]);

    const rebuilt = await startShop(services);
    rebuilt.wait(6);
    expectShown('disaster-recovery', [
      await rebuilt.output('import backups'),
      await rebuilt.output('restore --lost -A --dry-run=client'),
    ]);
    await rebuilt.lose();

    await services.sql('DELETE FROM items WHERE n > 10', 'orders');
    await shop.night(2);
    expectShown('retention', [
      await shop.output('get backups -n shop'),
      await shop.output('status plan/db -n shop'),
    ]);

    const [{ takenAt }] = (await shop.json('get backups -n shop')).backups;
    const before = `${takenAt.slice(0, 13)}:00:00Z`;
    const restored = await shop.output(`restore plan/db -n shop --before ${before} --wait 30m --yes`);
    const [{ metadata }] = await shop.items('restorejobs');
    expectShown('restore', [restored, await shop.output(`explain restorejob/${metadata.name} -n shop`)]);
  }, 900_000);
}

describeOnServer('the manual', () => describeWith(['helm', ...MISSING], 'the backup guides', define));
