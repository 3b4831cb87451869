/** Reads which database server a Plan's next backup would use. */

import type { Session } from '#app/session/load/session.ts';
import { referred } from '#app/tick/read-for-drivers.ts';
import type { Parameters } from '#backups/api/parameters.ts';
import { SERVICE } from '#backups/database/address.ts';
import { engineOf, protocolOf } from '#backups/database/engine.ts';
import { connectionOf } from '#backups/database/target.ts';
import type { ObjectKey } from '#core/object/object.ts';

export interface ServerRequest {
  readonly application: ObjectKey;
  readonly strategyName: string;
  readonly parameters: Parameters;
}

/** The Service to which the next backup would connect. Undefined if it needs none, or an object cannot be read. */
export async function readServiceName(
  { store }: Pick<Session, 'store'>,
  { application, strategyName, parameters }: ServerRequest,
): Promise<string | undefined> {
  if (protocolOf(engineOf(strategyName, parameters, 'dump').engine) === 'other') return undefined;
  const reference = { type: SERVICE, namespace: application.namespace, labels: {} };
  const found = await store.find(application);
  const services = referred(await store.listLabelled(reference), reference);
  if (found.state !== 'found' || services.state !== 'read') return undefined;
  const source = { application: found.object, parameters, strategyName, services: services.objects };
  const { address } = connectionOf(source);
  return parameters['service'] || (address.candidates ? undefined : address.service);
}
