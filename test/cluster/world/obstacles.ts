import { apiVersionOf, type ResourceType } from '#core/object/resource.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import type { Answer, Endpoint } from '#test/cluster/support/request.ts';
import { request } from '#test/cluster/support/request.ts';
import { until } from '#test/cluster/support/until.ts';
import { MERGE, mustRequest } from './api.ts';

/** Something that makes the server reject a request. */
export interface Obstacle {
  /** Resolves when the server accepts the request again. */
  remove(): Promise<void>;
}

/** A dry-run request that the obstacle rejects. */
export interface Probe {
  readonly method: 'POST' | 'DELETE' | 'PATCH';
  readonly path: string;
  readonly body?: object;
}

function send(server: Endpoint, { method, path, body }: Probe): Promise<Answer> {
  const url = `${path}${path.includes('?') ? '&' : '?'}dryRun=All`;
  return request(server, method, url, {
    ...(body === undefined ? {} : { body }),
    ...(method === 'PATCH' ? { contentType: MERGE } : {}),
  });
}

/** Waits for the rejection, because admission reads from caches. */
export function untilRejected(server: Endpoint, probe: Probe, words: string): Promise<Answer> {
  return until(`${probe.method} ${probe.path} is refused: ${words}`, async () => {
    const answer = await send(server, probe);
    return answer.status >= 400 && answer.text.includes(words) ? answer : undefined;
  });
}

export function untilAccepted(server: Endpoint, probe: Probe): Promise<Answer> {
  return until(`${probe.method} ${probe.path} is accepted`, async () => {
    const answer = await send(server, probe);
    return answer.status < 300 ? answer : undefined;
  });
}

/** A valid create that only the obstacle would reject. */
export function createProbe(type: ResourceType, namespace: string, name: string, spec: object): Probe {
  const body = { apiVersion: apiVersionOf(type), kind: type.kind, metadata: { name, namespace }, spec };
  return { method: 'POST', path: resourcePath(type, { namespace }), body };
}

const POLICIES = '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies';
const BINDINGS = '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings';

export interface DenyRule {
  readonly namespace: string;
  readonly type: ResourceType;
  readonly subresource?: 'status';
  readonly operation: 'CREATE' | 'UPDATE' | 'DELETE';
  /** A CEL expression that selects the requests. Default: all. */
  readonly when?: string;
  readonly message: string;
  readonly probe: Probe;
}

/** Installs an admission policy that denies the matching requests in one namespace. */
export async function denyByPolicy(server: Endpoint, refusal: DenyRule): Promise<Obstacle> {
  const { namespace, type, subresource, operation, when = 'true', message, probe } = refusal;
  const metadata = { name: `${namespace}.minutehand.test` };
  const rule = {
    apiGroups: [type.group],
    apiVersions: [type.version],
    operations: [operation],
    resources: [subresource === undefined ? type.plural : `${type.plural}/${subresource}`],
  };
  const spec = {
    failurePolicy: 'Fail',
    matchConstraints: {
      resourceRules: [rule],
      namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } },
    },
    matchConditions: [{ name: 'meant', expression: when }],
    validations: [{ expression: 'false', message }],
  };
  await mustRequest(server, 'POST', POLICIES, { metadata, spec });
  const binding = { policyName: metadata.name, validationActions: ['Deny'] };
  await mustRequest(server, 'POST', BINDINGS, { metadata, spec: binding });
  await untilRejected(server, probe, message);
  return {
    remove: async () => {
      await mustRequest(server, 'DELETE', `${BINDINGS}/${metadata.name}`);
      await mustRequest(server, 'DELETE', `${POLICIES}/${metadata.name}`);
      await untilAccepted(server, probe);
    },
  };
}

/** Creates an exhausted quota. No quota controller runs, so this writes its status. */
export async function exhaustQuota(
  server: Endpoint,
  {
    namespace,
    type,
    probe,
  }: { readonly namespace: string; readonly type: ResourceType; readonly probe: Probe },
): Promise<Obstacle> {
  const count = `count/${type.plural}.${type.group}`;
  const path = `/api/v1/namespaces/${namespace}/resourcequotas`;
  const hard = { [count]: '1' };
  await mustRequest(server, 'POST', path, { metadata: { name: 'few' }, spec: { hard } });
  await mustRequest(
    server,
    'PATCH',
    `${path}/few/status`,
    { status: { hard, used: { [count]: '1' } } },
    MERGE,
  );
  await untilRejected(server, probe, 'exceeded quota: few');
  return {
    remove: async () => {
      await mustRequest(server, 'DELETE', `${path}/few`);
      await untilAccepted(server, probe);
    },
  };
}

/** Deletes a namespace, which stays terminating because no controller empties it. */
export async function terminateNamespace(
  server: Endpoint,
  namespace: string,
  probe: Probe,
): Promise<Obstacle> {
  const path = `/api/v1/namespaces/${namespace}`;
  await mustRequest(server, 'DELETE', path);
  await untilRejected(server, probe, 'is being terminated');
  return {
    remove: async () => {
      const body = await mustRequest(server, 'GET', path);
      await mustRequest(server, 'PUT', `${path}/finalize`, { ...body, spec: { finalizers: [] } });
    },
  };
}
