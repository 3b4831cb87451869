import { expect, test } from 'vitest';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const CONFIG_MAP = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings, namespace: shop}\n';
const CHART = {
  'Chart.yaml': 'apiVersion: v2\nname: jobs\nversion: 0.1.0\n',
  'values.yaml': 'schedule: "0 0 3 * * ?"\n',
  'templates/cron-job.yaml':
    'apiVersion: batch/v1\nkind: CronJob\nmetadata: {name: report}\nspec: {schedule: "{{ .Values.schedule }}"}\n',
};
const REMOTE_CHART = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: jobs, namespace: shop}
spec: {chart: {spec: {chart: jobs, sourceRef: {kind: HelmRepository, name: charts}}}}
`;

test.each<[string, string, number, Record<string, string>, string[]]>([
  ['a chart', '-f .', 3, CHART, ['warning FileSkipped', 'warning FoldersPassed', 'warning Unresolved']],
  ['a chart', '-R -f .', 3, CHART, ['warning FileSkipped', 'warning Unresolved']],
  ['only a remote chart', '--repo .', 3, { 'release.yaml': REMOTE_CHART }, ['warning Unresolved']],
  [
    'a chart and an object',
    '-R -f .',
    0,
    { ...CHART, 'settings.yaml': CONFIG_MAP },
    ['note FileSkipped', 'note Unresolved'],
  ],
  ['an empty file', '-f .', 0, { 'empty.yaml': '' }, []],
])('for %s, validate %s --strict exits with %i', async (_, input, exitCode, files, findings) => {
  const cwd = await temporaryFolder(files);
  const argv = ['validate', ...input.split(' '), '-o', 'json'];
  const { code, stdout } = await runMinutehand([...argv, '--strict'], { cwd });
  const { diagnostics } = JSON.parse(stdout);
  expect(diagnostics.map((one) => `${one.severity} ${one.code}`)).toEqual(findings);
  expect(code).toBe(exitCode);
  expect((await runMinutehand(argv, { cwd })).code).toBe(0);
});
