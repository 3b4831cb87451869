import type { Finding, ReferentKind } from '#core/kind/kind.ts';
import type { FieldPath, KubeObject } from '#core/object/object.ts';
import { keepsNothing } from '#core/run/gfs.ts';
import { zoneNameProblem } from '#core/time/zone-name.ts';
import { invalidField, pathText } from '#kubernetes/api/issue.ts';
import { readLabelSelector } from '#kubernetes/api/label-selector.ts';
import { PERSISTENT_VOLUME_CLAIM } from '#kubernetes/api/resources.ts';
import { parseSpec } from '#kubernetes/api/zod-findings.ts';
import { ADVICE } from './advice.ts';
import { foreignNamespace, repositoryOf } from './policy.ts';
import { CLUSTER_REPOSITORY, POLICY, REPOSITORY } from './resources.ts';
import { jitterFindings } from './rules.ts';
import {
  gfsRule,
  PolicySpec,
  type RepositoryRef,
  RepositorySpec,
  RetentionBlock,
  type Source,
} from './schema.ts';

function invalid(path: FieldPath, what: string, fix: string): Finding {
  return invalidField(path, `${pathText(path)}${what}`, fix);
}

function sourceFindings(source: Source, index: number): Finding[] {
  const path = ['spec', 'sources', index];
  const shapes = ['pvc', 'pvcSelector', 'nfs', 'stream'].filter((key) => source[key] !== undefined);
  const what =
    shapes.length === 0 ? ' has no pvc, pvcSelector, nfs or stream' : ` combines ${shapes.join(' and ')}`;
  const { issues } = readLabelSelector(source.pvcSelector?.labelSelector, [
    ...path,
    'pvcSelector',
    'labelSelector',
  ]);
  return [
    ...(shapes.length === 1 ? [] : [invalid(path, what, ADVICE.source)]),
    ...issues.map((issue) => invalid(issue.path, `: ${issue.message}`, ADVICE.selector)),
  ];
}

function checkPolicy(object: KubeObject): readonly Finding[] {
  const { spec, findings: problems } = parseSpec(PolicySpec, object);
  if (spec === undefined) return problems;
  const { repository, repositories, sources = [], retention } = spec;
  const { namespace } = object.metadata;
  const findings = [...sources.flatMap(sourceFindings), ...coverageFindings(sources, namespace)];
  const report = (field: string, what: string, fix: string) =>
    findings.push(invalid(['spec', field], what, fix));
  if (!repository && !repositories)
    report('repository', ' and spec.repositories are both missing', ADVICE.repositories);
  if (repository && repositories)
    report('repositories', ' cannot be combined with spec.repository', ADVICE.repositories);
  findings.push(...doubles(repositories ?? [], namespace ?? ''));
  if (retention && keepsNothing(gfsRule(retention))) report('retention', ' keeps nothing', ADVICE.retention);
  return findings;
}

/** Reports sources that no Snapshot would back up. */
function coverageFindings(sources: readonly Source[], namespace: string | undefined): Finding[] {
  const fansOut = sources.some(({ pvcSelector }) => pvcSelector !== undefined);
  return sources.flatMap((source, index): Finding[] => {
    const path = ['spec', 'sources', index];
    const foreign = namespace === undefined ? undefined : foreignNamespace(source, namespace);
    if (foreign !== undefined) {
      const what = ` names ${foreign}, but a backup can only mount PVCs in ${namespace}`;
      return [
        invalid([...path, 'pvcSelector', 'namespaceSelector', 'matchNames'], what, ADVICE.claimNamespace),
      ];
    }
    if (source.stream !== undefined && sources.length > 1)
      return [invalid(path, ' is a stream, which must be the only source of its policy', ADVICE.ownPolicy)];
    if (fansOut ? source.nfs === undefined : index === 0) return [];
    const why =
      'Kopiur backs up only PVCs if a policy has a pvcSelector, and otherwise only the first source';
    return [{ ...invalid(path, ' is never backed up', ADVICE.ownPolicy), severity: 'warning', why }];
  });
}

function doubles(refs: readonly RepositoryRef[], namespace: string): Finding[] {
  const keys = refs.map((ref) => repositoryOf(ref, namespace).key);
  return keys.flatMap((key, index) =>
    keys.indexOf(key) === index
      ? []
      : [invalid(['spec', 'repositories', index], ` duplicates ${key}`, ADVICE.double)],
  );
}

function checkRepository(object: KubeObject): readonly Finding[] {
  const { spec, findings } = parseSpec(RepositorySpec, object);
  if (spec === undefined) return findings;
  const { timezone, jitter } = spec.scheduleDefaults ?? {};
  const path = ['spec', 'scheduleDefaults'];
  const zone = timezone === undefined ? undefined : zoneNameProblem(timezone);
  return [
    ...(zone === undefined
      ? []
      : [invalid([...path, 'timezone'], `: ${zone.what}`, zone.fix ?? 'use an IANA time zone name')]),
    ...(jitter === undefined ? [] : jitterFindings(jitter, [...path, 'jitter'])),
  ];
}

const REPOSITORY_FIELDS = { 'spec.scheduleDefaults': ['timezone', 'jitter'] };

export const REFERENTS: readonly ReferentKind[] = [
  {
    resource: POLICY,
    knownFields: { 'spec.retention': Object.keys(RetentionBlock.shape) },
    check: checkPolicy,
  },
  { resource: REPOSITORY, knownFields: REPOSITORY_FIELDS, check: checkRepository },
  { resource: CLUSTER_REPOSITORY, knownFields: REPOSITORY_FIELDS, check: checkRepository },
  { resource: PERSISTENT_VOLUME_CLAIM, knownFields: {}, check: () => [] },
];
