/** The objects beside an application that decide how a pod reaches its server. */

import type { Parameters } from '#backups/api/parameters.ts';
import { SERVICE } from '#backups/database/address.ts';
import { followsServer, imageRecord, withServerImage } from '#backups/database/class-image.ts';
import { engineOf } from '#backups/database/engine.ts';
import type { TargetSource } from '#backups/database/target.ts';
import { jobSettingsOf } from '#backups/driver/job/pod-settings.ts';
import type { JobBackupStrategySpec } from '#backups/driver/strategy.ts';
import { withApplicationPriority, withFittedSettings } from '#backups/driver/templates/files-pod.ts';
import { withFilesLocation } from '#backups/files/claim.ts';
import { shippedFormat } from '#backups/storage/formats.ts';
import type { LabelledReference, Live } from '#core/kind/driver.ts';
import { objectsIfRead } from '#core/model/observed.ts';
import type { KubeObject } from '#core/object/object.ts';
import { CLAIM } from '#core/object/resource.ts';
import { itemsAt, memberAt } from '#core/object/value-at.ts';
import { POD } from '#kubernetes/api/resources.ts';
import type { Order } from './order.ts';

export interface Start {
  readonly order: Order;
  readonly strategyRef: { readonly name: string };
  readonly strategy: JobBackupStrategySpec;
  readonly parameters: Parameters;
  readonly restore?: { readonly overrides: Parameters };
}

const templateTexts = new WeakMap<JobBackupStrategySpec, string>();

function usesVariable(strategy: JobBackupStrategySpec, variable: string): boolean {
  const text = templateTexts.getOrInsertComputed(strategy, () =>
    JSON.stringify({ ...strategy, scripts: undefined }),
  );
  return text.includes(variable);
}

function claimsIn(namespace = ''): LabelledReference {
  return { type: CLAIM, namespace, labels: {} };
}

/** The claims of an application's namespace. An operator's object states its own sizes. */
export function claimsOf({ metadata, spec }: KubeObject, live: Live): readonly KubeObject[] {
  const volumes = itemsAt(spec, 'template', 'spec', 'volumes');
  const hasClaim =
    itemsAt(spec, 'volumeClaimTemplates').length > 0 ||
    volumes.some((one) => memberAt(one, 'persistentVolumeClaim'));
  return hasClaim ? objectsIfRead(live.labelled(claimsIn(metadata.namespace))) : [];
}

function hasWorkStorageClass(parameters: Parameters): boolean {
  const settings = jobSettingsOf(parameters);
  return typeof settings !== 'string' && Boolean(settings.workStorageClass);
}

/** Whether the shipped scripts of the class `files` run the order. */
export function isOfFiles({ parameters, restore }: Start): boolean {
  return shippedFormat(parameters, restore ? 'restore' : 'dump') === 'files';
}

/** Requests the Services, the claims and the pods, if the order's pod depends on what they say. */
export function targetReads(start: Start): readonly LabelledReference[] {
  const {
    order: { namespace },
    restore,
    strategy,
    parameters,
  } = start;
  if (isOfFiles(start)) return [claimsIn(namespace), { type: POD, namespace, labels: {} }];
  const reads: LabelledReference[] = [];
  if (usesVariable(strategy, 'Target.Service')) reads.push({ type: SERVICE, namespace, labels: {} });
  const needsCapacity = restore
    ? usesVariable(strategy, 'Target.CapacityBytes')
    : hasWorkStorageClass(parameters);
  // The age of a backup claim tells whether it needs to be made writable.
  const mayPrepare = !restore && Boolean(parameters['claim'] && parameters['dataClaim']);
  if (needsCapacity || mayPrepare) reads.push(claimsIn(namespace));
  return reads;
}

/** An order's parameters, with the image for this server. An image that a RestoreJob names stays as it is. */
export function parametersFor(
  { parameters, restore, strategyRef }: Start,
  application: KubeObject,
): Parameters {
  if (restore?.overrides['image'] !== undefined) return parameters;
  const { engine, isShipped } = engineOf(strategyRef.name, parameters, 'dump');
  const fitted = withServerImage(parameters, engine, application);
  const isRecorded = restore === undefined && (isShipped || followsServer(parameters));
  return isRecorded ? { ...fitted, ...imageRecord(fitted, engine, application) } : fitted;
}

function filesParameters({ restore }: Start, parameters: Parameters, application: KubeObject): Parameters {
  const fitted = withFittedSettings(withFilesLocation(parameters, application), application);
  return restore ? withApplicationPriority(fitted, application) : fitted;
}

/** An order starts even if the lists cannot be read, because older roles do not allow them. */
export function targetSourceOf(start: Start, application: KubeObject, live: Live): TargetSource {
  const reads = targetReads(start);
  const objectsOf = (type: LabelledReference['type']): readonly KubeObject[] | undefined => {
    const [list] = reads.filter((one) => one.type === type).map(live.labelled);
    return list?.state === 'read' ? list.objects : undefined;
  };
  const parameters = parametersFor(start, application);
  return {
    application,
    parameters: isOfFiles(start) ? filesParameters(start, parameters, application) : parameters,
    strategyName: start.strategyRef.name,
    services: objectsOf(SERVICE),
    claims: objectsOf(CLAIM),
    pods: objectsOf(POD),
  };
}
