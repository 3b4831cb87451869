import type { Chart } from '#core/kind/backup-rules.ts';
import { type JsonLeaf, leavesOf, type UnresolvedInput } from '#core/model/unresolved.ts';
import { keyId, keyIn, keyText } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { CLAIM } from '#core/object/resource.ts';
import { looksLikeCron } from '#core/text/cron-pattern.ts';

/** A chart or other input that was not rendered, with what its values reveal about storage and backups. */
export interface UnrenderedInput extends Chart {
  readonly input: UnresolvedInput;
  /** Undefined if it can deploy to any namespace. */
  readonly namespace: string | undefined;
  /** The input can create other objects, as a HelmRelease or Kustomization does. */
  readonly deploys: boolean;
  /** The claims that it mounts, by the path of the value. */
  readonly claims: readonly (readonly [label: string, claim: ObjectKey])[];
  /** The paths of the values that request storage. */
  readonly storage: readonly string[];
  /**
   * The scope of the backup that the input seems to define. `dump` is a CronJob, which rarely backs up a plain
   * claim.
   */
  readonly backups: 'dump' | 'namespace' | 'cluster' | undefined;
  readonly mentions: (name: string) => boolean;
  /** Whether its values refer to the object. */
  readonly uses: (key: ObjectKey) => boolean;
  /** The names of its release and chart. Undefined if it is not a chart, and so can contain anything. */
  readonly chartNames: readonly string[] | undefined;
  /** The names that its values give to objects. */
  readonly objectNames: readonly string[];
}

