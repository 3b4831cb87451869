/** Checks what the suggested Plans need: their class, and the Secrets and the permission of their namespace. */

import { type Resolution, resolveBackupClass } from '#backups/api/backup-class.ts';
import {
  DEFAULT_ENCRYPTION_SECRET,
  endsEncryption,
  requiredEncryptionSecret,
} from '#backups/api/parameters.ts';
import { BACKUP_CLASS, JOB_DRIVER_GROUP } from '#backups/api/resources.ts';
import { STOP_ANNOTATION } from '#backups/api/stop-annotation.ts';
import { engineIn, engineOf } from '#backups/database/engine.ts';
import { storageSecretOf } from '#backups/storage/bucket.ts';
import { isFilesClass, type Parameters, SWITCH_TO_FILES } from '#backups/storage/formats.ts';
import { keyText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { CLAIM } from '#core/object/resource.ts';
import { forbiddenJobsProblem, forbidsJobsIn, schedulerFor } from '#health/next-run/scheduler.ts';
import { type Choice, FILES_CLASS, type Refusal, type SuggestInput } from './suggestion.ts';

function entryOf({ className, application }: Choice, { inventory }: SuggestInput): Resolution {
  return resolveBackupClass(inventory.referents.find(BACKUP_CLASS, '', className), application);
}

function isShipped({ className }: Pick<Choice, 'className'>, entry: Resolution): boolean {
  if (entry.state !== 'matched' || entry.strategyRef.apiGroup !== JOB_DRIVER_GROUP) return false;
  if (className === FILES_CLASS) return isFilesClass(entry.parameters);
  return engineOf(entry.strategyRef.name, entry.parameters, 'dump').engine === engineIn(className);
}

/** A class of the chosen name can be the user's own, with other commands. */
export function classRefusal(choice: Choice, input: SuggestInput): Refusal | undefined {
  const { className, application } = choice;
  const entry = entryOf(choice, input);
  if (entry.state === 'missing' || entry.state === 'unreadable' || isShipped(choice, entry)) return undefined;
  if (entry.state === 'noMatch')
    return {
      why: `BackupClass ${className} has no strategy for a ${application.kind}`,
      fix: "add that kind to the chart's value backups.applications",
    };
  const how = className === FILES_CLASS ? SWITCH_TO_FILES : 'write its Plan by hand';
  return { why: `BackupClass ${className} is not the one that Minutehand ships`, fix: how };
}

/** The comments about the whole cluster. */
export function clusterComments(choices: readonly Choice[], input: SuggestInput): readonly string[] {
  const { isLive } = input.inventory;
  const files = { className: FILES_CLASS, application: { apiGroup: 'apps', kind: 'Deployment', name: '' } };
  const entry = entryOf(files, input);
  const isForeign = entry.state === 'matched' && !isShipped(files, entry);
  const absent = choices.filter((one) => entryOf(one, input).state === 'missing').map((one) => one.className);
  const names = [...new Set(absent)].sort().join(', ');
  return [
    ...(isForeign
      ? [
          `BackupClass files is not the one that Minutehand ships, which copies SQLite files consistently and restores exactly. To switch, ${SWITCH_TO_FILES}.`,
        ]
      : []),
    ...(names
      ? [
          `${isLive ? 'The cluster lacks' : 'The manifests lack'} these BackupClasses: ${names}. The chart installs them once you set the chart's value backups.bucket.`,
        ]
      : []),
    ...(choices.some(({ className }) => className !== FILES_CLASS)
      ? [
          `Add the annotation ${STOP_ANNOTATION} to each database's Plan, with the workloads that write to it, such as deployment/web. A restore then stops and starts them.`,
        ]
      : []),
  ];
}

/** An object that a Plan needs in its namespace, and why. */
type Need = readonly [kind: string, name: string, why: string];

function storageNeed({ bucket, claim }: Parameters): Need {
  if (claim && !bucket) return [CLAIM.kind, claim, 'Backups are stored on it (docs/backups/storage.md).'];
  const why = "Backups need it for the bucket's key (docs/backups/backups.md#set-up).";
  return ['Secret', storageSecretOf(bucket ?? ''), why];
}

function encryptionNeed(parameters: Parameters): Need {
  const required = requiredEncryptionSecret(parameters, true);
  const result = required ? 'backups fail' : 'Backups are not encrypted';
  const why = `Without its key PASSPHRASE, ${result} (docs/backups/storage.md#encryption).`;
  return ['Secret', required ?? DEFAULT_ENCRYPTION_SECRET, why];
}

function absenceComment([kind, name, why]: Need, namespace: string, input: SuggestInput): string | [] {
  const { state } = input.lookUp({
    group: '',
    kind,
    namespace: namespace || 'default',
    name,
    isMetadataOnly: true,
  });
  if (state === 'found') return [];
  const absence = input.inventory.isLive ? 'does not exist' : 'is not in the manifests';
  return `${keyText({ group: '', kind, namespace, name })} ${state === 'missing' ? absence : 'could not be read'}. ${why}`;
}

function schedulerComments(plan: KubeObject, input: SuggestInput): readonly string[] {
  const { namespace } = plan.metadata;
  if (namespace === undefined)
    return [
      "The input states no namespace for this data, so its Plans have none. Apply them in their application's namespace, and let ticks create Jobs there with the chart's value workloadNamespaces.",
    ];
  const scheduler = schedulerFor(input.scheduler, plan);
  if (scheduler.isSelected?.(plan) === false)
    return [`Ticks ignore these Plans. Change the namespaces or the selector in their configuration.`];
  const { what, fix } = forbiddenJobsProblem(namespace, scheduler);
  if (forbidsJobsIn(namespace, scheduler))
    return [`No backup can start in ${namespace}, because ${what}: ${fix}.`];
  return scheduler.permissions
    ? []
    : [`It is not known whether ticks may create Jobs in ${namespace}. If not, ${fix}.`];
}

/** What the namespace lacks for a Plan. Without its class, the chart's defaults count. */
export function namespaceComments(choice: Choice, plan: KubeObject, input: SuggestInput): readonly string[] {
  const entry = entryOf(choice, input);
  const parameters = entry.state === 'matched' ? entry.parameters : {};
  const defaults: Parameters =
    choice.className === FILES_CLASS && entry.state !== 'matched' ? { format: 'files' } : {};
  const isPlain = endsEncryption(parameters);
  const needs = [
    storageNeed(parameters),
    ...(isPlain ? [] : [encryptionNeed({ ...defaults, ...parameters })]),
  ];
  const plain = `BackupClass ${choice.className} stores unencrypted Backups. To encrypt them, remove its parameter encryption.`;
  return [
    ...needs.flatMap((need) => absenceComment(need, plan.metadata.namespace ?? '', input)),
    ...(isPlain ? [plain] : []),
    ...schedulerComments(plan, input),
  ];
}
