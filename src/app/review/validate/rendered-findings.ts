/** Validates the objects that a repository renders. */

import type { Diagnostic } from '#core/model/diagnostic.ts';
import { keyId } from '#core/object/key.ts';
import { checkCustomResource } from '#kubernetes/admission/custom-resource.ts';
import { indexManifests } from '#review/merge/inventory.ts';
import { namespaceCycles } from '#review/merge/namespace-cycles.ts';
import type { Problem } from '#review/merge/problem.ts';
import { manifestProblems, type ServerChecks } from '#review/merge/rejections.ts';
import { mayDeclare } from '#review/merge/unrendered.ts';
import type { Target } from '#review/repository/targets/targets.ts';
import type { RenderedObject } from '#review/repository/walk/rendered-object.ts';

/** Loads the schemas, which most commands do not need. */
export async function serverChecks(fieldValidation: 'strict' | 'warn' | undefined): Promise<ServerChecks> {
  const { checkManifest, hasSchema } = await import('#kubernetes/api/manifests/check-manifest.ts');
  const { changedImmutableFields } = await import('#kubernetes/api/manifests/immutable-fields.ts');
  return {
    check: (object, definition) => {
      const isKnown = hasSchema(object.apiVersion, object.key.kind);
      const found = isKnown
        ? checkManifest(object.value)
        : definition && checkCustomResource(object.value, definition.value);
      return (found ?? []).map((one) =>
        one.code === 'UnknownField' && fieldValidation === 'warn' ? { ...one, severity: 'warning' } : one,
      );
    },
    immutableFields: (old, fresh) =>
      changedImmutableFields(`${old.key.group}/${old.key.kind}`, old.value, fresh.value),
  };
}

/**
 * Locates the problems of rendered objects. It leaves out those that are reported elsewhere: schedules and their
 * referents are validated in more depth, and a failed rendering is unresolved. `keepsUnset` keeps the
 * warnings about unset variables in schedules, which a guard matches by their code.
 */
export function problemDiagnostics(
  problems: readonly Problem[],
  target: Target,
  { keepsUnset = false } = {},
): readonly Diagnostic[] {
  if (problems.length === 0) return [];
  const reported = new Set([
    ...target.objects.flatMap(({ isSchedule, rendered: { key } }) =>
      isSchedule || key.kind === 'Job' ? keyId(key) : [],
    ),
    ...target.unresolved.flatMap(({ id, reason }) => (reason === 'build-failed' ? id : [])),
  ]);
  return problems.flatMap((problem): Diagnostic | [] => {
    const { object, isOwn, path, blocks: _blocks, condition: _when, ...finding } = problem;
    const isCovered =
      isOwn &&
      reported.has(keyId(object.key)) &&
      (finding.code !== 'UnsetVariable' || (finding.severity !== 'error' && !keepsUnset));
    // A field is found by its value, which an unrelated file may have too.
    const [start, field] = [[], path].map((one) => target.locate(object as RenderedObject, one));
    const place = field?.file === start?.file ? field : start;
    return isCovered ? [] : { ...finding, object: object.key, ...(place && { place }) };
  });
}

/** Checks the objects of every kind, because one that is rejected stops the schedules next to it. */
export function renderedFindings(target: Target, checks: ServerChecks): readonly Diagnostic[] {
  const side = indexManifests(target.manifests);
  const deployed = side.all.filter(({ parent }) => parent !== undefined);
  const problems = deployed.flatMap((one) => manifestProblems(one, side, checks));
  // As with remote charts, a chart in another repository is not expected to declare the Namespaces of others.
  const hidesNamespaces = target.unresolved.some(
    ({ reason, object }) => object?.kind !== 'HelmRelease' && mayDeclare(reason, 'Namespace'),
  );
  const cycles = hidesNamespaces ? [] : namespaceCycles(side, target.manifests);
  return problemDiagnostics([...problems, ...cycles], target);
}
