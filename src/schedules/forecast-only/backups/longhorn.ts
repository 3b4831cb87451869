import { type BackupSource, type Inventory, isUncertain } from '#core/kind/backup-rules.ts';
import { PERSISTENT_VOLUME, STORAGE_CLASS, type Storage, storageOf } from '#core/kind/claim-storage.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { CLAIM, resourceType } from '#core/object/resource.ts';
import { memberAt, textMember, textMembers } from '#core/object/value-at.ts';
import { isVolumeInJob, VOLUME } from '#schedules/forecast-only/longhorn.ts';
import { readPath, timeAt } from '#schedules/operators/forecast/paths.ts';
import type { BackupDeclaration } from '#schedules/operators/references/declaration.ts';
import { orDefault, readKeepRule } from '#schedules/operators/references/keep-rule.ts';
import { chartValue, classText } from './cluster-facts.ts';

type Labels = Readonly<Record<string, string>>;
type Selection = Omit<BackupSource, 'key'> | undefined;

const DRIVER = 'driver.longhorn.io';
const SOURCE_LABEL = 'recurring-job.longhorn.io/source';
const DETACHED = 'allow-recurring-job-while-volume-detached';
const SETTING = { group: 'longhorn.io', kind: 'Setting' };
const DEFAULTS = { group: '', kind: 'ConfigMap', text: 'longhorn-default-' };
const BACKUP_TASK = /^backup(?:-force-create)?$/;
const JOB_LABEL = /^recurring-job(?:-group)?\.longhorn\.io\//;

/** A system backup ignores groups, and includes the data of all volumes unless its policy is `disabled`. */
function isSystemBackup(job: KubeObject): boolean {
  return readPath(job, 'spec.task') === 'system-backup';
}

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
  return isLikely ? { doubt: `${what} is not in the manifests`, isUnlikely: !isChosen } : undefined;
}

/** Predicts the labels of the Volume that Longhorn will create for the claim. */
function predict(job: KubeObject, claim: KubeObject, inventory: Inventory): Selection {
  const storage = storageOf(claim, inventory);
  const { storageClass, driver } = storage;
  if (![undefined, DRIVER].includes(driver) && !isUncertain(driver)) return undefined;
  if (isSystemBackup(job)) return judgePrediction(true, true, storage);
  const own = claimLabels(claim);
  const labels = own ?? classLabels(storageClass);
  if (labels === undefined || isUncertain([Object.keys(labels), readPath(job, 'spec.groups') ?? null]))
    return { doubt: 'the groups of the job or of the volume are not known' };
  const selection = judgePrediction(isVolumeInJob(withDefaultGroup(labels), job), own !== undefined, storage);
  // The values of Longhorn's chart can give its StorageClass other jobs than the default group.
  const hasSelector = (): boolean =>
    inventory.charts.some((chart) => chartValue(chart, 'recurringJobSelector.enable') === 'true');
  return selection?.isUnlikely && hasSelector() ? { ...selection, isUnlikely: false } : selection;
}

function backsUpDetached({ declared, charts }: Inventory): boolean {
  const texts = (declared(DEFAULTS) ?? []).flatMap((one) =>
    Object.values(textMembers(readPath(one, 'data'))),
  );
  return (
    declared(SETTING)?.some((one) => one.metadata.name === DETACHED && readPath(one, 'value') === 'true') ||
    texts.some((text) => new RegExp(`${DETACHED}"?: *["']?true`).test(text)) ||
    charts.some((chart) => chartValue(chart, 'allowRecurringJobWhileVolumeDetached') === 'true')
  );
}

/** A volume is attached only while a pod runs, and a RecurringJob skips a detached volume by default. */
function detachedCaveat(claim: KubeObject, inventory: Inventory): Selection {
  const mounts = inventory.mountsOf(claim);
  const isDetached =
    mounts.some(({ state }) => state === 'job') &&
    mounts.every(({ state }) => state === 'job' || state === 'notRunning') &&
    !inventory.hasHiddenPod(claim);
  return isDetached && !backsUpDetached(inventory)
    ? { doubt: `only Jobs mount the claim, and ${DETACHED} is off`, isUnlikely: true }
    : undefined;
}

