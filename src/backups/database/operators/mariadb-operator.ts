import { serverImage } from '#backups/database/server-image.ts';
import { bytesAt, requestOf } from '#backups/database/sizes.ts';
import type { Source } from '#backups/database/variables.ts';
import type { KubeObject } from '#core/object/object.ts';
import { groupOf } from '#core/object/resource.ts';
import { memberAt, textAt, valueAt } from '#core/object/value-at.ts';
import type { OperatedServer, Operator } from './operator.ts';

const GROUP = 'k8s.mariadb.com';
const KIND = 'MariaDB';

function server({ metadata: { name }, spec }: KubeObject): OperatedServer {
  const image = textAt(spec, 'image') ?? KIND;
  const hasSeveral = ['replication', 'galera'].some((mode) => valueAt(spec, [mode, 'enabled']) === true);
  const port = memberAt(spec, 'port');
  const secret = textAt(spec, 'rootPasswordSecretKeyRef', 'name') ?? `${name}-root`;
  const key = textAt(spec, 'rootPasswordSecretKeyRef', 'key') ?? 'password';
  const password: Source[] = memberAt(spec, 'rootEmptyPassword')
    ? []
    : [{ kind: 'Secret', name: secret, key }];
  const storage = memberAt(spec, 'storage');
  return {
    image: { image, isNameOnly: image === KIND, engine: 'mariadb', version: serverImage(image)?.version },
    service: hasSeveral ? `${name}-primary` : name,
    port: typeof port === 'number' ? port : undefined,
    secret,
    logins: [{ user: [], password, isDeclared: true }, ...userLogins(spec)],
    capacity: { data: bytesAt(storage, 'size') ?? requestOf(memberAt(storage, 'volumeClaimTemplate')) },
  };
}

/** The application's own user, whose password must not be taken for that of root. */
function userLogins(spec: KubeObject['spec']): NonNullable<OperatedServer['logins']> {
  const text = textAt(spec, 'username');
  const name = textAt(spec, 'passwordSecretKeyRef', 'name');
  const key = textAt(spec, 'passwordSecretKeyRef', 'key');
  if (!text || !name || !key) return [];
  return [{ user: [{ kind: 'Text', text }], password: [{ kind: 'Secret', name, key }], isDeclared: true }];
}

export const MARIADB_OPERATOR: Operator = {
  group: GROUP,
  kind: KIND,
  server,
  ownerOf: ({ metadata }) =>
    metadata.ownerReferences?.find((one) => groupOf(one.apiVersion) === GROUP && one.kind === KIND)?.name,
};
