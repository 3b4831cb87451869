import { expect, test } from 'vitest';
import { installation } from '#test/support/installation.ts';
import { list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const GROUP = 'jobdriver.backups.cozystack.io';
const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'dump', image: 'dump:1' }] } };
const strategy = (name: string) => ({
  apiVersion: `${GROUP}/v1alpha1`,
  kind: 'JobBackupStrategy',
  metadata: { name },
  spec: { template, artifactURITemplate: 's3://backups/{{ BackupJob.Name }}' },
});
const backupClass = (name: string, uses: string) => ({
  apiVersion: 'backups.cozystack.io/v1alpha1',
  kind: 'BackupClass',
  metadata: { name },
  spec: {
    strategies: [
      {
        application: { apiGroup: 'apps', kind: 'StatefulSet' },
        strategyRef: { apiGroup: GROUP, kind: 'JobBackupStrategy', name: uses },
      },
    ],
  },
});

const ON = installation({ jobDriver: 'manage' });
const [STRATEGY, CLASS] = [strategy('dump'), backupClass('postgres', 'dump')];
const BASE = [...ON, STRATEGY, CLASS, strategy('spare'), backupClass('old', 'spare')];

async function diff(base: object[], head: object[], ...flags: string[]) {
  const cwd = await temporaryFolder({ 'base.json': list(...base), 'head.json': list(...head) });
  return runMinutehand(['diff', '-f=head.json', '--base=base.json', '--fail-on=recommended', ...flags], {
    cwd,
  });
}

test.each([
  ['stops the Job driver', [...installation({ jobDriver: 'observe' }), ...BASE.slice(ON.length)]],
  ['removes all strategies', [...ON, CLASS]],
  ['removes all classes', [...ON, STRATEGY]],
  ['does all of that', installation({})],
])('a change that %s fails until it is acknowledged', async (_name, head) => {
  const { code, stdout } = await diff(BASE, head);
  expect([code, stdout]).toEqual([3, expect.stringContaining('Check failed: backups are turned off.')]);
  const [flag = ''] = /(?<=--acknowledge )stops=\S+/.exec(stdout) ?? [];
  expect(await diff(BASE, head, '--acknowledge', flag)).toMatchObject({ code: 0 });
  expect((await diff(BASE, head, '-o=github')).stdout).toMatch(/^::error .*BackupsOff/m);
});

test.each([
  ['turns backups on', installation({}), BASE],
  ['retires one class and its strategy', BASE, [...ON, STRATEGY, CLASS]],
  ['renames the strategies', BASE, [...ON, strategy('new'), backupClass('postgres', 'new')]],
  ['removes a class from a repository without the installation', [STRATEGY, CLASS], [STRATEGY]],
])('a change that %s passes', async (_name, base, head) => {
  expect(await diff(base, head)).toMatchObject({
    code: 0,
    stdout: expect.not.stringContaining('BackupsOff'),
  });
});
