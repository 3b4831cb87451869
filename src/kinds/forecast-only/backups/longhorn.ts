import { readPath, timeAt } from '#api/forecast/paths.ts';
import {
  type BackupRules,
  type BackupSource,
  CLAIM,
  type Inventory,
  isUncertain,
} from '#core/kind/backup-rules.ts';
import { textMember, textMembers } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { memberAt } from '#core/object/value-at.ts';
import { isSelected, VOLUME } from '#kinds/forecast-only/longhorn.ts';
import { classText, PERSISTENT_VOLUME, STORAGE_CLASS, type Storage, storageOf } from './cluster-facts.ts';

type Labels = Readonly<Record<string, string>>;
type Selection = Omit<BackupSource, 'key'> | undefined;

const DRIVER = 'driver.longhorn.io';
const SOURCE_LABEL = 'recurring-job.longhorn.io/source';
const TARGET_LINE = /^\W*backup-target"?: *["']?\w/m;
const JOB_LABEL = /^recurring-job(?:-group)?\.longhorn\.io\//;

/** Converts the parameter `recurringJobSelector`. Undefined if it is not a JSON list. */
function classLabels(storageClass: KubeObject | undefined): Labels | undefined {
  const text = storageClass && readPath(storageClass, 'parameters.recurringJobSelector');
  try {
    return Object.fromEntries(
      JSON.parse(String(text ?? '[]')).map((one: Labels) => [
        `recurring-job${memberAt(one, 'isGroup') === true ? '-group' : ''}.longhorn.io/${one['name']}`,
        'enabled',
      ]),
    );
  } catch {
    return undefined;
  }
}

/** The labels of a claim replace those of its Volume only with the source label. */
function claimLabels({ metadata: { labels } }: KubeObject): Labels | undefined {
  return labels?.[SOURCE_LABEL] === 'enabled' ? labels : undefined;
}

function withDefaultGroup(labels: Labels): Labels {
  const hasJob = Object.keys(labels).some((key) => key !== SOURCE_LABEL && JOB_LABEL.test(key));
  return hasJob ? labels : { 'recurring-job-group.longhorn.io/default': 'enabled' };
}

function judgePrediction(
  isChosen: boolean,
  hasOwnLabels: boolean,
  { className, volume, driver }: Storage,
): Selection {
  // Longhorn itself creates the class `longhorn`, with parameters that manifests do not show.
  const isKnown = hasOwnLabels ? driver === DRIVER || className === 'longhorn' : driver === DRIVER && !volume;
  if (isKnown) return isChosen ? {} : undefined;
  const isLikely = isChosen || (!hasOwnLabels && (driver ?? className)?.includes('longhorn'));
  const what = volume ? 'its Longhorn Volume' : classText(className);
  return isLikely ? { doubt: `${what} is not in the manifests` } : undefined;
}

/** Predicts the labels of the Volume that Longhorn will create for the claim. */
function predict(job: KubeObject, claim: KubeObject, inventory: Inventory): Selection {
  const storage = storageOf(claim, inventory);
  const { storageClass, driver } = storage;
  if (![undefined, DRIVER].includes(driver) && !isUncertain(driver)) return undefined;
  const own = claimLabels(claim);
  const labels = own ?? classLabels(storageClass);
  if (labels === undefined || isUncertain([Object.keys(labels), readPath(job, 'spec.groups') ?? null]))
    return { doubt: 'the groups of the job or of the volume are not known' };
  return judgePrediction(isSelected(withDefaultGroup(labels), job), own !== undefined, storage);
}

function select(job: KubeObject, claim: KubeObject, inventory: Inventory): Selection {
  const handle = storageOf(claim, inventory).volume;
  const name = (handle && readPath(handle, 'spec.csi.volumeHandle')) ?? textMember(claim.spec, 'volumeName');
  const volume = inventory.find(VOLUME, job.metadata.namespace ?? '', String(name ?? ''));
  if (volume === undefined) return inventory.isLive ? undefined : predict(job, claim, inventory);
  if (!isSelected(withDefaultGroup(claimLabels(claim) ?? volume.metadata.labels ?? {}), job))
    return undefined;
  if (readPath(volume, 'status.robustness') === 'faulted') return { obstacle: 'the volume is faulted' };
  return { lastSuccess: timeAt(volume, 'status.lastBackupAt') ?? null };
}

export const LONGHORN_RULES: BackupRules = {
  operator: 'longhorn',
  storage: {
    kinds: ['BackupTarget', 'Setting', 'ConfigMap/longhorn-default-'],
    find: (_, { ofKind, hasValue }) => {
      const isDefined =
        ofKind('BackupTarget').some((one) => readPath(one, 'spec.backupTargetURL')) ||
        ofKind('Setting').some((one) => one.metadata.name === 'backup-target' && readPath(one, 'value')) ||
        ofKind('ConfigMap').some((one) =>
          Object.values(textMembers(readPath(one, 'data')) ?? {}).some((text) => TARGET_LINE.test(text)),
        ) ||
        hasValue(/\.backupTarget$/);
      return isDefined ? 'the backup target' : undefined;
    },
  },
  types: [VOLUME, STORAGE_CLASS, PERSISTENT_VOLUME],
  isClusterWide: true,
  sources: (job, inventory) => {
    const task = String(readPath(job, 'spec.task'));
    const isLocal = /^snapshot(?:-force-create)?$/.test(task);
    if (!isLocal && !/^backup(?:-force-create)?$/.test(task) && !isUncertain(task)) return [];
    return inventory.list(CLAIM).flatMap((claim) => {
      const selection = select(job, claim, inventory);
      if (selection === undefined || (isLocal && selection.doubt)) return [];
      const key = keyOf(claim);
      if (isLocal) return { key, obstacle: 'its snapshots stay on the volume' };
      return isUncertain(task) ? { key, doubt: 'its task has an unknown variable' } : { key, ...selection };
    });
  },
};
