import { unnamedPostgres } from '#backups/database/server-image.ts';
import { requestOf } from '#backups/database/sizes.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { itemsAt, memberAt, textAt } from '#core/object/value-at.ts';
import type { OperatedServer, Operator } from './operator.ts';

const GROUP = 'postgres-operator.crunchydata.com';

function isSuperuser(user: Json): boolean {
  return textAt(user, 'name') === 'postgres' || /\bSUPERUSER\b/i.test(textAt(user, 'options') ?? '');
}

/** Only listed users get a Secret. Without a list, there is one user with the cluster's name. */
function mostPrivilegedUser({ metadata, spec }: KubeObject): string {
  const users = itemsAt(spec, 'users');
  return textAt(users.find(isSuperuser) ?? users[0], 'name') ?? metadata.name;
}

function server(cluster: KubeObject): OperatedServer {
  const { metadata, spec } = cluster;
  const major = memberAt(spec, 'postgresVersion');
  const version = typeof major === 'number' ? String(major) : undefined;
  const product = textAt(spec, 'postGISVersion') ? 'PostGIS on PostgreSQL' : undefined;
  const [instance] = itemsAt(spec, 'instances');
  // The user's Secret has the port.
  return {
    image: unnamedPostgres(version, product),
    service: `${metadata.name}-primary`,
    secret: `${metadata.name}-pguser-${mostPrivilegedUser(cluster)}`,
    capacity: {
      data: requestOf(memberAt(instance, 'dataVolumeClaimSpec')),
      log: requestOf(memberAt(instance, 'walVolumeClaimSpec')),
    },
  };
}

export const CRUNCHY: Operator = {
  group: GROUP,
  kind: 'PostgresCluster',
  server,
  ownerOf: ({ metadata: { labels = {} } }) =>
    labels[`${GROUP}/data`] === 'postgres' ? labels[`${GROUP}/cluster`] : undefined,
};
