import { stringify } from 'yaml';
import { policyFiles } from '#test/system/policies/read-policies.ts';

interface Crd {
  readonly metadata: object;
  readonly spec: {
    readonly group: string;
    readonly names: { readonly kind: string; readonly plural: string };
  };
}

export interface Subchart {
  readonly name: string;
  readonly kind: string;
  /** The key under the value `crds` that turns it on or off. */
  readonly condition: string;
}

/**
 * Helm can create an object in the release that installs its CRD only if that CRD is in a directory `crds/`. No template
 * can turn such a directory off, so each of these CRDs has a subchart with a condition.
 */
export const SUBCHARTS: readonly Subchart[] = [
  { name: 'backup-class-crd', kind: 'BackupClass', condition: 'backupClass' },
  { name: 'job-backup-strategy-crd', kind: 'JobBackupStrategy', condition: 'jobBackupStrategy' },
];
const SUBCHART_VERSION = '1.0.0';

/** For each group of another operator, an API that the operator serves and the chart does not. */
const OPERATOR_APIS: Readonly<Record<string, string>> = {
  'backups.cozystack.io': 'strategy.backups.cozystack.io/v1alpha1',
  'etcd-operator.cozystack.io': 'etcd-operator.cozystack.io/v1alpha2/EtcdCluster',
  'kopiur.home-operations.com': 'kopiur.home-operations.com/v1alpha1/Restore',
};

/** Deleting a CRD deletes all of its objects. */
const KEEP = {
  'helm.sh/resource-policy': 'keep',
  'argocd.argoproj.io/sync-options': 'Delete=false,Prune=false',
  // Otherwise a CRD that the values no longer need would keep the Application out of sync.
  'argocd.argoproj.io/compare-options': 'IgnoreExtraneous',
  'kustomize.toolkit.fluxcd.io/prune': 'disabled',
};

function keptCrds(): readonly Crd[] {
  return policyFiles('crd')
    .map(({ documents }) => documents[0] as unknown as Crd)
    .map((crd) => ({ ...crd, metadata: { ...crd.metadata, annotations: KEEP } }));
}

/** One line for each CRD, with what the templates need to know about it. */
export function chartCrds(): string {
  const entries = keptCrds().map((crd) => {
    const subchart = SUBCHARTS.find(({ kind }) => kind === crd.spec.names.kind);
    const operatorApi = OPERATOR_APIS[crd.spec.group] ?? '';
    const file = `policies/crd/${crd.spec.group}_${crd.spec.names.plural}.yaml`;
    const forBackups = crd.spec.group.endsWith('backups.cozystack.io');
    return {
      file,
      forBackups,
      operatorApi,
      subchart: subchart?.name ?? '',
      condition: subchart?.condition ?? '',
      crd,
    };
  });
  return entries.map((entry) => `- ${JSON.stringify(entry)}\n`).join('');
}

/** Helm uses the first value that is set. An account that may create no role usually may create no CRD either. */
export function dependencyOn({ name, condition }: Subchart): object {
  return { name, version: SUBCHART_VERSION, condition: `crds.${condition},rbac.create` };
}

export function subchartFile({ name, kind }: Subchart): string {
  return stringify({ apiVersion: 'v2', name, description: `The CRD of ${kind}`, version: SUBCHART_VERSION });
}

export function subchartCrd({ kind }: Subchart): string {
  return stringify(keptCrds().find((crd) => crd.spec.names.kind === kind));
}
