import { readFileSync } from 'node:fs';
import { parseAllDocuments } from 'yaml';
import type { JsonObject } from '#core/object/object.ts';
import { objectAt, objects, policyFiles, texts } from '#test/system/policies/read-policies.ts';

export const KIND_SETTINGS = ['etcdDefragPolicy', 'snapshotSchedule', 'backupPlan', 'cronJob'];
export const MODE_SETTINGS = [...KIND_SETTINGS, 'jobDriver', 'managedJobs'];

/** Of the resources without a bundled CRD. A RoleBinding can grant `get` on its own namespace. */
const CLUSTER_SCOPED = /^(priority|runtime|storage|volumesnapshot)classes$|^clusterworkflowtemplates$/;

/** The settings that use each "GROUP RESOURCE VERB" of minutehand-reconcile. The first match applies. */
const USERS: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^etcd-operator\./, ['etcdDefragPolicy']],
  [/^kopiur\S+ snapshots (delete|patch)/, ['snapshotSchedule', 'retention']],
  [/^kopiur\./, ['snapshotSchedule']],
  [/ persistentvolumeclaims /, ['snapshotSchedule', 'jobDriver']],
  [/^backups\..* (get|list)$/, ['backupPlan', 'jobDriver']],
  [/^backups\./, ['backupPlan']],
  [/^jobdriver\./, ['jobDriver']],
  [/^batch cronjobs /, ['cronJob']],
  [/^batch jobs /, ['snapshotSchedule', 'cronJob', 'jobDriver', 'managedJobs']],
  [/ events create/, [...MODE_SETTINGS, 'retention']],
  [/ events /, MODE_SETTINGS],
];

/** Returns the SETTING=MODE pairs that need a permission of a role. */
function modesFor(role: unknown, permission: string): readonly string[] {
  const modes = (setting: string): readonly string[] => [
    `${setting}=manage`,
    ...(KIND_SETTINGS.includes(setting) ? [`${setting}=handover`] : []),
    ...(/ (get|list)$/.test(permission) ? [`${setting}=observe`] : []),
  ];
  const found = {
    'minutehand-reconcile': USERS.find(([pattern]) => pattern.test(permission))?.[1].flatMap(modes),
    'minutehand-cron-jobs': ['cronJob=manage'],
    'minutehand-handover': ['cronJob=handover'],
    'minutehand-job-driver': ['jobDriver=manage'],
    'minutehand-applications-cozystack': ['jobDriver=manage'],
    'minutehand-managed-jobs': modes('managedJobs'),
    'minutehand-plan': [],
    'minutehand-coverage': [],
    'minutehand-config-maps': ['health=true'],
    // The chart grants Leases only in its own namespace.
    'minutehand-read': permission.includes(' leases ') ? [] : ['health=true'],
  }[String(role)];
  if (!found) throw new Error(`"${permission}" of ${role} has no mode; add it to ${import.meta.filename}`);
  return found;
}

/** Whether an optional role writes Jobs, CronJobs or pods with these verbs. The value workloadNamespaces limits that. */
function isWorkload(role: JsonObject, group: string, verbs: readonly string[]): boolean {
  const isOptional = objectAt(role, 'metadata')['name'] !== 'minutehand-reconcile';
  return isOptional && ['batch', ''].includes(group) && verbs.some((verb) => !['get', 'list'].includes(verb));
}

/** Splits the roles in policies/rbac by the modes that need them. */
export function chartRbac(): object {
  const roles = policyFiles('rbac').flatMap(({ documents }) => documents);
  const crds = policyFiles('crd').map(({ documents }) => objectAt(documents[0], 'spec'));
  const split = (role: JsonObject, group: string, resource: string, verbs: readonly string[]) => {
    const crd = crds.find(
      (spec) => spec['group'] === group && objectAt(spec, 'names')['plural'] === resource,
    );
    const modes = (verb: string) =>
      modesFor(objectAt(role, 'metadata')['name'], `${group} ${resource} ${verb}`).join();
    return [...new Set(verbs.map(modes))].filter(Boolean).map((when) => ({
      apiGroups: [group],
      resources: [resource],
      verbs: verbs.filter((verb) => modes(verb) === when),
      scope:
        crd?.['scope'] ??
        (CLUSTER_SCOPED.test(resource) ? 'Cluster' : undefined) ??
        (isWorkload(
          role,
          group,
          verbs.filter((verb) => modes(verb) === when),
        )
          ? 'Workload'
          : 'Namespaced'),
      when: when.split(','),
    }));
  };
  return {
    settings: MODE_SETTINGS,
    rules: roles.flatMap((role) =>
      objects(role['rules']).flatMap(({ apiGroups, resources, verbs }) =>
        texts(apiGroups).flatMap((group) =>
          texts(resources).flatMap((resource) => split(role, group, resource, texts(verbs))),
        ),
      ),
    ),
    applications: roles.find((role) => role['aggregationRule'])?.['aggregationRule'],
    kubeStateMetrics: parseAllDocuments(readFileSync('examples/monitoring/rbac.yaml', 'utf8'))[0]?.toJS()
      .rules,
  };
}
