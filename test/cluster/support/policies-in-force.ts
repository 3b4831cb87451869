import { randomUUID } from 'node:crypto';
import { type Endpoint, request } from './request.ts';
import { until } from './until.ts';

const GROUP = '/apis/admissionregistration.k8s.io/v1';
const LABEL = 'minutehand.test/marker';

async function send(server: Endpoint, method: string, path: string, body?: object): Promise<void> {
  const { status, text } = await request(server, method, `${GROUP}/${path}`, { body });
  if (status >= 300) throw new Error(`${method} ${path}: ${text}`);
}

/**
 * Waits until every admission policy and binding that has been written so far is in force. The server loads them once a
 * second, so it may have only some of one installation. It receives them in order, so a later marker comes last.
 */
export async function untilPoliciesAreInForce(server: Endpoint): Promise<void> {
  const name = `marker-${randomUUID()}`;
  const labels = { [LABEL]: name };
  const rule = { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['namespaces'] };
  const policy = {
    matchConstraints: { resourceRules: [rule], objectSelector: { matchLabels: labels } },
    validations: [{ expression: 'false' }],
  };
  const binding = { policyName: name, validationActions: ['Deny'] };
  await send(server, 'POST', 'validatingadmissionpolicies', { metadata: { name }, spec: policy });
  await send(server, 'POST', 'validatingadmissionpolicybindings', { metadata: { name }, spec: binding });
  await until('the admission policies are in force', async () => {
    const body = { metadata: { name, labels } };
    const { text } = await request(server, 'POST', '/api/v1/namespaces?dryRun=All', { body });
    return text.includes(`ValidatingAdmissionPolicy '${name}'`) || undefined;
  });
  await send(server, 'DELETE', `validatingadmissionpolicybindings/${name}`);
  await send(server, 'DELETE', `validatingadmissionpolicies/${name}`);
}
