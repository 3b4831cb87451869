import { Agent, request } from 'node:https';
import { setTimeout as sleep } from 'node:timers/promises';
import type { JsonObject } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { DEFRAG, POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { buildRun, runName } from '#schedules/etcd-defrag-policy/runs.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { request as apiRequest } from '#test/cluster/support/request.ts';
import { until } from '#test/cluster/support/until.ts';
import { createNamespace, mustRequest } from '#test/cluster/world/api.ts';
import {
  BUNDLED_CRD_DIRECTORY,
  type Definition,
  install,
  readDefinitions,
} from '#test/cluster/world/definitions.ts';

const LANES = 48;
const HOUR = 3600;
const DAY = 24 * HOUR;

/** A cluster in which every schedule has a history. */
export interface ScaleWorld {
  readonly schedules: number;
  readonly runsEach: number;
  readonly namespaces: number;
  /** How many schedules are due at `slot`. As many are due an hour later, and the rest half a day later. */
  readonly due: number;
  readonly slot: Instant;
}

export function namespaceOf(index: number, { namespaces }: ScaleWorld): string {
  return `team-${index % namespaces}`;
}

function cronAt(at: number): string {
  return `${Math.floor((at % HOUR) / 60)} ${Math.floor((at % DAY) / HOUR)} * * *`;
}

/** A client for many concurrent creates as the administrator. */
function sender({ url, ca, adminToken }: ApiServer): {
  readonly post: (path: string, body: JsonObject | object) => Promise<{ readonly uid: string }>;
  readonly close: () => void;
} {
  const agent = new Agent({ keepAlive: true, maxSockets: LANES, ca });
  const { hostname, port } = new URL(url);
  const headers = { authorization: `Bearer ${adminToken}`, 'content-type': 'application/json' };
  return {
    close: () => agent.destroy(),
    post: (path, body) =>
      new Promise((resolve, reject) => {
        const out = request({ hostname, port, path, method: 'POST', agent, headers }, (reply) => {
          const chunks: Buffer[] = [];
          reply.on('data', (chunk: Buffer) => chunks.push(chunk));
          reply.on('end', () => {
            const text = Buffer.concat(chunks).toString();
            if (reply.statusCode === 201) resolve(JSON.parse(text).metadata);
            else reject(new Error(`POST ${path}: ${reply.statusCode} ${text}`));
          });
        });
        out.on('error', reject);
        out.end(JSON.stringify(body));
      }),
  };
}

function policyBody(index: number, world: ScaleWorld): JsonObject {
  const late = world.slot + 12 * HOUR + (index % 60) * 60;
  const at = index < world.due ? world.slot : index < 2 * world.due ? world.slot + HOUR : late;
  return {
    apiVersion: apiVersionOf(POLICY),
    kind: POLICY.kind,
    metadata: {
      name: `nightly-${index}`,
      namespace: namespaceOf(index, world),
      labels: { 'app.kubernetes.io/part-of': 'shop' },
    },
    spec: {
      clusterRef: { name: `etcd-${index}` },
      schedule: cronAt(at),
      concurrencyPolicy: 'Forbid',
      startingDeadlineSeconds: HOUR,
      historyLimit: world.runsEach,
      rule: { freeSpaceAbove: '200Mi', quotaUsageAbove: '80%', minReclaim: '32Mi' },
    },
  };
}

/** A finished run from an earlier day. */
function runBody(index: number, age: number, uid: string, world: ScaleWorld): object {
  const policy = {
    ...policyBody(index, world),
    metadata: { name: `nightly-${index}`, namespace: namespaceOf(index, world), uid },
  };
  const slot = instant(world.slot - DAY * (age + 2));
  const name = runName(policy.metadata.name, slot);
  const run = buildRun(policy as unknown as Parameters<typeof buildRun>[0], `etcd-${index}`, { name, slot });
  const startedAt = formatInstant(instant(slot + 12));
  const completedAt = formatInstant(instant(slot + 97));
  return { ...run, status: { phase: 'Complete', startedAt, completedAt } };
}

const DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';

/** Removes the status subresource, so that runs can be created with their status. */
function openStatus(definition: Definition): Definition {
  if (definition.metadata.name !== `${DEFRAG.plural}.${DEFRAG.group}`) return definition;
  const versions = definition.spec.versions.map((version) => ({ ...version, subresources: undefined }));
  return { ...definition, spec: { ...definition.spec, versions } };
}

/** Fills a server with schedules and finished runs. */
export async function populate(
  server: ApiServer,
  world: ScaleWorld,
  say: (line: string) => void,
): Promise<void> {
  const definitions = await readDefinitions(BUNDLED_CRD_DIRECTORY);
  await install(server, definitions.map(openStatus));
  for (let index = 0; index < world.namespaces; index++)
    await createNamespace(server, namespaceOf(index, world));
  const { post, close } = sender(server);
  const indexes = Array.from({ length: world.schedules }, (_, index) => index);
  let done = 0;
  await mapLimited(indexes, LANES, async (index) => {
    const namespace = namespaceOf(index, world);
    const { uid } = await post(resourcePath(POLICY, { namespace }), policyBody(index, world));
    for (let age = 0; age < world.runsEach; age++)
      await post(resourcePath(DEFRAG, { namespace }), runBody(index, age, uid, world));
    done += 1;
    if (done % 1000 === 0) say(`${done} schedules with their runs are there`);
  });
  close();
  const whole = definitions.find((one) => one !== openStatus(one));
  if (whole === undefined) throw new Error('no definition of the runs');
  const { name } = whole.metadata;
  const patch = { spec: { versions: whole.spec.versions } };
  await mustRequest(server, 'PATCH', `${DEFINITIONS}/${name}`, patch, 'application/merge-patch+json');
  // A changed CRD rebuilds its watch cache, and the server answers unpaged lists with 429 until it is ready.
  await sleep(2000);
  const path = resourcePath(DEFRAG, { namespace: namespaceOf(0, world) });
  const isReady = async () => (await apiRequest(server, 'GET', path)).status === 200 || undefined;
  await until('the runs can be listed', isReady, 120_000);
}
