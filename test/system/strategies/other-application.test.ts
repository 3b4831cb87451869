/** The rule by which a restore into another application finds that it has reached the wrong server. */
import { mkdir, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { suiteResources } from './pods.ts';

const cwd = await (await suiteResources()).directory();
const DNS = `#!/bin/sh
case $2 in
  db | db.shop.svc) echo '10.0.0.1 db.shop.svc.cluster.local' ;;
  staging | staging.shop.svc) echo '10.0.0.2 staging.shop.svc.cluster.local' ;;
  orders.shop.svc | orders.stage.svc | orders.db.example) printf '192.0.2.1\\torders.db.example %s\\n' "$2" ;;
  copy.shop.svc | copy.db.example) echo '192.0.2.2 copy.db.example' ;;
  *) exit 2 ;;
esac`;
await writeFile(join(cwd, 'getent'), DNS, { mode: 0o755 });
await mkdir(join(cwd, 'original'));
await writeFile(join(cwd, 'original/host'), '192.0.2.9');
await writeFile(join(cwd, 'original/port'), '5432\n');

const STAGING = {
  NAMESPACE: 'shop',
  SERVICE: 'staging',
  SERVICE_PORT: '5432',
  PLAN_SERVICE: '',
  TARGET_HOSTS: 'staging staging-hl staging-0.staging-hl',
  IS_HOSTED: '',
  ORIGINAL: 'StatefulSet db',
  ORIGINAL_HOST: 'db.shop.svc',
  ORIGINAL_PORTS: '5432',
  ORIGINAL_DIRECTORY: 'original',
  ORIGINAL_IDENTITY: '7',
};
const IN_STAGE = { NAMESPACE: 'stage', SERVICE: 'db', TARGET_HOSTS: 'db', ORIGINAL_PORTS: '' };
const HOSTED = { SERVICE: 'copy', TARGET_HOSTS: 'copy', IS_HOSTED: 'true', ORIGINAL_HOST: 'orders.shop.svc' };
const BY_ADDRESS = { ...HOSTED, TARGET_HOSTS: '' };
const HOSTED_IN_STAGE = { ...HOSTED, NAMESPACE: 'stage', SERVICE: 'orders', TARGET_HOSTS: 'orders' };
const WITHOUT_SERVER = { TARGET_HOSTS: '' };

const ACCEPTED = /^$/;
const ORIGINAL = /^The restore would overwrite the original, .* pass --parameter service=\w+\.$/;
const OTHER = /^The target's Secret leads to .* pass --parameter service=\w+\.$/;
const SAME_DIRECTORY = /that of the original, .*or a clone of it/;

test.each([
  ['staging', 'staging.shop.svc', ACCEPTED, {}],
  ['staging', 'staging-0.staging-hl.shop.svc.cluster.local', ACCEPTED, {}],
  ['staging', '10.0.0.2', ACCEPTED, {}],
  ['a clone of the volume', 'staging', ACCEPTED, { identity: '7' }],
  ['staging', 'db', ORIGINAL, {}],
  ['staging', '10.0.0.1', ORIGINAL, {}],
  ['staging', 'staging.shop.svc-old.example', OTHER, {}],
  ['staging on another port', '10.0.0.2', OTHER, { port: '5433' }],
  ['staging by the parameter service', 'db', ACCEPTED, { REQUESTED_SERVICE: 'db' }],
  ['the same application', 'elsewhere', ACCEPTED, { ORIGINAL: '' }],
  ['a namesake in another namespace', 'db', ACCEPTED, IN_STAGE],
  ['a namesake in another namespace', 'db.shop.svc', ORIGINAL, IN_STAGE],
  ['a hosted copy', 'copy.shop.svc', ACCEPTED, HOSTED],
  ['a hosted copy', 'copy.db.example', ACCEPTED, HOSTED],
  ['a hosted copy', 'orders.db.example', ORIGINAL, HOSTED],
  ['a hosted copy', 'third.db.example', OTHER, HOSTED],
  ['a hosted namesake', 'orders.stage.svc', ORIGINAL, HOSTED_IN_STAGE],
  ['a Service without a name', '192.0.2.8', ACCEPTED, BY_ADDRESS],
  ['a Service without a name', '192.0.2.9', ORIGINAL, BY_ADDRESS],
  ['a Service without a name on another port', '192.0.2.9', ACCEPTED, { ...BY_ADDRESS, port: '5433' }],
  ['a second Service for the server', 'copy.shop.svc', SAME_DIRECTORY, { ...BY_ADDRESS, identity: '7' }],
  ['a hosted database of another name', '192.0.2.9', ORIGINAL, { ...BY_ADDRESS, new_name: 'drill' }],
  ['a client of the same server', 'db', ORIGINAL, WITHOUT_SERVER],
  ['a client with its own database', 'db', ACCEPTED, { ...WITHOUT_SERVER, new_name: 'drill', identity: '7' }],
])('a restore into %s at %s gives %s', async (_, host, expected, changes) => {
  const script = `fail_restore() { echo "$*"; exit; }; . "\${0%/*}/connection.sh"; . "$0"
    require_target_server "$host" "\${port:-5432}"; require_other_identity echo "\${identity:-8}"`;
  const path = resolve('charts/minutehand/scripts/shared/other-application.sh');
  const env = { ...STAGING, ...changes, host, PATH: `${cwd}:${process.env['PATH']}` };
  expect((await execa('sh', ['-euc', script, path], { cwd, env })).stdout).toMatch(expected);
});
