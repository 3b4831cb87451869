import { textMember } from '#core/object/canonical.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { itemsAt, memberAt, textAt } from '#core/object/value-at.ts';
import type { ClassEngine } from './engine.ts';

/** The credentials with which a workload starts its server. */
export interface WorkloadLogin {
  readonly secret: string;
  readonly passwordKey?: string | undefined;
  /** The container's variable with the user's name. Undefined for the administrator. */
  readonly user?: Json | undefined;
}

/** The variables of the official, Bitnami and Red Hat images. An engine's administrator comes first. */
const VARIABLES: readonly { engine?: RegExp; password: RegExp; user?: RegExp }[] = [
  { engine: /postgres/, password: /^POSTGRES(QL)?_(POSTGRES|ADMIN)_PASSWORD$/ },
  { engine: /postgres/, password: /^POSTGRES(QL)?_PASSWORD$/, user: /^POSTGRES(QL)?_USER(NAME)?$/ },
  { engine: /mariadb|mysql/, password: /^(MARIADB|MYSQL)_(MASTER_)?ROOT_PASSWORD$/ },
  { engine: /mariadb|mysql/, password: /^(MARIADB|MYSQL)_PASSWORD$/, user: /^(MARIADB|MYSQL)_USER$/ },
  { engine: /redis/, password: /^(REDIS|VALKEY)_PASSWORD$/ },
  // For any class with its own commands.
  { password: /_ROOT_PASSWORD$/, user: /_ROOT_USER(NAME)?$/ },
];

const nameOf = (item: Json): string => textMember(item, 'name') ?? '';

/** Finds the Secret and key behind a file of a container. */
function mountedSecret(path: string, container: Json, pod: Json | undefined): WorkloadLogin | undefined {
  for (const mount of itemsAt(container, 'volumeMounts')) {
    const directory = textMember(mount, 'mountPath')?.replace(/\/*$/, '/') ?? '/';
    const volume = itemsAt(pod, 'volumes').find((one) => nameOf(one) === nameOf(mount));
    const secret = textAt(volume, 'secret', 'secretName');
    if (secret === undefined || !`${path}/`.startsWith(directory)) continue;
    const file = textMember(mount, 'subPath') ?? path.slice(directory.length);
    const item = itemsAt(volume, 'secret', 'items').find((one) => textMember(one, 'path') === file);
    return { secret, passwordKey: textMember(item, 'key') ?? file };
  }
  return undefined;
}

/** Finds the Secret behind a container's variable, or behind the file that its `_FILE` variant names. */
function secretOf(name: RegExp, container: Json, pod: Json | undefined): WorkloadLogin | undefined {
  const variable = itemsAt(container, 'env').find((one) => name.test(nameOf(one).replace(/_FILE$/, '')));
  if (variable === undefined) return undefined;
  if (nameOf(variable).endsWith('_FILE'))
    return mountedSecret(textMember(variable, 'value') ?? '', container, pod);
  const secret = textAt(variable, 'valueFrom', 'secretKeyRef', 'name');
  return secret ? { secret, passwordKey: textAt(variable, 'valueFrom', 'secretKeyRef', 'key') } : undefined;
}

/** Finds the Secret from which a workload's pods get the server's password. */
export function workloadLogin(
  { spec }: KubeObject,
  { engine, isShipped }: ClassEngine,
): WorkloadLogin | undefined {
  const pod = memberAt(memberAt(spec, 'template'), 'spec');
  const containers = itemsAt(pod, 'containers');
  const known = VARIABLES.filter((one) => one.engine?.test(engine ?? '') ?? !isShipped);
  const userIn = (container: Json | undefined, name: RegExp | undefined): Json | undefined =>
    itemsAt(container, 'env').find((one) => name?.test(nameOf(one)));
  for (const { password, user } of known)
    for (const container of containers) {
      const found = secretOf(password, container, pod);
      if (found) return { ...found, user: userIn(container, user) };
    }
  // Only the pod can see the keys of a Secret that is imported as a whole.
  const [secret] = itemsAt(containers[0], 'envFrom').flatMap((one) => textAt(one, 'secretRef', 'name') ?? []);
  return secret && known.length > 0 ? { secret, user: userIn(containers[0], known.at(-1)?.user) } : undefined;
}
