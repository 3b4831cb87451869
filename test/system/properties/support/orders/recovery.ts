import type { KubeObject } from '#core/object/object.ts';
import { valueAt } from '#core/object/value-at.ts';

const statusAt = ({ status }: KubeObject, ...path: (string | number)[]) => valueAt(status ?? {}, path);

/** The recorded phase of an order that has started and then lost its status. */
export function lostPhase(order: KubeObject): string | undefined {
  const record = JSON.parse(order.metadata.annotations?.['minutehand.dev/record'] ?? '{}');
  return statusAt(order, 'phase') === undefined && record.startedAt !== undefined ? record.phase : undefined;
}

/** Whether a restore holds the backups of a namespace, which has a single application. */
export function isRestoring(objects: readonly KubeObject[], namespace: string | undefined): boolean {
  const here = objects.filter(({ metadata }) => metadata.namespace === namespace);
  return here.some((one) => {
    const phase = statusAt(one, 'phase');
    if (one.kind !== 'RestoreJob' || phase === 'Succeeded' || phase === 'Failed') return false;
    if (statusAt(one, 'conditions', 0, 'reason') === 'RestoreAlreadyRequested') return false;
    const source = valueAt(one.spec ?? {}, ['backupRef', 'name']);
    return (
      phase === 'Running' || here.some(({ kind, metadata }) => kind === 'Backup' && metadata.name === source)
    );
  });
}
