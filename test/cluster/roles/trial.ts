import { EVENT } from '#core/object/resource.ts';
import { runInProcess } from '#test/cluster/world/command-line.ts';
import type { SentRequests } from '#test/cluster/world/sent.ts';
import type { Account, AccountPair } from './accounts.ts';
import type { Behaviour } from './behaviour.ts';
import { flagsOf, type TestNamespace } from './place.ts';
import { type Requests, requestsOf } from './requests.ts';
import { permissionTo } from './rights.ts';
import { type State, stateOf } from './state.ts';

interface Outcome {
  readonly code: number;
  readonly state: State;
  /** The writes of the second tick. */
  readonly again: readonly string[];
}

/** The result of testing one behaviour. */
export interface Trial {
  readonly outcome: Outcome;
  /** The requests of the first tick. */
  readonly requests: Requests;
}

/** Runs the tick under test, and a second one that should have little to do. */
export async function twoTicks(
  { meanwhile }: Behaviour,
  place: TestNamespace,
  { account, sent }: { readonly account: Account; readonly sent: SentRequests },
): Promise<Trial> {
  const argv = ['reconcile', ...flagsOf(place, account)];
  await sent.next();
  const { code } = await runInProcess(argv, meanwhile?.(place));
  const state = await stateOf(place);
  const requests = await requestsOf(sent, account);
  await runInProcess(argv);
  const { writes } = await requestsOf(sent, account);
  return { outcome: { code, state, again: writes }, requests };
}

export function wanted({ wants, leaves = [] }: Behaviour): Outcome {
  return { code: 0, state: wants, again: leaves };
}

export function accountFor({ managesCronJobs }: Behaviour, { plain, withCronJobs }: AccountPair): Account {
  return managesCronJobs ? withCronJobs : plain;
}

function isFinalizers(right: string): boolean {
  return right.endsWith('/finalizers');
}

/**
 * The permissions, other than lists, that appear in the audit log. The server checks the one for finalizers
 * internally.
 */
export function auditedPermissions({ needs }: Behaviour): readonly string[] {
  return needs.filter((right) => !right.startsWith('list ') && !isFinalizers(right)).sort();
}

/** The requests that are forbidden if `right` is missing. */
export function forbiddenWithout(right: string, { needs }: Behaviour): readonly string[] {
  if (!isFinalizers(right)) return [right];
  return needs.filter((one) => one.startsWith('create ') && one !== permissionTo('create', EVENT));
}
