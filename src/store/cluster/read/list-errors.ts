import type { ListError } from '#core/model/observed.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { FailureCause } from '#store/cluster/http/http.ts';
import { roleForList } from '#store/cluster/permissions.ts';

/** Matches the API server's RBAC denial: the quoted user and an optional detail. */
const DENIAL =
  /^\S+ is forbidden: (User "(?:[^"\\]|\\.)*") cannot list resource "[^"]*" in API group "[^"]*" (?:at the cluster scope|in the namespace "[^"]*")(.*)$/s;

/** Omits the resource type, so that several types can share the message. */
export function summarizeListDenial(message: string, where: string): string {
  const [, user, more = ''] = DENIAL.exec(message) ?? [];
  return user === undefined ? message : `${user} may not list them ${where}${more}`;
}

export function roleBindingAdvice(role: string, namespaces: readonly string[]): string {
  const where = namespaces.length === 1 ? `namespace ${namespaces[0]}` : 'each of these namespaces';
  return `bind ${role} to that account with a RoleBinding in ${where}`;
}

/** Describes a forbidden cluster-wide list. */
export function clusterListForbiddenError(message: string, type: ResourceType): ListError {
  const narrower =
    ', or name the namespaces that it may read, with -n or `namespaces: [a, b]` in the configuration';
  return {
    reason: summarizeListDenial(message, 'in the whole cluster'),
    fix: `bind ${roleForList(type)} to that account with a ClusterRoleBinding${type.namespaced ? narrower : ''}`,
    denied: true,
  };
}

/** Describes forbidden lists in these namespaces. */
export function deniedIn(message: string, type: ResourceType, namespaces: readonly string[]): ListError {
  const where = namespaces.length === 1 ? 'namespace' : 'the namespaces';
  return {
    reason: summarizeListDenial(message, `in ${where} ${namespaces.join(', ')}`),
    fix: roleBindingAdvice(roleForList(type), namespaces),
    denied: true,
  };
}

function fixOf(cause: FailureCause): string | undefined {
  switch (cause) {
    case 'stopped':
      return undefined;
    case 'certificate':
      return 'check the address, and the certificate-authority-data of the cluster in the kubeconfig';
    case 'unsendable':
      return 'check the certificates of the kubeconfig, or of the service account';
    case 'slow':
      return 'raise retries.timeout and retries.budget in the configuration, or check the load on the server';
    case 'network':
      return 'check that the server is up and reachable, or select another cluster with --context';
  }
}

export function noResponseError(server: string, reason: string, cause: FailureCause): ListError {
  const fix = fixOf(cause);
  if (fix === undefined) return { reason };
  const problem = cause === 'slow' ? 'accepts connections but is slow' : 'cannot be reached';
  return { reason, server: `the API server ${server} ${problem}: ${reason}`, fix };
}
