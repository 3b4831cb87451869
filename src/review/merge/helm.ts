/**
 * The rules of helm-controller 1.6. Sources: `ReleaseTargetChanged` in its internal/action/verify.go, the HelmChart
 * reference of Flux, and https://helm.sh/docs/topics/charts_hooks/.
 */

import type { Manifest } from '#core/model/manifest.ts';
import { keyText } from '#core/object/key.ts';
import { fieldOf, type Inventory } from './inventory.ts';
import { type Condition, type Controller, mark, markOf, setting } from './rule.ts';
import { isContents } from './unrendered.ts';

const HOOK = 'helm.sh/hook';

/** A hook that does not run in this operation. */
const idleHook: Condition = (owner, object, sides) => {
  const operation = sides.base.get(owner) ? 'upgrade' : 'install';
  return markOf(object, HOOK).includes(operation) ? undefined : mark(HOOK, /.+/)(owner, object, sides);
};

/** Flux keeps the packaged chart until its version changes. */
function staleChart(hasNewValues: boolean): Condition {
  return (owner, _, { base, head }) => {
    const [old, fresh] = [base, head].map((side) => side.childrenOf(owner)[0]?.output.packaged);
    if (!old || !fresh || old.version !== fresh.version || old.files === fresh.files) return undefined;
    if (hasNewValues !== (old.values !== fresh.values)) return undefined;
    return `the version in ${fresh.file} changes, or ${keyText(owner.key)} has reconcileStrategy: Revision`;
  };
}

function namespaceOf(release: Manifest): string {
  return String(fieldOf(release, 'spec.targetNamespace') || release.key.namespace);
}

/** What identifies an installed release. The name of a chart in an OCI repository is not known. */
function identityOf(release: Manifest, side: Inventory): Readonly<Record<string, unknown>> {
  const spec = (path: string): unknown => fieldOf(release, `spec.${path}`);
  const isListed = spec('chart.spec.sourceRef.kind') === 'HelmRepository';
  return {
    'target namespace': namespaceOf(release),
    'release name':
      spec('releaseName') || [spec('targetNamespace'), release.key.name].filter(Boolean).join('-'),
    'storage namespace': spec('storageNamespace') || release.key.namespace,
    'chart name': isListed
      ? String(spec('chart.spec.chart')).split('/').at(-1)
      : side.childrenOf(release)[0]?.output.chart,
  };
}

export const HELM_RELEASE: Controller = {
  exceptions: [
    [['sync'], 'suspended', setting('suspend', true)],
    [['sync'], 'chart-version', staleChart(false)],
    [['sync'], 'partly-deployed', staleChart(true)],
    [['create', 'update'], 'skipped', idleHook],
    [['delete'], 'not-pruned', setting('suspend', true)],
    [['prune', 'delete'], 'not-pruned', mark('helm.sh/resource-policy', /^keep$/)],
    [['prune', 'delete'], 'not-pruned', mark(HOOK, /.+/)],
  ],
  racesWithOwnSpec: false,
  replaces: [mark(HOOK, /\w+-upgrade/)],
  reinstalls: (before, after, { base, head }, fails) => {
    const [old, fresh] = [identityOf(before, base), identityOf(after, head)];
    const isInPlace = fieldOf(after, 'spec.upgrade.chartNameChangeStrategy') === 'InPlaceUpdate';
    const edits = Object.keys(old).filter(
      (name) =>
        old[name] && fresh[name] && old[name] !== fresh[name] && !(isInPlace && name === 'chart name'),
    );
    const name = keyText(after.key);
    // Helm 4 leaves the objects of a release whose target namespace has changed, and Helm 3 deletes them.
    if (edits.length > 0)
      return {
        why: `the ${edits[0]} of ${name} changes, so Flux uninstalls the release`,
        isCertain: edits[0] !== 'target namespace',
      };
    const remediation = (field: string): unknown => fieldOf(after, `spec.upgrade.remediation.${field}`);
    const uninstalls =
      remediation('strategy') === 'uninstall' &&
      (remediation('retries') || remediation('remediateLastFailure'));
    return uninstalls && fails()
      ? { why: `the upgrade of ${name} fails, and its remediation is to uninstall`, isCertain: true }
      : undefined;
  },
  continuesAfterRejection: () => 'maybe',
  waitsForJob: (job, object, _, { base }) =>
    markOf(job, HOOK).includes(job.parent && base.get(job.parent) ? 'pre-upgrade' : 'pre-install') &&
    !markOf(object, HOOK).includes('pre-'),
  restores: (release) => fieldOf(release, 'spec.driftDetection.mode') === 'enabled',
  createsNamespace: (release) =>
    fieldOf(release, 'spec.install.createNamespace') === true ? namespaceOf(release) : undefined,
  protection: (_, { key }) =>
    `make the chart annotate ${isContents(key) ? 'its claims' : keyText(key)} with helm.sh/resource-policy: keep`,
};
