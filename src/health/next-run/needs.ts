/** Checks the objects that a run needs. The lookup may be a cluster or the objects that a repository declares. */

import type { Live, LiveObject } from '#core/kind/driver.ts';
import { lastWrittenAt } from '#core/kind/edited-at.ts';
import type { Json, KubeObject, ObjectKey } from '#core/object/object.ts';
import { asObject, textAt } from '#core/object/value-at.ts';
import type { Need, StartProblem } from '#core/run/start-problem.ts';

/** `found` and `missing` are certain. Any other state is unknown, and never a problem. */
export type Lookup = Live['object'];

const DATA_FIELDS = ['data', 'binaryData', 'stringData'];
/** The kinds of which more than the metadata matters. */
const INSPECTED_KINDS = ['ConfigMap', 'PersistentVolumeClaim'];

/** Undefined if the keys are unknown: the object only generates the wanted one, or is the metadata of a Secret. */
function keysOf(object: KubeObject, kind: string): readonly string[] | undefined {
  if (object.kind !== kind) return undefined;
  const fields = DATA_FIELDS.map((field) => object[field] as Json | undefined);
  if (kind === 'Secret' && fields.every((one) => one === undefined)) return undefined;
  return fields.flatMap((one) => Object.keys(asObject(one)));
}

/** The scheduler places no pod that uses such a claim. */
function claimTrouble({ kind, metadata, status }: KubeObject): string | undefined {
  if (kind !== 'PersistentVolumeClaim') return undefined;
  if (metadata.deletionTimestamp !== undefined) return 'is being deleted';
  return textAt(status, 'phase') === 'Lost' ? 'has lost its volume' : undefined;
}

type Flaw = Pick<StartProblem, 'what' | 'missing' | 'missingKey' | 'since'>;

function flawOf({ kind, key, label }: Need, object: KubeObject): Flaw | undefined {
  const subject = label ?? `${kind} ${object.metadata.name}`;
  const trouble = claimTrouble(object);
  if (trouble !== undefined) return { what: `${subject} ${trouble}` };
  if (key === undefined || keysOf(object, kind)?.includes(key) !== false) return undefined;
  return { what: `${subject} has no key ${key}`, missingKey: key, since: lastWrittenAt(object) };
}

function findFlaw(need: Need, home: string, lookUp: Lookup): Flaw | undefined {
  const { group = '', kind, names, namespace = home, label } = need;
  const isMetadataOnly = !INSPECTED_KINDS.includes(kind);
  const keys = names.map((name): ObjectKey => ({ group, kind, namespace, name }));
  const answers = keys.map((key): LiveObject => lookUp({ ...key, isMetadataOnly }));
  if (answers.every(({ state }) => state === 'missing')) {
    const what = label ? `${label} does not exist` : `there is no ${kind} ${names.join(' or ')}`;
    return { what, missing: keys[0] };
  }
  const [only] = answers;
  return answers.length === 1 && only?.state === 'found' ? flawOf(need, only.object) : undefined;
}

/** Returns one problem for each object or key. The first need that names it gives the effect. */
export function unmetNeeds(
  needs: readonly Need[],
  namespace: string,
  lookUp: Lookup,
): readonly StartProblem[] {
  const problems = needs.flatMap((need): StartProblem | [] => {
    const flaw = findFlaw(need, namespace, lookUp);
    if (flaw === undefined) return [];
    const { effect = 'fails', isLikely, isOfStorage, fix } = need;
    return { effect, isLikely, isOfStorage, fix, ...flaw };
  });
  return problems.filter((one) => one === problems.find(({ what }) => what === one.what));
}
