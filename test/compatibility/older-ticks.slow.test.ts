/** During an upgrade, a tick of the newest release can read the current strategies, but has not got their scripts. */

import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { VERSION } from '#app/session/version.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { shippedStrategies } from '#tools/gen/strategies.ts';
import { NEWEST } from './interfaces.ts';
import { unpackProgram } from './program.ts';

const apiVersion = 'backups.cozystack.io/v1alpha1';
const APPLICATION = { apiGroup: 'apps', kind: 'StatefulSet' };
const parameters = { bucket: 'backups', claim: 'backups', image: 'mover', format: 'mariadb' };

function withBackupJob(strategy) {
  const { name } = strategy.metadata;
  const metadata = { name, namespace: 'shop', uid: `uid-of-${name}` };
  const strategyRef = { apiGroup: 'jobdriver.backups.cozystack.io', kind: strategy.kind, name };
  const strategies = [{ application: APPLICATION, strategyRef, parameters }];
  const spec = { applicationRef: { ...APPLICATION, name }, backupClassName: name };
  return [
    strategy,
    { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata },
    { apiVersion, kind: 'BackupClass', metadata: { name }, spec: { strategies } },
    { apiVersion, kind: 'BackupJob', metadata, spec },
  ];
}

test(`with each shipped strategy, a backup waits under ${NEWEST}, and starts under ${VERSION}`, async () => {
  const items = shippedStrategies().flatMap(withBackupJob);
  const cwd = await temporaryFolder({
    'objects.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items }),
    'config.yaml': 'jobDriver: manage\n',
  });
  async function statesUnder(bundle: string) {
    const flags = ['-f', 'objects.json', '--config', 'config.yaml', '-o', 'json'];
    const { stdout } = await execa(process.execPath, [bundle, 'plan', ...flags], { cwd, reject: false });
    return JSON.parse(stdout).works.map(({ state, reason }) => `${state} ${reason}`);
  }
  const forEach = (text: string) => shippedStrategies().map(() => text);
  expect(await statesUnder(await unpackProgram(join(cwd, 'released')))).toEqual(
    forEach('waiting StrategyNotReady'),
  );
  expect(await statesUnder(sharedBundle())).toEqual(forEach('started BackupStarted'));
});
