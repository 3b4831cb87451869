import type { DiagnosticCode } from '#core/model/diagnostic.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { DEFRAG } from '#schedules/etcd-defrag-policy/resources.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import type { CreateBody } from '#test/cluster/world/api.ts';
import { createProbe, type Obstacle, type Probe } from '#test/cluster/world/obstacles.ts';
import { daysAfter, NOW, SLOT } from '#test/cluster/world/times.ts';

/** The first slot succeeds in every namespace. The obstacles are added before the second. */
export const FIRST = SLOT;
export const SECOND = daysAfter(SLOT, 1);
export const SECOND_NOW = daysAfter(NOW, 1);

/** One obstacle to a write, in its own namespace. */
export interface FailureCase {
  readonly title: string;
  readonly namespace: string;
  readonly objects: readonly (readonly [ResourceType, CreateBody])[];
  /** Adds the obstacle between the two slots. */
  readonly putUp: (server: ApiServer) => Promise<Obstacle>;
  /** The expected error, if any. The code defaults to `WriteFailed`. */
  readonly failure?: readonly [what: string, object: string, code?: DiagnosticCode];
  /** The tick's writes while the obstacle exists, without events. */
  readonly meanwhile: readonly string[];
  /** The writes that a second tick retries while the obstacle exists. */
  readonly again: readonly string[];
  /** Every write of the first tick after the obstacle is gone. */
  readonly afterwards: readonly string[];
}

/** A request that creates an EtcdDefrag. */
export function defragProbe(namespace: string): Probe {
  return createProbe(DEFRAG, namespace, 'probe', { clusterRef: { name: 'kv' } });
}
