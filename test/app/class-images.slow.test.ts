import { beforeAll, expect, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { helmChart } from '#test/support/helm.ts';
import { list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { databaseWithPlan, type SetUp } from '#test/support/set-up-mistakes.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { withRepetitions } from '#test/support/test-length.ts';
import { describeWith } from '#test/system/strategies/pods.ts';

const IMMICH = 'ghcr.io/immich-app/postgres:14-vectorchord0.4.3-pgvectors0.2.0';
const CLASSES = {
  mirrored: { type: 'postgres', image: 'mirror.example/pgvector:pg{version}', defaultVersion: 17 },
  built: { type: 'postgres', image: 'registry.example/postgres:17-all' },
  secret: { type: 'postgres', image: 'postgres:17', parameters: { encryptionSecret: 'key' } },
  immich: { type: 'postgres', image: IMMICH },
  'pgvector-16': { type: 'postgres', image: 'pgvector/pgvector:pg16' },
  'mysql-8': { type: 'mysql', image: 'mysql:8.4' },
};

const template = (values: object, ...flags: string[]) =>
  helmChart(['template', 'minutehand', '--set=backups.bucket=b', ...flags], JSON.stringify(values));

/** The chart's PostgreSQL and MySQL classes for two kinds, and their strategies. The rest only takes time to read. */
async function render(values: object): Promise<string> {
  const objects = parseAllDocuments(await template(values, '--show-only=templates/backups.yaml')).map((one) =>
    one.toJS(),
  );
  const needed = objects.filter(
    ({ kind, metadata }) => /Backup/.test(kind) && !/redis|valkey|volume/.test(metadata.name),
  );
  for (const { spec } of needed) {
    if (spec.strategies)
      spec.strategies = spec.strategies.filter(({ application }) =>
        /StatefulSet|Service/.test(application.kind),
      );
  }
  return list(...needed);
}

/** A database whose Plan has restore tests. */
function database(setUp: SetUp, edit: (objects) => void = () => {}) {
  const [secret, service, workload, plan] = databaseWithPlan('db', { className: 'postgres', ...setUp });
  Object.assign(plan.metadata, {
    annotations: { ...plan.metadata.annotations, 'minutehand.dev/verify': 'each' },
  });
  edit({ service, workload, plan });
  return [secret, service, workload, plan];
}

function hosted(setUp: SetUp = {}) {
  const [secret, service, , plan] = database({ application: { apiGroup: '', kind: 'Service' }, ...setUp });
  return [secret, { ...service, spec: { type: 'ExternalName', externalName: 'db.example' } }, plan];
}

/** The warnings and errors of validate, each with its fix. */
async function findings(chart: string, objects: object[]): Promise<string[]> {
  const cwd = await temporaryFolder({ 'chart.json': chart, 'app.json': list(...objects) });
  const { diagnostics } = JSON.parse(
    (await runMinutehand(['validate', '-f', '.', '-o', 'json'], { cwd })).stdout,
  );
  return diagnostics.filter(({ severity }) => severity !== 'note').map(({ what, fix }) => `${what}; ${fix}`);
}

describeWith(['helm'], "the images of the chart's classes", () => {
  let chart: string;
  beforeAll(async () => {
    chart = await render({ backups: { classes: CLASSES } });
  });

  test.each([
    [{ image: 'pgvector/pgvector:0.8.1-pg17' }, /backupClassName to pgvector$/],
    [{ image: 'postgis/postgis:17-3.5', className: 'postgres-17' }, /backupClassName to postgis$/],
    [{ image: 'postgis/postgis:17-3.5', className: 'pgvector' }, /backupClassName to postgis$/],
    [
      { image: 'pgvector/pgvector:pg17', className: 'secret' },
      /pgvector, and give .* parameters and pods of secret$/,
    ],
    [{ image: 'timescale/timescaledb:2.23.0-pg17' }, /image: "timescale\/timescaledb:2.23.0-pg17"/],
    [{ image: IMMICH, className: 'pgvector' }, /extension vchord/],
    [{ image: IMMICH.replace(':14', ':16'), className: 'immich' }, /set the class's image to \S+:16-vector/],
    [{ image: 'pgvector/pgvector:pg17', className: 'pgvector-16' }, /use the class pgvector, which/],
    [{ image: 'registry.example/postgres:24' }, /postgres:18; state it in .*parameter.serverVersion/],
    [{ image: 'mysql:latest', className: 'mysql' }, /does not state the server's version/],
    [{ image: 'mysql:9.6.0', className: 'mysql-8' }, /image to mysql:9.6$/],
  ])('validate has one finding for %j, which matches %s', async (setUp, expected) => {
    expect(await findings(chart, database(setUp))).toEqual([expect.stringMatching(expected)]);
  });

  test.each([
    { image: 'pgvector/pgvector:pg16', className: 'pgvector' },
    { image: 'pgvector/pgvector:pg16', className: 'postgis' },
    { image: 'pgvector/pgvector:pg16', className: 'mirrored' },
    { image: 'postgis/postgis:18-3.6', className: 'postgis' },
    { image: 'postgis/postgis:17-3.5', className: 'built' },
    { image: 'ghcr.io/cloudnative-pg/postgresql:17.6-standard-trixie' },
    { image: 'postgres:latest', parameters: { serverVersion: '17' } },
    { image: 'mysql:9.6.0', className: 'mysql' },
    { image: 'percona/percona-server:8.0', className: 'mysql' },
  ])('validate has no finding for %j', async (setUp) => {
    expect(await findings(chart, database(setUp))).toEqual([]);
  });

  test('without any class in the manifests, validate says how to include those of the chart', async () => {
    const cwd = await temporaryFolder({ 'app.json': list(...database({ image: IMMICH })) });
    const { stdout, stderr } = await runMinutehand(['validate', '-f', '.'], { cwd });
    expect(stdout + stderr).toMatch(/fix: .*helm\s+template/s);
  });

  test('a Plan without restore tests needs no class for its extension', async () => {
    expect(await findings(chart, databaseWithPlan('db', { image: IMMICH, className: 'postgres' }))).toEqual(
      [],
    );
  });

  test.each(withRepetitions([[IMMICH, {}]], [['pgvector/pgvector:pg17', { pgvector: false }]]))(
    'for %s and the classes %j, the printed values and class end the finding',
    async (image, classes) => {
      const [finding] = await findings(await render({ backups: { classes } }), database({ image }));
      const [, values, className] = /`(.*)`.*backupClassName to (\S+)$/.exec(finding);
      expect(await findings(await render(parse(values)), database({ image, className }))).toEqual([]);
    },
  );

  test.each([
    [{ parameters: { serverVersion: '16.4' } }, []],
    [{ className: 'postgres-17' }, []],
    [{}, [/Service db does not state the server's version/]],
    [{ className: 'mysql' }, [/Service db does not state the server's version/]],
    [
      { parameters: { serverVersion: '18' }, className: 'postgres-17' },
      [/runs version 18, .* cannot dump it/],
    ],
  ])('for a hosted database with %j, validate finds %s', async (setUp, expected) => {
    expect(await findings(chart, hosted(setUp))).toEqual(expected.map((one) => expect.stringMatching(one)));
  });

  test("a sidecar whose Service has only the web server's port is told to add the database's", async () => {
    const objects = database({ service: { ports: [{ port: 8080 }] } }, ({ workload }) =>
      workload.spec.template.spec.containers.unshift({ name: 'web', image: 'notes:2' }),
    );
    expect(await findings(chart, objects)).toEqual([
      expect.stringMatching(/add the server's port 5432 to a Service/),
    ]);
  });

  test('global.imageRegistry moves every image once, and keeps its path', async () => {
    const classes = { moved: { type: 'postgres', image: 'mirror.example/hub/own:1' }, ...CLASSES };
    const text = await template({
      global: { imageRegistry: 'mirror.example/hub' },
      handover: ['cronJob'],
      backups: { classes },
    });
    const images = new Set<string>();
    JSON.stringify(parseAllDocuments(text), (key, value) => {
      const isImage =
        /^image(Pattern)?$/.test(key) && typeof value === 'string' && value !== '{{ Parameters.image }}';
      if (isImage) images.add(value.replace(/^\{\{.*"(.*)" \}\}$/, '$1'));
      return value;
    });
    expect([...images].filter((one) => !one.startsWith('mirror.example/hub/'))).toEqual([]);
    const paths = [...images].map((one) => one.replace('mirror.example/hub/', '').replace(/:.*/, ''));
    expect(paths).toEqual(
      expect.arrayContaining([
        'minutehand',
        'rclone/rclone',
        'library/postgres',
        'cloudnative-pg/postgis',
        'own',
        'mysql',
      ]),
    );
  });
});
