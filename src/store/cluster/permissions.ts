import type { ResourceType } from '#core/object/resource.ts';
import grants from './role-grants.json' with { type: 'json' };

/** The shipped roles by `VERB GROUP/RESOURCE`. `npm run gen` derives them from `policies/rbac`. */
const GRANTS: Readonly<Record<string, readonly string[]>> = grants;

const RBAC_DENIAL = / cannot ([a-z]+) resource "([^"]+)" in API group "([^"]*)"/;
const OWNER_DENIAL = 'cannot set blockOwnerDeletion';
const [READ, RECONCILE] = ['minutehand-read', 'minutehand-reconcile'];

const PURPOSES: Readonly<Record<string, string>> = {
  'minutehand-cron-jobs': 'cronJob: manage',
  'minutehand-handover': 'handed-over CronJobs',
  'minutehand-job-driver': 'jobDriver: manage',
  'minutehand-managed-jobs': 'managedJobs: manage',
};

/** Names the shipped roles that grant a permission. */
function shippedRole(verb: string, group: string, resource: string): string | undefined {
  const roles = GRANTS[`${verb} ${group}/${resource}`];
  if (roles === undefined) return undefined;
  if (roles.includes(RECONCILE))
    return `the ClusterRole ${RECONCILE}${roles.includes(READ) ? ` (${READ} for read-only commands)` : ''}`;
  const choices = roles.map((role) => (role in PURPOSES ? `${role} (for ${PURPOSES[role]})` : role));
  return `the ClusterRole ${choices.join(' or ')}`;
}

function customRole(verb: string, group: string, resource: string): string {
  return `a role of your own that grants ${verb} on ${resource}${group === '' ? '' : ` in ${group}`}`;
}

export function roleForList({ group, plural }: ResourceType): string {
  const role = shippedRole('list', group, plural);
  return role ? `${role} from policies/rbac` : customRole('list', group, plural);
}

/** Whether the API server calls a request forbidden. The status does not show it: an admission policy's is 422. */
export function isDenial(message: string): boolean {
  return message.includes('forbidden');
}

/** Returns the fix for an RBAC denial, and undefined for a denial by a quota or an admission policy. */
export function permissionFix(message: string): string | undefined {
  if (message.includes(OWNER_DENIAL))
    return "grant update on the finalizers subresource of the object's owner, as the roles in policies/rbac do";
  const [, verb, resource = '', group = ''] = RBAC_DENIAL.exec(message) ?? [];
  if (verb === undefined) return undefined;
  const role = shippedRole(verb, group, resource);
  if (role === undefined) return `bind ${customRole(verb, group, resource)} to this account`;
  const bind = `bind ${role} from policies/rbac to this account`;
  const roles = GRANTS[`${verb} ${group}/${resource}`] ?? [];
  if (roles.every((name) => name === READ)) return `${bind}, or set the chart's value health.enabled`;
  const values = roles.includes('minutehand-handover')
    ? 'handed-over CronJobs need the value `handover: [cronJob]`'
    : 'the values `config` and `handover` grant the permissions';
  const isWorkload =
    ['batch', ''].includes(group) && !roles.includes(RECONCILE) && !['get', 'list'].includes(verb);
  const namespaces = isWorkload ? ', and `workloadNamespaces` must permit the namespace' : '';
  return `${bind}; with the Helm chart, ${values}${namespaces}`;
}
