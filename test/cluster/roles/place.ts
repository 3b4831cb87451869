import type { ResourceType } from '#core/object/resource.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { type CreateBody, create, listAll, patchMetadata, patchStatus } from '#test/cluster/world/api.ts';
import { type BeforeWrite, runInProcess, type Write } from '#test/cluster/world/command-line.ts';
import { daysAfter, SLOT } from '#test/cluster/world/times.ts';
import type { Account } from './accounts.ts';

/** A namespace in which one behaviour is tested. */
export interface TestNamespace {
  readonly server: ApiServer;
  readonly namespace: string;
  readonly administrator: Account;
}

/** The first two nights are history. The account under test ticks on the third. */
export const FIRST = SLOT;
export const SECOND = daysAfter(SLOT, 1);
export const THIRD = daysAfter(SLOT, 2);
export const FOURTH = daysAfter(SLOT, 3);

/** The time of the tick that starts a slot. */
export function tickAfter(slot: Instant): Instant {
  return instant(slot + 10);
}

export const NOW = tickAfter(THIRD);

export async function createAll(
  { server }: TestNamespace,
  objects: readonly (readonly [ResourceType, CreateBody])[],
): Promise<void> {
  for (const [type, object] of objects) await create(server, type, object);
}

/** The flags to run a command as this account in this namespace. */
export function flagsOf(
  { namespace }: TestNamespace,
  { kubeconfig, config }: Account,
  now = NOW,
): readonly string[] {
  return ['--kubeconfig', kubeconfig, '--config', config, '--now', formatInstant(now), '-n', namespace];
}

/** Runs a tick in the namespace as the administrator. */
export async function tickBefore(place: TestNamespace, now: Instant): Promise<void> {
  const { code, stdout, stderr } = await runInProcess([
    'reconcile',
    ...flagsOf(place, place.administrator, now),
  ]);
  if (code !== 0) throw new Error(`the run-up: exit code ${code}\n${stdout}${stderr}`);
}

/** Runs an administrator's tick that starts due runs and dies before it writes any status. */
async function dyingTick(place: TestNamespace): Promise<void> {
  const died = new Error('died');
  const dies: BeforeWrite = ({ verb }) => {
    if (verb === 'apply') throw died;
  };
  await runInProcess(['reconcile', ...flagsOf(place, place.administrator)], dies).catch((error: unknown) => {
    if (error !== died) throw error;
  });
}

/** Writes a final status to every run of a type, as its operator would. */
export async function endRuns(
  { server, namespace }: TestNamespace,
  type: ResourceType,
  status: (run: { readonly name: string }) => Parameters<typeof patchStatus>[2] | undefined,
): Promise<void> {
  for (const { metadata } of await listAll(server, type, namespace)) {
    const name = metadata?.name ?? '';
    const told = status({ name });
    if (told !== undefined) await patchStatus(server, { type, namespace, name }, told);
  }
}

function once(isMoment: (write: Write) => boolean, act: (write: Write) => Promise<void>): BeforeWrite {
  let done = false;
  return async (write) => {
    if (done || !isMoment(write)) return;
    done = true;
    await act(write);
  };
}

/** Another tick starts the run first, and dies. */
export function startedMeanwhile(place: TestNamespace): BeforeWrite {
  return once(
    ({ verb, key }) => verb === 'create' && key.namespace === place.namespace,
    () => dyingTick(place),
  );
}

/** Adds a label to an object of this type just before the tick writes to it. */
export function editedMeanwhile(
  { server, namespace }: TestNamespace,
  verb: Write['verb'],
  type: ResourceType,
): BeforeWrite {
  return once(
    (write) => write.verb === verb && write.key.kind === type.kind && write.key.namespace === namespace,
    async ({ key: { name } }) => {
      await patchMetadata(server, { type, namespace, name }, { labels: { edited: 'yes' } });
    },
  );
}

export function at(slot: Instant): string {
  return formatInstant(slot);
}

/** The timestamp suffix in the name of a slot's Snapshot. */
export function stamp(slot: Instant): string {
  return formatInstant(slot).replace(/\D/g, '');
}
