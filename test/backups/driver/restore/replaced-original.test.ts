/** A restore into the application that has replaced the Backup's own one. */

import { expect, test } from 'vitest';
import { JOB_DRIVER } from '#backups/driver/index.ts';
import {
  backup,
  createdObject,
  GROUP,
  inputOf,
  restoreJob,
  strategy,
} from '#test/backups/driver/support/given.ts';
import { variablesOf } from '#test/backups/driver/support/storage-site.ts';
import { shippedStrategy } from '#tools/gen/strategies.ts';

const metadata = (name: string) => ({ name, namespace: 'shop' });
const SERVICE = { apiGroup: '', kind: 'Service', name: 'db' };
const TARGET = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: metadata('db'),
  spec: { type: 'ExternalName', externalName: 'db.example' },
};
const WORKLOAD = { apiGroup: 'apps', kind: 'StatefulSet', name: 'db' };
const HOSTED = { ...SERVICE, name: 'old' };
const STATES = {
  deleted: { state: 'missing' },
  living: { state: 'found', object: {} },
  unreadable: { state: 'failed', reason: '403' },
};

test.each([
  [WORKLOAD, 'deleted', SERVICE, {}, false, true],
  [WORKLOAD, 'living', SERVICE, {}, true, true],
  [WORKLOAD, 'unreadable', SERVICE, {}, true, true],
  [WORKLOAD, 'deleted', WORKLOAD, {}, true, false],
  [HOSTED, 'deleted', SERVICE, {}, true, true],
  [WORKLOAD, 'living', SERVICE, { service: 'db' }, true, true],
  [WORKLOAD, 'deleted', SERVICE, { service: 'other' }, false, false],
])(
  'the original %j is %s, its Plan names %j, and the restore has %j: protected %s, hashes %s',
  (original, state, planned, parameters, isProtected, hasHashes) => {
    const driverMetadata = { 'jobdriver.backups.cozystack.io/parameter/bucket': 'backups' };
    const objects = [
      { ...strategy(), spec: shippedStrategy('postgres-s3') },
      {
        apiVersion: `${GROUP}/v1alpha1`,
        kind: 'Plan',
        metadata: metadata('nightly'),
        spec: { applicationRef: planned },
      },
      backup(undefined, { spec: { applicationRef: original, driverMetadata, planRef: { name: 'nightly' } } }),
      restoreJob(
        {},
        {
          spec: { backupRef: { name: 'nightly-1' }, targetApplicationRef: SERVICE, options: { parameters } },
        },
      ),
    ];
    const input = inputOf({ objects });
    const object = ({ kind, name }) =>
      kind === 'Service' && name === 'db' ? { state: 'found', object: TARGET } : STATES[state];
    const work = JOB_DRIVER.works({ ...input, live: { ...input.live, object } }).find(
      ({ type }) => type.kind === 'RestoreJob',
    );
    const { ORIGINAL, PASSWORDS_FOR, OTHER_TARGET } = variablesOf(createdObject(work, 'Job'));
    expect([ORIGINAL !== '', PASSWORDS_FOR === 'shop', OTHER_TARGET]).toEqual([
      isProtected,
      hasHashes,
      'true',
    ]);
  },
);
