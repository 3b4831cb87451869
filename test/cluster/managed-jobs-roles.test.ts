import { beforeAll, expect, test } from 'vitest';
import { JOB, POD } from '#kubernetes/api/resources.ts';
import { advancePods } from './managed-jobs/kubelet.ts';
import { jobBody } from './managed-jobs/manifests.ts';
import { type Account, makeAccount } from './roles/accounts.ts';
import { requestsOf } from './roles/requests.ts';
import { permissionsOf, permissionText, withoutPermission } from './roles/rights.ts';
import type { ApiServer } from './support/api-server.ts';
import { installPolicies } from './support/install-policies.ts';
import { SINCE } from './support/server-version.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { create, createNamespace, listAll, patchMetadata } from './world/api.ts';
import { runInProcess } from './world/command-line.ts';
import { requestsSentTo, type SentRequests } from './world/sent.ts';

const ROLE = 'minutehand-managed-jobs';
const HOME = 'jobs-account';
const NAME = 'minutehand-reconcile';

/** One index decides the Job; the other pod is stopped, and the Job is deleted at once. */
const SPEC = {
  completionMode: 'Indexed',
  completions: 2,
  parallelism: 2,
  ttlSecondsAfterFinished: 0,
  successPolicy: { rules: [{ succeededIndexes: '0' }] },
};

/** Enough ticks to take such a Job from creation to deletion. */
const TICKS = 6;

let server: ApiServer;
let account: Account;
let sent: SentRequests;

let count = 0;

interface Life {
  readonly ended: boolean;
  readonly forbidden: readonly string[];
  readonly beyondLists: readonly string[];
}

/** Runs a Job from its first pod to its deletion. Another client edits a pod just before its finalizer is removed. */
async function life(): Promise<Life> {
  count += 1;
  const namespace = `life-${count}`;
  await createNamespace(server, namespace);
  await create(server, JOB, jobBody(namespace, 'work', SPEC, 'minutehand.dev/job'));
  await sent.next();
  let touched = false;
  for (let tick = 0; tick < TICKS; tick += 1) {
    const flags = ['--kubeconfig', account.kubeconfig, '--config', account.config, '-n', namespace];
    await runInProcess(['reconcile', ...flags], async ({ verb, key }) => {
      if (verb !== 'release' || touched) return;
      touched = true;
      await patchMetadata(server, { type: POD, namespace, name: key.name }, { labels: { touched: 'yes' } });
    });
    await advancePods(server, namespace, (_job, index) => (index === 0 ? { exitCode: 0 } : 'runs'));
    await advancePods(server, namespace, (_job, index) => (index === 0 ? { exitCode: 0 } : 'runs'));
  }
  const { forbidden, beyondLists } = await requestsOf(sent, account);
  const jobs = await listAll(server, JOB, namespace);
  return {
    ended: jobs.every(({ metadata }) => metadata?.deletionTimestamp !== undefined),
    forbidden,
    beyondLists,
  };
}

/** The request that fails without a permission. Creating a pod needs the permission for the Job's finalizers. */
function refusedWithout(right: string): string {
  return right === 'update jobs.batch/finalizers' ? 'create pods' : right;
}

describeOnServer(
  `${ROLE}, on top of ${NAME},`,
  () => {
    beforeAll(async () => {
      server = await sharedServer();
      await installPolicies(server);
      account = await makeAccount(server, { namespace: HOME, name: NAME, roles: [NAME, ROLE] });
      sent = requestsSentTo(server);
    });

    test("allows every request from a Job's first pod to its deletion", async () => {
      const { ended, forbidden, beyondLists } = await life();
      expect({ ended, forbidden }).toEqual({ ended: true, forbidden: [] });
      expect(beyondLists).toEqual(
        [
          'create events.events.k8s.io',
          'create pods',
          'delete jobs.batch',
          'delete pods',
          'get pods',
          'patch jobs.batch/status',
          'patch pods',
        ].sort(),
      );
    });

    test.each(permissionsOf(ROLE).map((right) => [permissionText(right), right] as const))(
      'needs the permission %s',
      async (name, right) => {
        const { ended, forbidden } = await withoutPermission(
          server,
          { role: ROLE, right, subject: account },
          life,
        );
        // If a tick cannot re-read the pod, the next tick handles it.
        expect({ ended, forbidden }).toEqual({
          ended: name === 'get pods',
          forbidden: [refusedWithout(name)],
        });
      },
    );
  },
  { since: SINCE.managedBy, ownerReferencesPermissionEnforcement: true },
);
