/** What the namespace of the kubeconfig context means for a name that was given without a namespace. */

import type { Session } from '#app/session/load/session.ts';
import { invalidOptions, NamespaceNeeded } from '#app/session/result.ts';
import { keyText } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';

/** The namespace of the kubeconfig context, unless the caller chose a namespace or all of them. */
function impliedNamespace({ store, options }: Session): string | undefined {
  return options.namespace === undefined && !options.allNamespaces ? store.contextNamespace : undefined;
}

/** Narrows objects of the same name to those in the context's namespace, if there are any. */
export function preferContextNamespace<T extends { readonly key: ObjectKey }>(
  session: Session,
  matches: readonly T[],
): readonly T[] {
  const local = matches.filter(({ key }) => key.namespace === impliedNamespace(session));
  return local.length > 0 ? local : matches;
}

/**
 * Handles names that resolved to objects which kubectl would not have found. A call that only reads gets a warning,
 * and any other call fails.
 * @param keys the objects of all names in the call
 */
export function checkContextNamespace(session: Session, keys: readonly ObjectKey[]): void {
  const namespace = impliedNamespace(session);
  const outside = keys.find((key) => key.namespace !== namespace);
  if (namespace === undefined || outside === undefined) return;
  const where = `outside the context's namespace ${namespace}`;
  if (session.onlyReads) {
    const message = `using ${keyText(outside)}, which is ${where}`;
    if (!session.notices.some((notice) => notice.message === message))
      session.notices.push({ severity: 'warning', message });
    return;
  }
  const problem = `nothing was written, because ${keyText(outside)} is ${where}`;
  // A namespace applies to all names, so it could select the namesake of another one.
  if (keys.some((key) => key.namespace !== outside.namespace))
    throw invalidOptions(`${problem}; name the objects of each namespace separately, with \`namespace\``);
  throw new NamespaceNeeded(`${problem}; select it with \`namespace\``, outside.namespace);
}
