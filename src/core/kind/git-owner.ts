import { LAST_APPLIED_ANNOTATION } from '#core/object/annotations.ts';
import type { KubeObject } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { valueAt } from '#core/object/value-at.ts';

/** A GitOps controller that sets a field, and when it applies its value again. */
export interface GitOwner {
  readonly name: string;
  readonly when: string;
}

const ARGO_CD = { name: 'Argo CD', when: 'at its next sync, or at once with self-heal' };
const OWNERS: ReadonlyMap<string | undefined, GitOwner> = new Map([
  ['kustomize-controller', { name: 'Flux', when: 'at its next interval' }],
  ['helm-controller', { name: 'Flux', when: 'at the next upgrade, or sooner with drift detection' }],
  ['argocd-controller', ARGO_CD],
  ['argocd-application-controller', ARGO_CD],
]);

function isLeftAloneByFlux({ metadata: { annotations, labels } }: KubeObject): boolean {
  const setting = (name: string): string => {
    const key = `kustomize.toolkit.fluxcd.io/${name}`;
    return (annotations?.[key] ?? labels?.[key] ?? '').toLowerCase();
  };
  return setting('reconcile') === 'disabled' || ['ignore', 'ifnotpresent'].includes(setting('ssa'));
}

/** Finds the controller whose manifest has this field. The object needs its complete managedFields. */
export function gitOwnerOf(object: KubeObject, path: readonly string[]): GitOwner | undefined {
  const { managedFields = [], annotations } = object.metadata;
  const lastApplied = parseJson(annotations?.[LAST_APPLIED_ANNOTATION] ?? '{}') ?? {};
  const marks = path.map((key) => `f:${key}`);
  const owner = managedFields.find(({ manager, operation, fieldsV1 = {} }) => {
    if (!OWNERS.has(manager) || (manager === 'kustomize-controller' && isLeftAloneByFlux(object)))
      return false;
    // A client-side apply also owns the fields that the server defaulted, but no default is an annotation.
    const isDeclared = operation === 'Apply' || path[0] === 'metadata';
    return isDeclared ? valueAt(fieldsV1, marks) !== undefined : valueAt(lastApplied, path) !== undefined;
  });
  return OWNERS.get(owner?.manager);
}
