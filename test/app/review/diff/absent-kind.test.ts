import { expect, it } from 'vitest';
import type { DiffDocument } from '#review/diff/documents/diff-schema.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const NAMESPACE = 'apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n';
/** A capture of a cluster that has no CRD for Plans. */
const CAPTURE = `${import.meta.dirname}/without-crds.yaml`;

function plan(cron: string): string {
  return `apiVersion: backups.cozystack.io/v1alpha1
kind: Plan
metadata: {name: orders, namespace: shop}
spec:
  applicationRef: {apiGroup: apps, kind: StatefulSet, name: orders}
  backupClassName: postgres
  schedule: {cron: "${cron}"}
`;
}

it.each([
  ['10 4 * * *', 0],
  ['10 44 * * *', 3],
])(
  'a new Plan at %s is reported with exit code %i although the cluster lacks its CRD',
  async (cron, expected) => {
    const cwd = await temporaryFolder({
      'old.yaml': NAMESPACE,
      'new.yaml': `${NAMESPACE}---\n${plan(cron)}`,
    });
    const sides = ['-f', 'new.yaml', '--base', 'old.yaml', '--statuses', CAPTURE];
    const { code, stdout } = await runMinutehand(
      ['diff', ...sides, '--fail-on', 'recommended', '-o', 'json'],
      { cwd },
    );
    const { schedules }: DiffDocument = JSON.parse(stdout);
    expect([code, schedules]).toMatchObject([expected, [{ name: 'orders', change: 'added' }]]);
  },
);
