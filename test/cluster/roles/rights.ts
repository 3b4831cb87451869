import type { JsonObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import type { AuditEntry } from '#test/cluster/support/audit-log.ts';
import { until } from '#test/cluster/support/until.ts';
import { MERGE, mustRequest } from '#test/cluster/world/api.ts';
import { objectAt, objects, policyFiles, texts } from '#test/system/policies/read-policies.ts';

export type Role =
  | 'minutehand-cron-jobs'
  | 'minutehand-handover'
  | 'minutehand-managed-jobs'
  | 'minutehand-plan'
  | 'minutehand-read'
  | 'minutehand-coverage'
  | 'minutehand-reconcile';

/** An RBAC permission: one verb on one resource. */
export interface Permission {
  readonly verb: string;
  readonly group: string;
  /** `resource` or `resource/subresource`. */
  readonly resource: string;
}

const ROLES = '/apis/rbac.authorization.k8s.io/v1/clusterroles';
const REVIEWS = '/apis/authorization.k8s.io/v1/subjectaccessreviews';

/** Formats a permission as `verb resource.group/subresource`. */
export function permissionText({ verb, group, resource }: Permission): string {
  const [plural, ...subresource] = resource.split('/');
  return `${verb} ${[group === '' ? plural : `${plural}.${group}`, ...subresource].join('/')}`;
}

export function permissionTo(verb: string, { group, plural }: ResourceType, subresource?: string): string {
  return permissionText({
    verb,
    group,
    resource: subresource === undefined ? plural : `${plural}/${subresource}`,
  });
}

/** The permission that a request used. */
export function permissionUsed({ verb, objectRef = {} }: AuditEntry): string {
  const { apiGroup: group = '', resource = '', subresource } = objectRef;
  return permissionText({
    verb,
    group,
    resource: subresource === undefined ? resource : `${resource}/${subresource}`,
  });
}

function rulesOf(role: Role): readonly JsonObject[] {
  const documents = policyFiles('rbac').flatMap((file) => file.documents);
  const document = documents.find((one) => objectAt(one, 'metadata')['name'] === role);
  if (document === undefined) throw new Error(`no role ${role} in policies/rbac`);
  return objects(document['rules']);
}

/** The permissions of a role in `policies/rbac`. */
export function permissionsOf(role: Role): readonly Permission[] {
  return rulesOf(role).flatMap(({ apiGroups, resources, verbs }) =>
    texts(apiGroups).flatMap((group) =>
      texts(resources).flatMap((resource) => texts(verbs).map((verb) => ({ verb, group, resource }))),
    ),
  );
}

/** A user and a namespace. Without a namespace, access is checked cluster-wide. */
export interface Subject {
  readonly user: string;
  readonly namespace?: string;
}

async function isAllowed(
  server: ApiServer,
  { user, namespace }: Subject,
  { verb, group, ...right }: Permission,
): Promise<boolean> {
  const [resource, subresource] = right.resource.split('/');
  const spec = { user, resourceAttributes: { namespace, verb, group, resource, subresource } };
  const { status } = await mustRequest(server, 'POST', REVIEWS, { spec });
  return (status as { readonly allowed: boolean }).allowed;
}

/** Waits for a permission change, because the authorizer reads from a cache. */
export async function untilAllowed(
  server: ApiServer,
  subject: Subject,
  right: Permission,
  allowed = true,
): Promise<void> {
  await until(`${permissionText(right)} is ${allowed ? 'granted' : 'gone'}`, async () =>
    (await isAllowed(server, subject, right)) === allowed ? true : undefined,
  );
}

interface Lack {
  readonly role: Role;
  readonly right: Permission;
  /** A user who is bound to the role. */
  readonly subject: Subject;
}

function ruleOf({ verb, group, resource }: Permission): object {
  return { apiGroups: [group], resources: [resource], verbs: [verb] };
}

/** Removes one permission from a role while `act` runs, and always restores it. */
export async function withoutPermission<T>(
  server: ApiServer,
  { role, right, subject }: Lack,
  act: () => Promise<T>,
): Promise<T> {
  const path = `${ROLES}/${role}`;
  const rest = permissionsOf(role).filter((one) => permissionText(one) !== permissionText(right));
  await mustRequest(server, 'PATCH', path, { rules: rest.map(ruleOf) }, MERGE);
  try {
    await untilAllowed(server, subject, right, false);
    return await act();
  } finally {
    await mustRequest(server, 'PATCH', path, { rules: rulesOf(role) }, MERGE);
    await untilAllowed(server, subject, right);
  }
}