const DELIVERY_GROUP = /fluxcd|^argoproj\.io$|^helm\.cattle\.io$/;
const SINGLE_OBJECT = ['unsupported-kind', 'unset-variable', 'unknown-variable'];
const REMOTE = ['other-repository', 'remote-base'];
const STORAGE = /(?:persist|storage|volumeClaim|pvc).*\.(?:size|storage)$|persistence\.enabled$/i;
const BACKUP_KIND = /\bkind: *["']?(?:SnapshotSchedule|ReplicationSource|ScheduledBackup|RecurringJob)\b/;
const BACKUP_WORD = /backup|snapshot|volsync|kopiur|k8up|velero|longhorn|recurringJob|\btrigger\b/i;
const CLUSTER_WIDE = /velero|longhorn|recurringJob/i;
const BACKUP_APP = /backup|volsync|kopiur|k8up|velero|longhorn/i;
const CHART_NAME = /(?:^|\.)(?:chart|releaseName|(?:full)?nameOverride)$/;
const OBJECT_NAME = /\.(?:metadata\.name|persistence\.(?:claimName|name)|forceRename)$/;

const HIDDEN_VALUES = /^valuesFrom\[.*\]\.data$|spec\.valuesFrom\[|\.valuesFile$|\.valueFiles\[/;

/** Returns a test for a field that names the object, such as `storageClassName: fast`. */
export function isReferenceTo({ kind, name }: ObjectKey): (leaf: JsonLeaf) => boolean {
  const word = kind.replace(/^(?:Persistent)?Volume/, '').toLowerCase();
  return ({ label, value }) => value === name && label.toLowerCase().includes(word);
}

function textsOfLeaves(leaves: readonly JsonLeaf[], pattern: RegExp): readonly string[] {
  return leaves.flatMap(({ label, value }) =>
    typeof value === 'string' && pattern.test(label) ? value : [],
  );
}

function chartNamesOf(
  { object, reason, chart }: UnresolvedInput,
  leaves: readonly JsonLeaf[],
): UnrenderedInput['chartNames'] {
  if (reason !== 'remote-chart' && object?.kind !== 'HelmRelease') return undefined;
  return [object?.name, chart, ...textsOfLeaves(leaves, CHART_NAME)].flatMap((name) => name || []);
}

/** The label of each block of values that requests a volume. */
export function storageBlocks(leaves: readonly JsonLeaf[]): readonly string[] {
  const parentOf = (label: string): string => label.slice(0, label.lastIndexOf('.') + 1);
  const unused = leaves
    .filter(({ label, value }) => (value ? /\.existingClaim$/ : /\.enabled$/).test(label))
    .map(({ label }) => parentOf(label));
  const paths = leaves
    .filter(
      ({ label, value }) => value && STORAGE.test(label) && !unused.some((one) => label.startsWith(one)),
    )
    .map(({ label }) => label.replace(/(?:\.spec)?(?:\.resources\.requests)?\.\w+$/, ''));
  return [...new Set(paths)];
}

function storagePaths(leaves: readonly JsonLeaf[]): readonly string[] {
  const paths = storageBlocks(leaves).map((label) => label.replace(/^.*?\bvalues(?:Inline|Object)?\./, ''));
  return [...new Set(paths)];
}

function backupScope(
  { object, reason }: UnresolvedInput,
  leaves: readonly JsonLeaf[],
): UnrenderedInput['backups'] {
  // The contents of another repository are unknown, so guess from its name and URL.
  const address = [object?.name, ...textsOfLeaves(leaves, /\.(?:path|url|repoURL)$/)].join(' ');
  if (reason === 'other-repository' && BACKUP_APP.test(address))
    return CLUSTER_WIDE.test(address) ? 'cluster' : 'namespace';
  const texts = leaves.flatMap(({ label, value }) => {
    const kind = BACKUP_KIND.exec(label.endsWith('kind') ? `kind: ${value}` : String(value));
    if (kind) return kind[0];
    const text = `${object?.kind} ${object?.name} ${label}`;
    return (looksLikeCron(value) || /\.(?:schedule|cron)$/.test(label)) && BACKUP_WORD.test(text) ? text : [];
  });
  if (texts.length === 0) return undefined;
  if (texts.every((text) => /cronjob/i.test(text))) return 'dump';
  return texts.some((text) => CLUSTER_WIDE.test(text)) ? 'cluster' : 'namespace';
}

export function inspectUnrendered(input: UnresolvedInput): UnrenderedInput {
  const { object, reason, file, content } = input;
  const leaves = leavesOf(content);
  const setting = (label: string): string | undefined =>
    leaves.find((leaf) => leaf.label === label && leaf.value)?.value?.toString();
  const deploys =
    object === undefined || DELIVERY_GROUP.test(object.group) || !SINGLE_OBJECT.includes(reason);
  const isLocal = !deploys || object?.kind === 'HelmRelease';
  const namespace = setting('spec.targetNamespace') ?? (isLocal ? object?.namespace || 'default' : undefined);
  const release = setting('spec.releaseName') ?? object?.name ?? file;
  const mounted = leaves
    .filter(({ label, value }) => label.endsWith('.existingClaim') && typeof value === 'string')
    .map(({ label, value }) => ({
      label,
      name: String(value).replace(/\{\{ *\.Release\.Name *\}\}/, release),
    }))
    .filter(({ name }) => /^[a-z\d][a-z\d.-]*$/.test(name));
  const isMounted = (claim: string): boolean => mounted.some(({ name }) => name === claim);
  const chartNames = chartNamesOf(input, leaves);
  return {
    input,
    name: object === undefined ? file : keyText(object),
    namespace,
    destination: namespace ?? setting('spec.destination.namespace'),
    deploys,
    claims:
      namespace === undefined ? [] : mounted.map(({ label, name }) => [label, keyIn(CLAIM, namespace, name)]),
    storage: deploys ? storagePaths(leaves) : [],
    backups: reason === 'unset-variable' ? undefined : backupScope(input, leaves),
    mentions: (name) => `-${name}-`.includes(`-${release}-`) || isMounted(name),
    uses: (key) => (key.kind === CLAIM.kind && isMounted(key.name)) || leaves.some(isReferenceTo(key)),
    chartNames,
    programs: deploys ? (chartNames ?? [object?.name ?? '']) : [],
    leaves,
    hasHiddenValues: chartNames === undefined || leaves.some(({ label }) => HIDDEN_VALUES.test(label)),
    objectNames: textsOfLeaves(leaves, OBJECT_NAME),
  };
}

export function canDeployToNamespace({ namespace }: UnrenderedInput, key: ObjectKey): boolean {
  return namespace === undefined || namespace === key.namespace || key.namespace === '';
}

/** Whether there is evidence that the input creates the object, such as a word that their names share. */
export function evidentlyCreates(hidden: UnrenderedInput, key: ObjectKey): boolean {
  if (hidden.input.id === keyId(key)) return true;
  if (!hidden.deploys || !canDeployToNamespace(hidden, key)) return false;
  if (hidden.objectNames.includes(key.name)) return true;
  if (key.kind !== CLAIM.kind) return sharesWord(hidden, key);
  const isMounted = hidden.claims.some(([, { name }]) => name === key.name);
  return !isMounted && hidden.storage.length > 0 && sharesWord(hidden, key);
}

function sharesWord({ chartNames, input }: UnrenderedInput, { name }: ObjectKey): boolean {
  const words = name.split('-');
  return (chartNames ?? [input.object?.name ?? '']).some((one) =>
    one.split('-').some((word) => words.includes(word)),
  );
}

/** Whether the input probably creates something that a backup refers to. An app's chart rarely creates backup storage. */
export function likelyCreates(hidden: UnrenderedInput, key: ObjectKey): boolean {
  if (key.kind === CLAIM.kind) return mayCreate(hidden, key);
  if (hidden.input.id === keyId(key)) return true;
  if (!hidden.deploys || !canDeployToNamespace(hidden, key)) return false;
  if (hidden.chartNames === undefined) return hidden.destination === key.namespace || sharesWord(hidden, key);
  if (hidden.objectNames.includes(key.name)) return true;
  if (key.kind === 'Secret') return hidden.chartNames.includes(key.name);
  return (
    /Class$|^Service$/.test(key.kind) && sharesWord(hidden, { ...key, name: key.name.replace(/\bcsi\b/, '') })
  );
}

export function mayCreate(hidden: UnrenderedInput, key: ObjectKey): boolean {
  if (evidentlyCreates(hidden, key)) return true;
  if (!hidden.deploys || !canDeployToNamespace(hidden, key) || hidden.input.reason === 'missing-path')
    return false;
  const isClaim = key.kind === CLAIM.kind;
  // A name that ends in a number may be a replica's claim, created by an operator that the chart installs.
  if (isClaim && /-\d+$/.test(key.name)) return true;
  if (hidden.chartNames === undefined)
    // Most remote manifests install CRDs or operators.
    return (
      !REMOTE.includes(hidden.input.reason) || hidden.destination === key.namespace || sharesWord(hidden, key)
    );
  // The defaults of a chart can request storage, unless its values supply the claims.
  return isClaim && hidden.claims.length === 0 && sharesWord(hidden, key);
}
