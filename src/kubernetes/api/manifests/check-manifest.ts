import type { Finding } from '#core/kind/kind.ts';
import { UNCERTAIN_TEXT } from '#core/model/unresolved.ts';
import type { JsonObject } from '#core/object/object.ts';
import { valueAt } from '#core/object/value-at.ts';
import { checkSchema } from '#kubernetes/api/openapi/check-schema.ts';

/** The kinds that have a schema, by API version. */
const KINDS: Readonly<Record<string, string>> = {
  v1: 'ConfigMap Namespace PersistentVolumeClaim Secret Service ServiceAccount',
  'apps/v1': 'DaemonSet Deployment StatefulSet',
  'batch/v1': 'CronJob Job',
  'networking.k8s.io/v1': 'Ingress',
  'kustomize.toolkit.fluxcd.io/v1': 'Kustomization',
  'helm.toolkit.fluxcd.io/v2': 'HelmRelease',
  'source.toolkit.fluxcd.io/v1': 'GitRepository HelmRepository OCIRepository',
  'argoproj.io/v1alpha1': 'Application ApplicationSet',
};

export function hasSchema(apiVersion: string, kind: string): boolean {
  return Object.hasOwn(KINDS, apiVersion) && KINDS[apiVersion]?.split(' ').includes(kind) === true;
}

/** Checks a rendered manifest of a kind that has a schema. Values that are unknown offline are accepted. */
export function checkManifest(manifest: JsonObject): readonly Finding[] {
  const isUnknown = ({ code, path }: Finding): boolean => {
    const value = valueAt(manifest, path);
    return code !== 'UnknownField' && typeof value === 'string' && UNCERTAIN_TEXT.test(value);
  };
  return checkSchema(manifest, [], String(manifest['kind'])).filter((one) => !isUnknown(one));
}
