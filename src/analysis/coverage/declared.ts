/** Finds operators, storage and Secrets in manifests and in the values of unrendered charts. */
import {
  type BackupDependency,
  type ManifestLookup,
  SECRET_KINDS,
  secretNameOf,
  toDependency,
} from '#core/kind/backup-rules.ts';
import { leavesOf, type UnresolvedInput } from '#core/model/unresolved.ts';
import { textMember } from '#core/object/canonical.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { memberAt, valueAt } from '#core/object/value-at.ts';
import { itemsAt } from './data.ts';
import { inspectUnrendered } from './unrendered.ts';

export interface ManifestSet {
  readonly objects: readonly SourcedObject[];
  readonly unresolved: readonly UnresolvedInput[];
}

/** Returns the operator name, such as `longhorn` for `longhornio/longhorn-manager:v1`. */
function programName(imageOrChart: string): string {
  return imageOrChart.replace(/^.*\/|(?:-(?:manager|controller|operator))?(?:[:@].*)?$/g, '');
}

function lookUp<T>(items: readonly T[], keyOf: (item: T) => string): (key: string) => readonly T[] {
  const groups = Map.groupBy(items, keyOf);
  return (key) => groups.get(key) ?? [];
}

export function manifestLookupOf({ objects: sources, unresolved }: ManifestSet): ManifestLookup {
  const objects = sources.map(({ object }) => object);
  const charts = unresolved.map(inspectUnrendered).map(({ name, destination, input, chartNames }) => ({
    part: { name, namespace: destination, content: input.content },
    names: chartNames ?? [input.object?.name ?? ''],
  }));
  const workloads = objects
    .filter(({ spec }) => memberAt(spec, 'template') !== undefined && memberAt(spec, 'replicas') !== 0)
    .map((object) => ({
      part: toDependency(object),
      names: itemsAt(object.spec, 'template', 'spec', 'containers').map(
        (one) => textMember(one, 'image') ?? '',
      ),
    }));
  const programs = lookUp(
    [
      ...workloads,
      ...charts.filter(({ part }) => valueAt(part.content, ['spec', 'values', 'replicaCount']) !== 0),
    ].flatMap(({ part, names }) => names.map((name) => ({ part, name: programName(name) }))),
    ({ name }) => name,
  );
  const ofKind = lookUp(objects, ({ kind }) => kind);
  const secrets = lookUp(SECRET_KINDS.flatMap(ofKind), secretNameOf);
  const program = (name: string): readonly BackupDependency[] => programs(name).map(({ part }) => part);
  const byPath = new Map<string, readonly BackupDependency[]>();
  return {
    ofKind,
    secrets,
    program,
    withValue: (path) => {
      const parts =
        byPath.get(path.source) ??
        charts
          .map(({ part }) => part)
          .filter(({ content }) => leavesOf(content).some(({ label, value }) => value && path.test(label)));
      byPath.set(path.source, parts);
      return parts;
    },
  };
}
