import { unnamedPostgres, versionIn } from '#backups/database/server-image.ts';
import { bytesAt } from '#backups/database/sizes.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textAt } from '#core/object/value-at.ts';
import type { OperatedServer, Operator } from './operator.ts';

function server({ metadata: { name }, spec }: KubeObject): OperatedServer {
  const version = versionIn(textAt(spec, 'postgresql', 'version') ?? '', 'postgres');
  return {
    image: unnamedPostgres(version),
    service: name,
    // The operator's configuration can change this name. The StatefulSet then has the right one.
    secret: `postgres.${name}.credentials.postgresql.acid.zalan.do`,
    capacity: { data: bytesAt(spec, 'volume', 'size') },
  };
}

export const ZALANDO: Operator = {
  group: 'acid.zalan.do',
  kind: 'postgresql',
  server,
  // By default, the operator sets no owner references.
  ownerOf: ({ metadata: { labels = {} } }) =>
    labels['application'] === 'spilo' ? labels['cluster-name'] : undefined,
};
