import { readPath } from '#api/forecast/paths.ts';
import { readLabelSelector } from '#api/label-selector.ts';
import { POD } from '#api/resources.ts';
import {
  type BackupCaveat,
  type BackupRules,
  CLAIM,
  type Inventory,
  isUncertain,
  toDependency,
} from '#core/kind/backup-rules.ts';
import { textMember } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { memberAt } from '#core/object/value-at.ts';
import { findOperator, parseGoBool, secretRequirement, valuesAt } from './cluster-facts.ts';

const ANNOTATION = 'k8up.io/backup';
const BACKENDS = ['spec.backup.backend', 'spec.backend'];
const SKIP_SETTING = 'BACKUP_SKIP_WITHOUT_ANNOTATION';

/** Checks whether the operator backs up claims without the annotation, which depends on its environment. */
function withoutAnnotation(inventory: Inventory): BackupCaveat {
  const container = findOperator(inventory, 'k8up', 'operator')?.container;
  const entry = [memberAt(container, 'env')].flat().find((one) => textMember(one, 'name') === SKIP_SETTING);
  const value = entry ? textMember(entry, 'value') : memberAt(container, 'envFrom') ? undefined : 'false';
  if (container === undefined || value === undefined || isUncertain(value))
    return {
      doubt: `the operator's ${SKIP_SETTING} is not known; annotate the claim with ${ANNOTATION}: "true"`,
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

export const K8UP_RULES: BackupRules = {
  operator: 'k8up',
  needs: {
    kinds: [],
    of: (schedule, declared) => ({
      ...secretRequirement(
        schedule,
        declared,
        BACKENDS.map((path) => `${path}.repoPasswordSecretRef.name`),
      ),
      backend: {
        what: 'its backend',
        parts: BACKENDS.some((path) => readPath(schedule, path)) ? [toDependency(schedule)] : [],
      },
    }),
  },
  types: [POD],
  trigger: 'backup',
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
      const own = matches(claim) ? claimCaveat(claim, fallback) : undefined;
      const isDumped = inventory
        .mountsOf(claim)
        .some(({ pod }) => matches(pod) && pod.metadata.annotations?.['k8up.io/backupcommand']);
      if (isDumped && (own === undefined || own.obstacle))
        return { key, doubt: "it saves the output of the pod's backup command, not the claim" };
      return own ? { key, ...own } : [];
    });
  },
};
