import { describe, expect, test } from 'vitest';
import { BUNDLED_CRD_DIRECTORY, readDefinitions } from '#test/cluster/world/definitions.ts';
import { readDocuments } from '#test/system/examples/cluster-files.ts';
import { allRules, readYaml, ruleGroups } from './files.ts';
import { type MetricEntry, type ResourceEntry, resourceEntries } from './metric-names.ts';

interface Schema {
  readonly type?: string;
  readonly format?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
}

const definitions = await readDefinitions(BUNDLED_CRD_DIRECTORY);

function schemaOf({ groupVersionKind: { group, version, kind } }: ResourceEntry): Schema {
  const definition = definitions.find(
    ({ spec }) => spec.group === group && (spec.names as { readonly kind?: string }).kind === kind,
  );
  const served = definition?.spec.versions.find(({ name }) => name === version);
  if (served === undefined) throw new Error(`no definition of ${group}/${version} ${kind}`);
  return served.schema.openAPIV3Schema;
}

/** The schema at a path. Descends into the items of a list. */
function at(schema: Schema | undefined, path: readonly string[]): Schema | undefined {
  if (schema === undefined) return undefined;
  if (schema.items !== undefined) return at(schema.items, path);
  const [head, ...rest] = path;
  return head === undefined ? schema : at(schema.properties?.[head], rest);
}

/** The type of a field. CRDs do not describe metadata, so those types are fixed here. */
function kindOf(schema: Schema | undefined, path: readonly string[]): string {
  if (path[0] === 'metadata') return path[1] === 'creationTimestamp' ? 'date-time' : 'string';
  const { type, format } = at(schema, path) ?? {};
  return type === 'string' && format === 'date-time' ? format : (type ?? 'absent');
}

/** The field types that a metric name's suffix implies. */
function wanted(name: string): readonly string[] {
  if (name.endsWith('_timestamp_seconds')) return ['date-time'];
  if (name.endsWith('_suspended')) return ['boolean'];
  if (/_(bytes|failures)$/.test(name)) return ['integer'];
  return ['string'];
}

function pathsOf({ name, labelsFromPath, each }: MetricEntry) {
  const {
    path = [],
    valueFrom = [],
    labelsFromPath: inner = {},
  } = each.gauge ?? each.info ?? each.stateSet ?? {};
  const labels = Object.values(inner).map((label) => ({ path: [...path, ...label], kinds: ['string'] }));
  const outer = Object.values(labelsFromPath ?? {}).map((label) => ({ path: label, kinds: ['string'] }));
  // kube-state-metrics parses numbers and booleans in annotations.
  const kinds = path[1] === 'annotations' ? ['string'] : wanted(name);
  const value = each.info === undefined ? [{ path: [...path, ...valueFrom], kinds }] : [];
  return [...value, ...labels, ...outer];
}

const rows = resourceEntries().flatMap((entry) =>
  entry.metrics.map((metric) => ({ kind: entry.groupVersionKind.kind, name: metric.name, entry, metric })),
);

describe('the kube-state-metrics configuration', () => {
  test.each(rows)('reads $name of $kind from a CRD field of the right type', ({ entry, metric }) => {
    const schema = schemaOf(entry);
    for (const { path, kinds } of pathsOf(metric)) {
      expect({ path, kind: kindOf(schema, path) }).toEqual({ path, kind: kinds[0] });
    }
  });

  test.each(resourceEntries())(
    'gives $groupVersionKind.kind the common kind, namespace and name labels',
    (entry) => {
      const { commonLabels, labelsFromPath, metricNamePrefix, groupVersionKind } = entry;
      expect([metricNamePrefix, commonLabels]).toEqual(['minutehand', { kind: groupVersionKind.kind }]);
      expect(labelsFromPath).toMatchObject({
        namespace: ['metadata', 'namespace'],
        name: ['metadata', 'name'],
      });
      for (const path of Object.values(labelsFromPath)) expect(kindOf(schemaOf(entry), path)).toBe('string');
    },
  );

  test('comes with a role that can list and watch exactly the configured kinds', () => {
    const [role] = readDocuments('examples/monitoring/rbac.yaml');
    const rules = role?.['rules'] as readonly {
      readonly apiGroups: readonly string[];
      readonly resources: readonly string[];
      readonly verbs: readonly string[];
    }[];
    const granted = rules.flatMap(({ apiGroups, resources, verbs }) => {
      expect(verbs).toEqual(['list', 'watch']);
      return resources.map((resource) => `${resource}.${apiGroups[0]}`);
    });
    const read = resourceEntries().map(({ groupVersionKind: { group, kind } }) => {
      const definition = definitions.find(
        ({ spec }) => spec.group === group && (spec.names as { readonly kind?: string }).kind === kind,
      );
      return `${definition?.spec.names.plural}.${group}`;
    });
    const own = ['cronjobs.batch', 'customresourcedefinitions.apiextensions.k8s.io'];
    expect([...granted].sort()).toEqual([...read, ...own].sort());
  });
});

describe('the PrometheusRule', () => {
  test('has the same rules as rules.yaml', () => {
    expect(readYaml('prometheus-rule.yaml')).toMatchObject({
      apiVersion: 'monitoring.coreos.com/v1',
      kind: 'PrometheusRule',
      spec: { groups: ruleGroups() },
    });
    expect(allRules().length).toBeGreaterThan(20);
  });
});
