import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { LAYOUTS } from '#test/support/layouts.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

/** The states of a layout's data with a Plan for the operator's object of this name. */
async function statesOf(layoutName: string, rename = '') {
  const { truth, objects } = LAYOUTS.find(({ name }) => name === layoutName);
  const operated = [truth.application, ...truth.alsoApplications].find(({ apiGroup }) => apiGroup !== 'apps');
  const plan = {
    apiVersion: 'backups.cozystack.io/v1alpha1',
    kind: 'Plan',
    metadata: { name: 'nightly', namespace: 'shop' },
    spec: {
      applicationRef: { ...operated, name: rename || operated.name },
      backupClassName: 'any',
      schedule: { cron: '@daily' },
    },
  };
  const strategyRef = { apiGroup: 'example.com', kind: 'Strategy', name: 'any' };
  const backupClass = {
    apiVersion: plan.apiVersion,
    kind: 'BackupClass',
    metadata: { name: 'any' },
    spec: {
      strategies: [{ application: { apiGroup: operated.apiGroup, kind: operated.kind }, strategyRef }],
    },
  };
  const cwd = await temporaryFolder({
    'all.yaml': [...objects, plan, backupClass].map((one) => stringify(one)).join('---\n'),
  });
  const { stdout } = await runMinutehand(['coverage', '-f', 'all.yaml', '-o', 'json'], { cwd });
  return JSON.parse(stdout).data.map(({ reason }) => reason);
}

test.each(['zalando', 'mariadb-operator-replicated'])(
  "in the layout %s, a Plan for the operator's object protects its StatefulSet, and one for another name does not",
  async (name) => {
    expect(await statesOf(name)).toEqual(['BackedUp']);
    expect(await statesOf(name, 'other')).toEqual(['NoBackup']);
  },
);
