/** Which addresses a pod waits for. The contract tests each engine's probe against a real server. */
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { SCRIPTS } from '#tools/gen/scripts.ts';

/** The pod db-0 has no address, and db-1 refuses its first connection. */
const SCRIPT = `. "$0"
sleep() { :; }
probe() {
  echo "$1" >>probed
  case $1 in db-0*) echo 'Name does not resolve'; return 1 ;; esac
  case $1 in db-1*) if mkdir refused 2>/dev/null; then echo 'Connection refused'; return 1; fi ;; esac
}
await_address probe "$ADDRESS" 5432
cat probed`;
const PODS = ['db-0.db.shop.svc', 'db-1.db.shop.svc'];

test.each([
  ['db.shop.svc', 'db-0.db db-1.db', [...PODS, ...PODS]],
  ['db.shop.svc', '', ['db.shop.svc']],
  ['elsewhere.example', 'db-0.db db-1.db', ['elsewhere.example']],
])('for the address %s and the pods "%s", the probes go to %j', async (ADDRESS, pods, expected) => {
  const env = {
    ADDRESS,
    PODS: pods,
    DB_HOST: 'db.shop.svc',
    SERVICE: 'db',
    NAMESPACE: 'shop',
    POD_PORT: '5432',
  };
  const cwd = await temporaryFolder({});
  const { stdout } = await execa('sh', ['-euc', SCRIPT, join(SCRIPTS, 'shared/connection.sh')], { cwd, env });
  expect(stdout.split('\n')).toEqual(expected);
});
