/** Finds the claim and the directory that the class `files` backs up. */

import {
  type ClaimMounts,
  claimMountsOf,
  mountedDirectory,
  runningContainers,
} from '#backups/database/file-mount.ts';
import type { Parameters } from '#backups/storage/formats.ts';
import { ANNOTATION_PREFIX } from '#core/object/annotations.ts';
import { PARAMETER_KEY } from '#core/object/known-keys.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { itemsAt, memberAt, textAt, textMember, valueAt } from '#core/object/value-at.ts';
import { listed } from '#core/text/plural.ts';

const ANNOTATION = ANNOTATION_PREFIX + PARAMETER_KEY;

/** A user other than root, and optionally a group. */
export const STATED_USER = /^\s*([1-9]\d{0,9})(?::(\d{1,10}))?\s*$/;

export const podSpecOf = ({ spec }: KubeObject): Json | undefined => valueAt(spec, ['template', 'spec']);

const isWritable = (mount: Json | undefined): boolean => memberAt(mount, 'readOnly') !== true;

/** A stopped StatefulSet still has the claim of its first replica. */
function claimsOfTemplate({ metadata, spec }: KubeObject, template: string): readonly string[] {
  const first = Number(valueAt(spec, ['ordinals', 'start']) ?? 0);
  const length = Math.min(Number(memberAt(spec, 'replicas')) || 1, 100);
  return Array.from({ length }, (_, index) => `${template}-${metadata.name}-${first + index}`);
}

function templateClaims(application: KubeObject): readonly string[] {
  return itemsAt(application.spec, 'volumeClaimTemplates').flatMap((one) =>
    claimsOfTemplate(application, textAt(one, 'metadata', 'name') ?? ''),
  );
}

/** The containers that write to a claim while the application runs, each with those mounts. */
export function writersOf(application: KubeObject, claim: string): readonly ClaimMounts[] {
  return claimMountsOf(application, claim)
    .map(({ container, mounts }) => ({ container, mounts: mounts.filter(isWritable) }))
    .filter(({ mounts }) => mounts.length > 0);
}

/** The claims that a workload mounts for writing. A template has one for each replica. */
export function writtenClaims(application: KubeObject): readonly string[] {
  const named = itemsAt(podSpecOf(application), 'volumes')
    .map((one) => memberAt(one, 'persistentVolumeClaim'))
    .filter(isWritable)
    .flatMap((one) => textMember(one, 'claimName') ?? []);
  const claims = new Set([...named, ...templateClaims(application)]);
  return [...claims].filter((claim) => writersOf(application, claim).length > 0);
}

/** The deepest directory that holds all that the application writes. Empty for the root of the claim. */
function writtenDirectory(application: KubeObject, claim: string): string {
  const [first = [], ...others] = writersOf(application, claim).flatMap(({ mounts }) =>
    mounts.map(mountedDirectory),
  );
  const end = first.findIndex((name, index) => others.some((one) => one[index] !== name));
  return (end < 0 ? first : first.slice(0, end)).join('/');
}

/** Adds the defaults of `dataClaim` and `path`, as far as the application gives them. */
export function withFilesLocation(parameters: Parameters, application: KubeObject): Parameters {
  const claims = writtenClaims(application);
  const dataClaim = parameters['dataClaim']?.trim() || (claims.length === 1 ? claims[0] : undefined);
  if (dataClaim === undefined) return parameters;
  const path = parameters['path']?.trim() || writtenDirectory(application, dataClaim);
  return { ...parameters, dataClaim, ...(path && { path }) };
}

function choiceProblem(application: KubeObject, subject: string): string {
  const claims = writtenClaims(application);
  return claims.length === 0
    ? `${subject} mounts no claim for writing; name the claim in the annotation ${ANNOTATION}dataClaim`
    : `${subject} writes to the claims ${listed(claims, 8)}; give each its own Plan, with the annotation ${ANNOTATION}dataClaim`;
}

function claimProblem(
  name: string,
  application: KubeObject,
  claims?: readonly KubeObject[],
): string | undefined {
  const claim = claims?.find(({ metadata }) => metadata.name === name);
  const template = itemsAt(application.spec, 'volumeClaimTemplates').find((one) =>
    name.startsWith(`${textAt(one, 'metadata', 'name')}-${application.metadata.name}-`),
  );
  if (itemsAt(claim?.spec ?? memberAt(template, 'spec'), 'accessModes').includes('ReadWriteOncePod'))
    return `the claim ${name} is ReadWriteOncePod, so no pod can read it beside the application; use a claim that is ReadWriteOnce, or a SnapshotSchedule`;
  if (claim !== undefined || claims === undefined) return undefined;
  return template
    ? `the claim ${name} does not exist yet; start StatefulSet ${application.metadata.name} once, which creates it`
    : `the claim ${name} does not exist; create it, or correct the annotation ${ANNOTATION}dataClaim`;
}

/**
 * Why the class `files` cannot back up or restore this application.
 * @param claims all of the namespace, if they are known
 */
export function filesProblem(
  parameters: Parameters,
  application: KubeObject,
  claims?: readonly KubeObject[],
): string | undefined {
  const subject = `${application.kind} ${application.metadata.name}`;
  if (runningContainers(podSpecOf(application)).length === 0)
    return `the class files needs a Deployment or a StatefulSet, but the application is ${subject}`;
  const { dataClaim, runAsUser } = withFilesLocation(parameters, application);
  if (runAsUser && !STATED_USER.test(runAsUser))
    return `the parameter runAsUser is ${JSON.stringify(runAsUser.slice(0, 40))}, but must be the number of a user other than root, such as 1000 or 1000:1000`;
  return dataClaim?.trim()
    ? claimProblem(dataClaim, application, claims)
    : choiceProblem(application, subject);
}