function judgeVolume(job: KubeObject, claim: KubeObject, volume: KubeObject): Selection {
  const labels = withDefaultGroup(claimLabels(claim) ?? volume.metadata.labels ?? {});
  if (!isSystemBackup(job) && !isVolumeInJob(labels, job)) return undefined;
  if (readPath(volume, 'status.robustness') === 'faulted') return { obstacle: 'the volume is faulted' };
  return { lastSuccess: timeAt(volume, 'status.lastBackupAt') ?? null };
}

function select(job: KubeObject, claim: KubeObject, inventory: Inventory): Selection {
  const handle = storageOf(claim, inventory).volume;
  const name = (handle && readPath(handle, 'spec.csi.volumeHandle')) ?? textMember(claim.spec, 'volumeName');
  const volume = inventory.find(VOLUME, job.metadata.namespace ?? '', String(name ?? ''));
  if (volume) return judgeVolume(job, claim, volume);
  const selection = inventory.isLive ? undefined : predict(job, claim, inventory);
  return selection && !isSystemBackup(job) ? (detachedCaveat(claim, inventory) ?? selection) : selection;
}

/** Each volume names its target. A system backup uses the default one. */
function targetsOfJob(
  targets: readonly KubeObject[],
  job: KubeObject,
  { list }: Inventory,
): readonly KubeObject[] {
  const names = isSystemBackup(job)
    ? ['default']
    : list(VOLUME, job.metadata.namespace ?? '')
        .filter(({ metadata }) => isVolumeInJob(metadata.labels ?? {}, job))
        .map((volume) => readPath(volume, 'spec.backupTargetName') ?? 'default');
  return targets.filter(({ metadata }) => names.includes(metadata.name));
}

export const LONGHORN_BACKUP: BackupDeclaration = {
  keeps: (job) => {
    if (!/backup|^snapshot(?!-cleanup)/.test(String(readPath(job, 'spec.task')))) return undefined;
    const isByAge = readPath(job, 'spec.retentionPolicy') === 'age-based';
    const rule = readKeepRule(job, isByAge ? { age: 'spec.retainAge' } : { latest: 'spec.retain' });
    return orDefault(rule, { keepLatest: 1 });
  },
  references: [
    { role: 'operator', program: 'longhorn' },
    {
      role: 'location',
      what: 'backup target',
      kind: 'BackupTarget',
      matches: /^spec\.backupTargetURL=/,
      or: [
        { ...SETTING, matches: /^value=(?:s3|nfs|cifs|azblob):/ },
        { ...DEFAULTS, matches: /(?:^|=)\W*backup-target"?: *["']?\w/m },
        { values: /\.backupTarget=/ },
      ],
      outage: {
        tests: [{ path: 'status.conditions[]', has: { type: 'Unavailable', status: 'True' } }],
        choose: targetsOfJob,
      },
      when: [{ path: 'spec.task', is: ['backup', 'backup-force-create', 'system-backup'] }],
    },
    { role: 'secret', in: ['BackupTarget'], path: 'spec.credentialSecret' },
    {
      role: 'endpoint',
      in: ['BackupTarget'],
      path: 'spec.backupTargetURL',
      unless: [{ path: 'spec.credentialSecret' }],
    },
  ],
  types: [VOLUME, STORAGE_CLASS, PERSISTENT_VOLUME],
  storage: { types: [resourceType('longhorn.io', 'v1beta2', 'BackupTarget', 'backuptargets')] },
  isClusterWide: true,
  sources: (job, inventory) => {
    const task = String(readPath(job, 'spec.task'));
    const isLocal = /^snapshot(?:-force-create)?$/.test(task);
    const policy = isSystemBackup(job) ? readPath(job, 'spec.parameters.volume-backup-policy') : 'disabled';
    if (!isLocal && !BACKUP_TASK.test(task) && !isUncertain(task) && policy === 'disabled') return [];
    return inventory.list(CLAIM).flatMap((claim) => {
      const selection = select(job, claim, inventory);
      if (selection === undefined || (isLocal && selection.doubt)) return [];
      const key = keyOf(claim);
      if (isLocal) return { key, obstacle: 'its snapshots stay on the volume' };
      if (isSystemBackup(job) && policy !== 'always')
        return { key, doubt: 'its volume-backup-policy is not always', isUnlikely: true };
      return isUncertain(task) ? { key, doubt: 'its task has an unknown variable' } : { key, ...selection };
    });
  },
};
