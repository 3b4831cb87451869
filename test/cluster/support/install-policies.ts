import { resolve } from 'node:path';
import type { JsonObject } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import {
  type Account,
  NAMESPACE,
  PLAIN_ACCOUNT,
  type RuleCase,
  usernameOf,
} from '#test/system/policies/rule-case.ts';
import { RULE_CASES } from '#test/system/policies/rule-cases.ts';
import { CUSTOM_RESOURCES } from '#tools/gen/crd/files.ts';
import type { ApiServer } from './api-server.ts';
import { untilPoliciesAreInForce } from './policies-in-force.ts';
import { type Answer, request } from './request.ts';
import { tryAttempt } from './try-attempt.ts';
import { until } from './until.ts';

export const POLICIES = resolve(import.meta.dirname, '..', '..', '..', 'policies');
const ACCOUNTS: readonly Account[] = ['minutehand-plan', 'minutehand-reconcile'];

/** @returns kubectl's stdout */
export async function mustKubectl(
  server: ApiServer,
  args: readonly string[],
  input?: JsonObject,
): Promise<string> {
  const { code, stdout, stderr } = await server.kubectl(
    args,
    input === undefined ? undefined : JSON.stringify(input),
  );
  if (code !== 0) throw new Error(`kubectl ${args.join(' ')}: ${stderr}`);
  return stdout;
}

function isRefused({ status, body }: Answer, { says }: RuleCase): boolean {
  return status === 422 && (body.message ?? '').includes(says);
}

export function isWarned({ status, headers }: Answer, { says }: RuleCase): boolean {
  return status < 300 && String(headers['warning'] ?? '').includes(says);
}

/** Waits until the policy rejects its known-bad object, because policies take effect with a delay. */
export async function takesEffect(server: ApiServer, file: string): Promise<void> {
  const known = RULE_CASES.find((one) => one.file === file);
  if (known === undefined) throw new Error(`no case for ${file}`);
  await until(`${file} takes effect`, async () => {
    const answer = await tryAttempt(server, known.refused);
    return isRefused(answer, known) || isWarned(answer, known) ? true : undefined;
  });
}

function binding(account: Account, role: string): JsonObject {
  return {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRoleBinding',
    metadata: { name: `${account}-${role}` },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: role },
    subjects: [{ kind: 'User', name: usernameOf(account) }],
  };
}

/** Waits until lists succeed. The server answers 429 for a while after a CRD is established. */
export async function areServed(server: ApiServer): Promise<void> {
  for (const { resource } of CUSTOM_RESOURCES) {
    await until(`${resource.plural} are served`, async () => {
      const { status } = await request(server, 'GET', `/apis/${apiVersionOf(resource)}/${resource.plural}`);
      return status === 200 ? true : undefined;
    });
  }
}

/**
 * Applies `policies/` with kubectl and waits until it takes effect. Also creates the test cases' namespace and
 * accounts.
 */
export async function installPolicies(server: ApiServer): Promise<void> {
  await mustKubectl(server, ['create', 'namespace', NAMESPACE]);
  await mustKubectl(server, ['apply', '--server-side', '-k', POLICIES]);
  const names = CUSTOM_RESOURCES.map(({ resource }) => `crd/${resource.plural}.${resource.group}`);
  await mustKubectl(server, ['wait', '--for=condition=Established', '--timeout=30s', ...names]);
  await areServed(server);
  const roles = ['minutehand-handover', 'minutehand-job-driver', 'minutehand-managed-jobs'];
  const items = [
    ...ACCOUNTS.flatMap((account) => [account, ...roles].map((role) => binding(account, role))),
    binding(PLAIN_ACCOUNT, 'minutehand-reconcile'),
    // Grant full access, so that the cases reach the admission policies instead of failing RBAC.
    binding('minutehand-job-driver', 'cluster-admin'),
  ];
  await mustKubectl(server, ['create', '-f', '-'], { apiVersion: 'v1', kind: 'List', items });
  await untilPoliciesAreInForce(server);
}
