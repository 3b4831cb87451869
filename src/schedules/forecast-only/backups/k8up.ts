import {
  type BackupCaveat,
  type BackupRecord,
  type Inventory,
  isUncertain,
  KEEP_ALL,
  type KeepRule,
} from '#core/kind/backup-rules.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { CLAIM, resourceType } from '#core/object/resource.ts';
import { readLabelSelector } from '#kubernetes/api/label-selector.ts';
import { POD } from '#kubernetes/api/resources.ts';
import { readPath, timeAt } from '#schedules/operators/forecast/paths.ts';
import type { BackupDeclaration } from '#schedules/operators/references/declaration.ts';
import { periodPaths, readKeepRule } from '#schedules/operators/references/keep-rule.ts';
import type { ReferenceRule } from '#schedules/operators/references/resolve.ts';
import { findOperator, parseGoBool, valuesAt } from './cluster-facts.ts';

const ANNOTATION = 'k8up.io/backup';
const ARGUMENTS = 'k8up.io/backup-restic-args';
const SKIP = { variable: 'BACKUP_SKIP_WITHOUT_ANNOTATION', value: 'k8up.skipWithoutAnnotation' };

/** Checks whether the operator backs up claims without the annotation. */
function withoutAnnotation(inventory: Inventory): BackupCaveat {
  const value = findOperator(inventory, 'k8up', 'operator')?.setting(SKIP);
  if (value === undefined)
    return {
      doubt: `the operator's ${SKIP.variable} is not known; annotate the claim with ${ANNOTATION}: "true"`,
    };
  return parseGoBool(value)
    ? { obstacle: `the operator skips claims without the annotation ${ANNOTATION}` }
    : {};
}

function claimCaveat(claim: KubeObject, fallback: BackupCaveat): BackupCaveat {
  const annotation = claim.metadata.annotations?.[ANNOTATION];
  if (isUncertain(annotation)) return { doubt: `${ANNOTATION} has an unknown variable` };
  if (annotation !== undefined)
    return parseGoBool(annotation) ? {} : { obstacle: `the annotation ${ANNOTATION} excludes the claim` };
  const modes = valuesAt(claim, 'spec.accessModes');
  if (modes.length === 0 || isUncertain(modes))
    return { doubt: 'the access modes of the claim are not known' };
  return modes.includes('ReadWriteOnce') || modes.includes('ReadWriteMany')
    ? fallback
    : { obstacle: `it skips a ${modes[0]} claim without the annotation ${ANNOTATION}` };
}

function isJsonOfStrings(text: string): boolean {
  try {
    return [JSON.parse(text)].flat().every((one) => typeof one === 'string');
  } catch {
    return false;
  }
}

/** The operator skips a claim whose arguments it cannot parse, and the Backup still succeeds. */
function argumentsCaveat({ metadata }: KubeObject): BackupCaveat {
  const text = metadata.annotations?.[ARGUMENTS];
  if (text === undefined || isJsonOfStrings(text)) return {};
  return isUncertain(text)
    ? { doubt: `${ARGUMENTS} has an unknown variable` }
    : { obstacle: `it skips the claim, because the annotation ${ARGUMENTS} is not a JSON list of strings` };
}

/** After each backup, K8up mirrors the repository's snapshots as objects. Each has the directory of one claim. */
function readSnapshot(snapshot: KubeObject): BackupRecord | undefined {
  const at = timeAt(snapshot, 'spec.date');
  const paths = valuesAt(snapshot, 'spec.paths').map(String);
  return at && { at, includes: ({ metadata }) => paths.some((path) => path.endsWith(`/${metadata.name}`)) };
}

function backendReferences(at: string): readonly ReferenceRule[] {
  const secrets = ['s3[]', 'gcs[]', 'azure[]', 'b2[]', 'rest[]', 'envFrom[].secretRef'];
  return [
    { role: 'secret', path: `${at}.repoPasswordSecretRef` },
    ...secrets.map((field): ReferenceRule => ({ role: 'secret', path: `${at}.${field}.name` })),
    { role: 'endpoint', path: `${at}.s3.endpoint` },
    { role: 'endpoint', path: `${at}.rest.url` },
  ];
}

/** A prune keeps 14 daily backups unless `keepDaily` is positive. */
function keeps(schedule: KubeObject): KeepRule | undefined {
  if (!readPath(schedule, 'spec.prune.schedule')) return schedule.kind === 'Schedule' ? KEEP_ALL : undefined;
  const at = (name: string): string =>
    `spec.prune.retention.keep${name.charAt(0).toUpperCase()}${name.slice(1)}`;
  const rule = readKeepRule(schedule, { ...periodPaths(at), latest: at('last') });
  return rule && { ...rule, keepDaily: rule.keepDaily || 14 };
}

export const K8UP_BACKUP: BackupDeclaration = {
  keeps,
  references: [
    { role: 'operator', program: 'k8up' },
    { role: 'location', what: 'backend', fields: ['spec.backup.backend', 'spec.backend'] },
    { role: 'location', kind: CLAIM.kind, path: 'spec.backup.volumes[].persistentVolumeClaim.claimName' },
    ...backendReferences('spec.backup.backend'),
    ...backendReferences('spec.backend').map((rule) => ({
      ...rule,
      unless: [{ path: 'spec.backup.backend' }],
    })),
  ],
  types: [POD],
  trigger: 'backup',
  records: { type: resourceType('k8up.io', 'v1', 'Snapshot', 'snapshots'), read: readSnapshot },
  sources: (schedule, inventory) => {
    if (readPath(schedule, 'spec.backup.schedule') === undefined) return [];
    const selectors = valuesAt(schedule, 'spec.backup.labelSelectors');
    const matchers = selectors.map((selector) => readLabelSelector(selector, []).matches);
    const matches = ({ metadata }: KubeObject): boolean =>
      matchers.length === 0 || matchers.some((one) => one(metadata.labels ?? {}));
    const fallback = withoutAnnotation(inventory);
    return inventory.list(CLAIM, schedule.metadata.namespace ?? '').flatMap((claim) => {
      const key = keyOf(claim);
      if (isUncertain(selectors)) return { key, doubt: 'its selector has an unknown variable' };
      const own = matches(claim) ? { ...argumentsCaveat(claim), ...claimCaveat(claim, fallback) } : undefined;
      const isDumped = inventory
        .mountsOf(claim)
        .some(
          ({ pod, state }) =>
            state === 'running' && matches(pod) && pod.metadata.annotations?.['k8up.io/backupcommand'],
        );
      if (isDumped && (own === undefined || own.obstacle))
        return { key, doubt: "it saves the output of the pod's backup command, not the claim" };
      return own ? { key, ...own } : [];
    });
  },
};
