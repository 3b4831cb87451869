import { readPath, timeAt } from '#api/forecast/paths.ts';
import {
  type BackupRules,
  type BackupSource,
  CLAIM,
  type Inventory,
  isUncertain,
  type ManifestLookup,
  type Requirements,
  toDependency,
} from '#core/kind/backup-rules.ts';
import { textMember, textMembers } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { memberAt } from '#core/object/value-at.ts';
import { isVolumeInJob, VOLUME } from '#kinds/forecast-only/longhorn.ts';
import { classText, PERSISTENT_VOLUME, STORAGE_CLASS, type Storage, storageOf } from './cluster-facts.ts';

type Labels = Readonly<Record<string, string>>;
type Selection = Omit<BackupSource, 'key'> | undefined;

const DRIVER = 'driver.longhorn.io';
const SOURCE_LABEL = 'recurring-job.longhorn.io/source';
const TARGET_LINE = /^\W*backup-target"?: *["']?\w/m;
const BACKUP_TASK = /^backup(?:-force-create)?$/;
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

/** Returns the claim's labels if its source label makes them override those of its Longhorn Volume. */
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
  return judgePrediction(isVolumeInJob(withDefaultGroup(labels), job), own !== undefined, storage);
}

function select(job: KubeObject, claim: KubeObject, inventory: Inventory): Selection {
  const handle = storageOf(claim, inventory).volume;
  const name = (handle && readPath(handle, 'spec.csi.volumeHandle')) ?? textMember(claim.spec, 'volumeName');
  const volume = inventory.find(VOLUME, job.metadata.namespace ?? '', String(name ?? ''));
  if (volume === undefined) return inventory.isLive ? undefined : predict(job, claim, inventory);
  if (!isVolumeInJob(withDefaultGroup(claimLabels(claim) ?? volume.metadata.labels ?? {}), job))
    return undefined;
  if (readPath(volume, 'status.robustness') === 'faulted') return { obstacle: 'the volume is faulted' };
  return { lastSuccess: timeAt(volume, 'status.lastBackupAt') ?? null };
}

function requirements(job: KubeObject, { ofKind, withValue }: ManifestLookup): Requirements {
  if (!BACKUP_TASK.test(String(readPath(job, 'spec.task')))) return {};
  const dataOf = (one: KubeObject): Readonly<Record<string, string>> =>
    textMembers(readPath(one, 'data')) ?? {};
  const objects = [
    ...ofKind('BackupTarget').filter((one) => readPath(one, 'spec.backupTargetURL')),
    ...ofKind('Setting').filter((one) => one.metadata.name === 'backup-target' && readPath(one, 'value')),
    ...ofKind('ConfigMap').filter((one) => Object.values(dataOf(one)).some((text) => TARGET_LINE.test(text))),
  ];
  const parts = [
    ...objects.map((one) => toDependency(one, [one.spec ?? null, dataOf(one)])),
    ...withValue(/\.backupTarget$/),
  ];
  return { target: { what: 'its backup target', parts } };
}

export const LONGHORN_RULES: BackupRules = {
  operator: 'longhorn',
  needs: { kinds: ['BackupTarget', 'Setting', 'ConfigMap/longhorn-default-'], of: requirements },
  types: [VOLUME, STORAGE_CLASS, PERSISTENT_VOLUME],
  isClusterWide: true,
  sources: (job, inventory) => {
    const task = String(readPath(job, 'spec.task'));
    const isLocal = /^snapshot(?:-force-create)?$/.test(task);
    if (!isLocal && !BACKUP_TASK.test(task) && !isUncertain(task)) return [];
    return inventory.list(CLAIM).flatMap((claim) => {
      const selection = select(job, claim, inventory);
      if (selection === undefined || (isLocal && selection.doubt)) return [];
      const key = keyOf(claim);
      if (isLocal) return { key, obstacle: 'its snapshots stay on the volume' };
      return isUncertain(task) ? { key, doubt: 'its task has an unknown variable' } : { key, ...selection };
    });
  },
};
