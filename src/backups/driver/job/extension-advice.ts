/** Says which class a Plan needs, so that its restore tests have an extension of its server. */

import { resolveBackupClass } from '#backups/api/backup-class.ts';
import { type Parameters, recordedParameters } from '#backups/api/parameters.ts';
import { planNameOf } from '#backups/api/plan-backups.ts';
import { type Application, applicationIn } from '#backups/api/reference.ts';
import { PLAN } from '#backups/api/resources.ts';
import {
  type Extension,
  extensionClassName,
  extensionNamed,
  extensionOf,
  extensionValues,
  lacksExtension,
} from '#backups/database/extensions.ts';
import { ALL_CLASSES } from '#backups/driver/stored/artifact-job.ts';
import type { OrderInput } from '#core/kind/driver.ts';
import { objectsIfRead } from '#core/model/observed.ts';
import type { Referent } from '#core/model/referents.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textAt } from '#core/object/value-at.ts';
import { shell } from '#core/text/shell-quote.ts';

interface ClassChoice {
  readonly application: Application;
  /** The class that the Plan has today. */
  readonly className: string;
  readonly findClass: (name: string) => Referent;
  /** Undefined if it is not known, as for a hosted server. */
  readonly serverImage: string | undefined;
}

function parametersOf(name: string, { findClass, application }: ClassChoice): Parameters | undefined {
  const entry = resolveBackupClass(findClass(name), application);
  return entry.state === 'matched' ? entry.parameters : undefined;
}

function withoutImage({ image: _image, imagePattern: _pattern, ...settings }: Parameters): Parameters {
  return settings;
}

/** A class can have its own bucket, passphrase or pods, which the Plan would lose. */
function settingsNote(name: string, choice: ClassChoice): string {
  const own = parametersOf(choice.className, choice);
  const other = parametersOf(name, choice) ?? parametersOf('pgvector', choice);
  const differs = own && other && !sameValue(withoutImage(own), withoutImage(other));
  return differs ? `, and give that class the parameters and pods of ${choice.className}` : '';
}

/** @param extension undefined for one that is not known */
export function extensionFix(extension: Extension | undefined, choice: ClassChoice): string {
  const name = extensionClassName(extension, choice.application);
  const image = parametersOf(name, choice)?.['image'];
  const isUsable = image !== undefined && !(extension && lacksExtension(image, extension));
  const move = `set the Plan's spec.backupClassName to ${name}${settingsNote(name, choice)}`;
  if (isUsable && name !== choice.className) return move;
  return `add ${extensionValues(name, choice.serverImage)} to the chart's values, and ${move}`;
}

const NOT_AVAILABLE =
  /extension "([^"]+)" is not available|extension control file "[^"]*\/([^"/]+)\.control"/;

/** The extension whose class would also have the missing one. */
function extensionToProvide(missing: string, serverImage: string | undefined): Extension | undefined {
  const ofServer = extensionOf(serverImage ?? '');
  const named = extensionNamed(missing);
  // The first missing extension may be only the one that the server's own builds on.
  const isCovered =
    ofServer?.className === undefined || (ofServer.name === 'postgis' && missing === 'vector');
  return isCovered ? (ofServer ?? named) : named;
}

/** Adds the fix to the message of a failed restore test, if its image lacks an extension. */
export function withClassAdvice(
  message: string,
  backup: KubeObject,
  { referents, live }: OrderInput,
): string {
  const [, name, fileName] = NOT_AVAILABLE.exec(message) ?? [];
  const missing = name ?? fileName;
  if (missing === undefined) return message;
  const { namespace = '', name: backupName } = backup.metadata;
  const plan = referents.find(PLAN, namespace, planNameOf(backup) ?? '');
  const classes = objectsIfRead(live.labelled(ALL_CLASSES));
  const { serverImage } = recordedParameters(backup);
  if (plan.state !== 'found')
    return `${message}; to fix it, pass the image of a class that has it with --parameter image`;
  const fix = extensionFix(extensionToProvide(missing, serverImage), {
    application: applicationIn(backup),
    className: textAt(plan.object.spec, 'backupClassName') ?? '',
    findClass: (wanted) => {
      const object = classes.find(({ metadata }) => metadata.name === wanted);
      return object ? { state: 'found', object } : { state: 'missing' };
    },
    serverImage,
  });
  const verify = shell`minutehand verify backup/${backupName} -n ${namespace}`;
  return `${message}; to fix it, ${fix}; then run ${verify}`;
}
