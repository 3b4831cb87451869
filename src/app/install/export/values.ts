/**
 * Reads or creates the Helm values of `install --export`. The first export creates values.yaml from the flags, and
 * later ones read that file. Values that do not belong in Git, or would not work with Flux, are rejected.
 */

import type { GivenValues } from '#app/install/given-values.ts';
import type { Manifest } from '#app/install/manifest.ts';
import type { ReleaseSummary } from '#app/install/summary.ts';
import { firstValues, nextValues, type ValueFlags } from '#app/install/values.ts';
import { invalidOptions } from '#app/session/result.ts';
import { withoutUrlPaths } from '#core/mask/known-secrets.ts';
import { isError } from '#core/model/diagnostic.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { JsonObject } from '#core/object/object.ts';
import { asObject, fieldAt, scalarTextsAt } from '#core/object/value-at.ts';
import { VALUES_FILE } from '#source/files/export-header.ts';
import { parseData, parseDocuments } from '#source/parse-data.ts';
import { type ExportDirectory, nothingChangedError, shownPath } from './directory.ts';
import type { YamlWriter } from './files.ts';

/** The flags from which the first export creates values.yaml. Later exports read that file. */
export type FirstExportFlags = Pick<ValueFlags, 'bucket' | 'jobsIn'>;

/** An export takes neither `--set` nor `--values`. */
const NOTHING_GIVEN: GivenValues = { args: [], removals: [], hasKey: () => false };
const COZYSTACK_API = 'strategy.backups.cozystack.io/v1alpha1';

export function valuesText({ toYaml }: YamlWriter, values: JsonObject): string {
  const header =
    "# The chart's values. After a change, repeat minutehand install --export on this directory.";
  return `${header}\n${toYaml(values)}`;
}

function withFlags(values: JsonObject, { bucket, jobsIn = [] }: Partial<FirstExportFlags>): JsonObject {
  return nextValues(values, { bucket, jobsIn, slackUrl: undefined, given: NOTHING_GIVEN });
}

/**
 * Whether the flags disagree with the values. Flags that agree are accepted, so that a script can repeat its first
 * command.
 */
function wouldChange(values: JsonObject, flags: Partial<FirstExportFlags>): boolean {
  // Even without flags, `nextValues` changes the values of a trial. That change must not count.
  return !sameValue(withFlags(values, flags), withFlags(values, {}));
}

function createValues({ bucket, jobsIn }: FirstExportFlags): JsonObject {
  if (bucket !== undefined && jobsIn.length === 0)
    throw invalidOptions('--bucket needs the namespace of your databases; add --jobs-in NAMESPACE');
  // An export cannot see the cluster.
  const hasForeignBackupApi = false;
  return withFlags(firstValues(hasForeignBackupApi), { bucket, jobsIn });
}

/** Rejects duplicate keys and multiple documents, because Helm 3 and 4 handle them differently. */
function parseValues(file: string, text: string): JsonObject {
  const error = parseData(file, text).diagnostics.find(isError);
  if (error)
    throw nothingChangedError(
      `${file}:${error.place?.line ?? 1}: ${withoutUrlPaths(error.what)}; correct the file`,
    );
  // Helm reads scalars by kubectl's rules, in which "no" and "off" are false.
  const [document] = parseDocuments(file, text, 'kubectl');
  return asObject(document?.value);
}

export function readValues({ name, texts }: ExportDirectory, flags: FirstExportFlags): JsonObject {
  const file = shownPath(name, VALUES_FILE);
  const text = texts.get(VALUES_FILE);
  if (text === undefined) return createValues(flags);
  const values = parseValues(file, text);
  if (wouldChange(values, { bucket: flags.bucket }))
    throw nothingChangedError(
      `--bucket only creates ${file}; set backups.bucket there, and repeat the command without flags`,
    );
  if (wouldChange(values, { jobsIn: flags.jobsIn }))
    throw nothingChangedError(
      `--jobs-in only creates ${file}; there, add the namespace to workloadNamespaces and cronJob to handover, and repeat the command without flags`,
    );
  return values;
}

/**
 * The APIs that the chart would see in the cluster. `crds.backupClass: false` is the setting for Cozystack, so it
 * implies that platform's API. Without the API, the chart would render four more of Cozystack's CRDs.
 */
export function assumedApis(values: JsonObject): readonly string[] {
  const listed = scalarTextsAt(values, 'export', 'apiVersions');
  return fieldAt(values, 'crds', 'backupClass') === false ? [...listed, COZYSTACK_API] : listed;
}

/**
 * Rejects values that make the chart render a Secret. Its name shows which value did: `heartbeat.url` gives the
 * Secret minutehand-heartbeat.
 */
export function assertHasNoSecret({ objects }: Manifest, file: string): void {
  const secret = objects.find(({ kind }) => kind === 'Secret');
  if (secret === undefined) return;
  const group = secret.metadata.name.replace('minutehand-', '');
  throw nothingChangedError(
    `${group}.url in ${file} would put a secret into Git; move the URL to the key url of a Secret, and name that in ${group}.existingSecret`,
  );
}

/**
 * Rejects a bucket such as `backups/${cluster}`. The chart turns off Flux's substitution of variables in BackupClasses,
 * because their commands can have variables of the shell.
 */
export function assertHasNoVariable({ backups }: ReleaseSummary, file: string): void {
  const destination = backups.find((one) => one.includes('${'));
  if (destination === undefined) return;
  throw nothingChangedError(
    `the destination ${destination} in ${file} has a variable, which Flux does not substitute in classes; write its value, and give each cluster its own export`,
  );
}
