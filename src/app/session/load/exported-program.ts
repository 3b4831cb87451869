/**
 * Checks that an export, the manifests that `minutehand install --export` writes, still has its program. The program
 * is Minutehand's own code, split into parts: ConfigMaps that the CronJob of the ticks mounts. input.ts runs this
 * check when a command reads manifests.
 */

import type { Diagnostic } from '#core/model/diagnostic.ts';
import { keyOf } from '#core/object/key.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { itemsAt, objectAt, textAt } from '#core/object/value-at.ts';
import { POD_SPEC } from '#kubernetes/api/tick-cron-job.ts';
import type { Manifests } from '#source/manifests.ts';
import { type Candidate, CONFIG_MAP, installerOf } from './installation.ts';

/** The manifests that the command has read. */
interface Declared {
  readonly objects: Manifests['objects'];
  /** With `--repo`, the rendered cluster or overlay. */
  readonly target?: Manifests['target'];
}

/** Such as `minutehand-program-3fa9c1-0`: the start of the program's checksum, and the number of the part. */
const PART_NAME = /^minutehand-program-([0-9a-f]+)-\d+$/;

function partNames(cronJob: KubeObject): readonly string[] {
  const volumes = itemsAt(cronJob.spec, ...POD_SPEC, 'volumes');
  const sources = volumes.flatMap((one) => itemsAt(one, 'projected', 'sources'));
  const names = sources.flatMap((one) => textAt(one, 'configMap', 'name') ?? []);
  return names.filter((name) => PART_NAME.test(name));
}

/** The start of the checksum of the program that the CronJob mounts. Undefined with an own image. */
export function programChecksumOf(cronJob: KubeObject): string | undefined {
  return PART_NAME.exec(partNames(cronJob)[0] ?? '')?.[1];
}

/** With `--repo`, ConfigMaps are only among the target's manifests, and not among the objects to check. */
function findConfigMap(
  { objects, target }: Declared,
  namespace: string,
  name: string,
): JsonObject | undefined {
  const all =
    target?.manifests ?? objects.map(({ object }) => ({ key: keyOf(object), value: object as JsonObject }));
  const found = all.find(
    ({ key }) => key.kind === CONFIG_MAP.kind && key.namespace === namespace && key.name === name,
  );
  return found?.value;
}

async function programProblem(cronJob: KubeObject, declared: Declared): Promise<string | undefined> {
  const names = partNames(cronJob);
  const parts = names.map((name) => findConfigMap(declared, keyOf(cronJob).namespace, name));
  const missing = names.find((_name, index) => parts[index] === undefined);
  if (missing !== undefined) return `the ConfigMap ${missing} is not in the manifests`;
  const texts = parts.flatMap((part) => Object.values(objectAt(part, 'binaryData')).map(String));
  // Imported here, so that commands without an export need not load the code for hashing and compression.
  const { checksumOf } = await import('#source/program-archive.ts');
  return checksumOf(texts).startsWith(programChecksumOf(cronJob) ?? '')
    ? undefined
    : 'the content of its ConfigMaps was changed';
}

/**
 * Adds an error to an installation whose program is missing or changed. A capture or a dump of a cluster has no parts,
 * so only objects that were never applied, and so have no uid, are checked.
 * @param candidate an installation in the manifests: the ConfigMap with the ticks' configuration, and their CronJob
 */
export async function withProgramErrors(candidate: Candidate, declared: Declared): Promise<Candidate> {
  const { configMap, cronJob } = candidate;
  const isDeclaredExport = installerOf(configMap.object) === 'export' && !configMap.object.metadata.uid;
  if (!isDeclaredExport || !cronJob) return candidate;
  const problem = await programProblem(cronJob, declared);
  if (problem === undefined) return candidate;
  // The error points at the line that marks the installation as an export.
  const place = configMap.placeOf?.(['data', 'installer']);
  const error: Diagnostic = {
    code: 'InvalidConfig',
    severity: 'error',
    what: `the export lacks its program, which stops every tick: ${problem}`,
    fix: "run minutehand install --export DIR, and keep program.yaml in the kustomization's resources",
    ...(place && { place }),
  };
  return { ...candidate, errors: [...candidate.errors, error] };
}
