import { call } from './etcd.ts';

interface Entry {
  readonly key: string;
  readonly value?: string;
}

const encoded = (text: string): string => Buffer.from(text).toString('base64');
const decoded = (text: string): string => Buffer.from(text, 'base64').toString();

/** The API server renews this Lease itself. */
const OWN_LEASE = '/registry/leases/kube-system/apiserver-';
const DEFINITIONS = '/registry/apiextensions.k8s.io/';
/** etcd's limit for one transaction. */
const AT_ONCE = 128;

async function ask(socket: string, path: string, body: object): Promise<{ readonly kvs?: readonly Entry[] }> {
  const reply = await call(socket, 'POST', `/v3/kv/${path}`, body);
  if (reply.status !== 200) throw new Error(`etcd rejected ${path}: ${JSON.stringify(reply.body)}`);
  return reply.body as { readonly kvs?: readonly Entry[] };
}

async function entries(socket: string, options: object = {}): Promise<Map<string, Entry>> {
  const range = { key: encoded('/registry/'), range_end: encoded('/registry0'), ...options };
  const { kvs = [] } = await ask(socket, 'range', range);
  const named = kvs.map((entry) => [decoded(entry.key), entry] as const);
  return new Map(named.filter(([key]) => !key.startsWith(OWN_LEASE)));
}

/**
 * Returns a function that puts etcd's present content back, and counts the keys that it had to change. The API server
 * sees ordinary changes, but no finalizer or policy can stop them.
 */
export async function rememberContent(socket: string): Promise<() => Promise<number>> {
  const first = await entries(socket);
  return async () => {
    const added = [...(await entries(socket, { keys_only: true })).keys()].filter((key) => !first.has(key));
    // A CRD goes after its objects.
    added.sort((one, other) => Number(one.startsWith(DEFINITIONS)) - Number(other.startsWith(DEFINITIONS)));
    await change(added.map((key) => ({ request_delete_range: { key: encoded(key) } })));
    const left = await entries(socket);
    const changed = [...first].filter(([key, { value }]) => left.get(key)?.value !== value);
    await change(changed.map(([, { key, value }]) => ({ request_put: { key, value } })));
    return added.length + changed.length;
  };

  async function change(steps: readonly object[]): Promise<void> {
    for (let at = 0; at < steps.length; at += AT_ONCE)
      await ask(socket, 'txn', { success: steps.slice(at, at + AT_ONCE) });
  }
}
