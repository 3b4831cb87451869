/** The part of `diff` that finds a new major version of PostgreSQL on the files of the old one. */

import {
  meetsOldFiles,
  type PostgresServer,
  stockServersIn,
  storedAt,
} from '#backups/database/major-upgrade.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { keyOf, keyText } from '#core/object/key.ts';
import type { Json, SourcedObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { DEPLOYMENT, isOfType, STATEFUL_SET } from '#core/object/resource.ts';
import { textAt } from '#core/object/value-at.ts';
import { podsOf } from '#review/coverage/inventory.ts';

interface Server extends PostgresServer {
  readonly workload: SourcedObject;
}

const namespaceOf = ({ object }: SourcedObject): string => object.metadata.namespace || 'default';

function serversOf(workload: SourcedObject, objects: readonly SourcedObject[]): readonly Server[] {
  const { object } = workload;
  if (!isOfType(object, DEPLOYMENT) && !isOfType(object, STATEFUL_SET)) return [];
  const configured = (name: string, key: string): string | undefined => {
    const found = objects.find(
      (one) =>
        one.object.kind === 'ConfigMap' &&
        one.object.metadata.name === name &&
        namespaceOf(one) === namespaceOf(workload),
    );
    return textAt(found?.object['data'] as Json, key);
  };
  // The replicas of a StatefulSet all have the same mistake.
  const [first] = podsOf(object);
  return first ? stockServersIn(first.pod, configured).map((server) => ({ ...server, workload })) : [];
}

function warning(old: Server, fresh: Server): Diagnostic {
  const { object, placeOf } = fresh.workload;
  const [claim] = storedAt(old, old.directory)?.split('/') ?? [];
  return omitUndefined({
    code: 'MajorUpgrade',
    severity: 'warning',
    object: keyOf(object),
    place: placeOf?.(['spec', 'template', 'spec', 'containers', fresh.index, 'image']),
    what: `${keyText(keyOf(object))} changes from PostgreSQL ${old.version} to ${fresh.version}, which cannot start on the files in the claim ${claim}`,
    fix: 'start the new version on a new claim, and restore a backup into it (docs/backups/postgresql.md#major-upgrades)',
  });
}

/** Servers are paired by their files, because the workload can get another name or kind in the same change. */
export function majorUpgradeWarnings(
  base: readonly SourcedObject[],
  head: readonly SourcedObject[],
): readonly Diagnostic[] {
  const before = Map.groupBy(
    base.flatMap((one) => serversOf(one, base)),
    ({ workload }) => namespaceOf(workload),
  );
  return head
    .flatMap((one) => (before.has(namespaceOf(one)) ? serversOf(one, head) : []))
    .flatMap((fresh) => {
      const others = before.get(namespaceOf(fresh.workload)) ?? [];
      const files = storedAt(fresh, fresh.directory);
      const isUnchanged = others.some(
        (one) => one.version === fresh.version && storedAt(one, one.directory) === files,
      );
      const old = isUnchanged ? undefined : others.find((one) => meetsOldFiles(one, fresh));
      return old ? warning(old, fresh) : [];
    });
}
