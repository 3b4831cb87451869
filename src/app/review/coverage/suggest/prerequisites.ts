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
import { FILES_CLASS, isFilesClass, type Parameters, SWITCH_TO_FILES } from '#backups/storage/formats.ts';
import { keyText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { CLAIM } from '#core/object/resource.ts';
import { listed } from '#core/text/plural.ts';
import { forbiddenJobsProblem, forbidsJobsIn, schedulerFor } from '#health/next-run/scheduler.ts';
import type { Choice, Refusal, SuggestInput } from './suggestion.ts';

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

/** An object that a Plan needs in its namespace. The output has each `why` only once, but always has the `result`. */
type Need = readonly [kind: string, name: string, why: string, result?: string];

function storageNeed({ bucket, claim }: Parameters): Need {
  if (claim && !bucket) return [CLAIM.kind, claim, 'Backups are stored on it (docs/backups/storage.md).'];
  const why = "Backups need it for the bucket's key (docs/backups/backups.md#set-up).";
  return ['Secret', storageSecretOf(bucket ?? ''), why];
}

/** The classes of a namespace's Plans, with their parameters. */
type Classes = readonly (readonly [name: string, parameters: Parameters])[];

/** One need for each Secret. What its absence does depends on the class. */
function encryptionNeeds(classes: Classes): readonly Need[] {
  const uses = classes.map(([name, parameters]) => ({
    name,
    required: requiredEncryptionSecret(parameters, true),
  }));
  return [...Map.groupBy(uses, ({ required }) => required ?? DEFAULT_ENCRYPTION_SECRET)].map(
    ([secret, own]) => {
      const results = [...Map.groupBy(own, ({ required }) => (required ? 'fail' : 'are not encrypted'))].map(
        ([result, some]) => {
          const names = [...new Set(some.map(({ name }) => name))].sort();
          return `backups ${result} with the ${names.length > 1 ? 'classes' : 'class'} ${listed(names, Infinity)}`;
        },
      );
      const why = 'It needs the key PASSPHRASE (docs/backups/storage.md#encryption).';
      return ['Secret', secret, why, `; without it, ${results.join(', and ')}`];
    },
  );
}

function absenceComment(
  [kind, name, why, result = '']: Need,
  namespace: string,
  input: SuggestInput,
): string | [] {
  const { state } = input.lookUp({
    group: '',
    kind,
    namespace: namespace || 'default',
    name,
    isMetadataOnly: true,
  });
  if (state === 'found') return [];
  const absence = input.inventory.isLive ? 'does not exist' : 'is not in the manifests';
  return `${keyText({ group: '', kind, namespace, name })} ${state === 'missing' ? absence : 'could not be read'}${result}. ${why}`;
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

/** Without its class, the chart's defaults count. */
function parametersOf(choice: Choice, input: SuggestInput): Parameters {
  const entry = entryOf(choice, input);
  if (entry.state === 'matched') return entry.parameters;
  return choice.className === FILES_CLASS ? { format: 'files' } : {};
}

/** What a namespace lacks for its Plans. */
export function namespaceComments(
  namespace: string,
  plans: readonly { readonly choice: Choice; readonly plan: KubeObject }[],
  input: SuggestInput,
): readonly string[] {
  const classes: Classes = plans.map(({ choice }) => [choice.className, parametersOf(choice, input)]);
  const { plain = [], encrypted = [] } = Object.groupBy(classes, ([, parameters]) =>
    endsEncryption(parameters) ? 'plain' : 'encrypted',
  );
  const needs = [...classes.map(([, parameters]) => storageNeed(parameters)), ...encryptionNeeds(encrypted)];
  const comments = [
    ...needs.flatMap((need) => absenceComment(need, namespace, input)),
    ...plain.map(
      ([name]) =>
        `BackupClass ${name} stores unencrypted Backups. To encrypt them, remove its parameter encryption.`,
    ),
    ...plans.flatMap(({ plan }) => schedulerComments(plan, input)),
  ];
  return [...new Set(comments)];
}
