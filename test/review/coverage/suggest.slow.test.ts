import { expect, test } from 'vitest';
import { parseAllDocuments, stringify } from 'yaml';
import { LAYOUTS } from '#test/support/layouts.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { chartObjects } from '#test/system/strategies/contract/site.ts';
import { describeWith } from '#test/system/strategies/pods.ts';
import { claim, deployment, secret } from './objects.ts';

const now = '2026-11-30T10:00:00Z';

describeWith(['helm', 'kustomize'], 'in a repository', () => {
  test('eight overlays and a chart without a namespace get nine times, no namespace, and each note once', async () => {
    const manifests = (namespace?: string) =>
      [claim(), deployment()]
        .map((one) => stringify({ ...one, metadata: { ...one.metadata, namespace } }))
        .join('---\n');
    const overlays = [...'abcdefgh'].flatMap((name) => [
      [`${name}/kustomization.yaml`, 'resources: [all.yaml]'],
      [`${name}/all.yaml`, manifests()],
    ]);
    const cwd = await temporaryFolder({
      ...Object.fromEntries(overlays),
      'chart/Chart.yaml': 'apiVersion: v2\nname: wiki\nversion: 1.0.0\n',
      'chart/templates/all.yaml': manifests('{{ .Release.Namespace }}'),
    });
    const entries = [...'abcdefgh', 'chart'].map((name) => `--entry=${name}`);
    const { stdout } = await runMinutehand(['coverage', '--suggest', '--repo=.', ...entries, '--now', now], {
      cwd,
    });
    const plans = parseAllDocuments(stdout).map((one) => one.toJS());
    expect(new Set(plans.map(({ spec }) => spec.schedule.cron)).size).toBe(9);
    expect(stdout).not.toContain('default');
    for (const note of [/lack these BackupClasses/g, /Secret backup-s3/g, /states no namespace/g])
      expect(stdout.match(note)).toHaveLength(1);
  });
});

describeWith(['helm'], "with the chart's classes", () => {
  test.each(['bitnami-postgresql', 'bitnami-mariadb', 'redis-ha', 'cloudnative-pg', 'zalando'])(
    'the Plans for the layout %s and a claim are valid, protect both, and leave nothing to suggest',
    async (layout) => {
      const { objects } = LAYOUTS.find(({ name }) => name === layout);
      const application = deployment();
      const given = [...(await chartObjects({})), ...objects, claim(), application, secret('backup-s3')];
      const { json } = await runOnObjects(['coverage', '--suggest'], given, { now });
      const all = [...given, ...json.suggestions.flatMap(({ plan }) => plan ?? [])];
      expect(all.length - given.length).toBe(2);
      const { code, stderr } = await runOnObjects(['validate', '-o', 'text'], all, { now });
      expect([code, stderr.match(/^warning.*/gm)]).toEqual([0, null]);
      expect((await runOnObjects(['coverage', '--suggest'], all, { now })).json).toMatchObject({
        data: [{ coverage: 'protected' }, { coverage: 'protected' }],
        suggestions: [],
      });
    },
  );

  test("one Plan for Crunchy's object protects the claims of its instances", async () => {
    const { objects } = LAYOUTS.find(({ name }) => name === 'crunchy');
    const claims = ['7xkq', 'm2vd'].map((id) => claim({ name: `orders-instance1-${id}-pgdata` }));
    const given = [...(await chartObjects({})), ...objects, ...claims, secret('backup-s3')];
    const { json } = await runOnObjects(['coverage', '--suggest'], given, { now });
    const plans = json.suggestions.flatMap(({ plan }) => plan ?? []);
    expect(plans).toMatchObject([{ spec: { applicationRef: { kind: 'PostgresCluster' } } }]);
    const { data } = (await runOnObjects(['coverage'], [...given, ...plans], { now })).json;
    expect(data).toMatchObject([{ coverage: 'protected' }, { coverage: 'protected' }]);
  });
});
