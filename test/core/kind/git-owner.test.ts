import { expect, test } from 'vitest';
import { gitOwnerOf } from '#core/kind/git-owner.ts';

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';
const FLUX = 'kustomize.toolkit.fluxcd.io';

test.each([
  ['kustomize-controller', 'Apply', {}, 'Flux'],
  ['kustomize-controller', 'Apply', { [`${FLUX}/reconcile`]: 'disabled' }, undefined],
  ['kustomize-controller', 'Apply', { [`${FLUX}/ssa`]: 'IfNotPresent' }, undefined],
  ['helm-controller', 'Apply', {}, 'Flux'],
  ['argocd-controller', 'Apply', {}, 'Argo CD'],
  ['argocd-controller', 'Update', { [LAST_APPLIED]: '{"spec":{"suspend":false}}' }, 'Argo CD'],
  ['argocd-controller', 'Update', { [LAST_APPLIED]: '{"spec":{}}' }, undefined],
  ['kubectl', 'Apply', {}, undefined],
])(
  'spec.suspend from %s by %s, with the annotations %j, is set back by %s',
  (manager, operation, annotations, name) => {
    const managedFields = [{ manager, operation, fieldsV1: { 'f:spec': { 'f:suspend': {} } } }];
    const object = {
      apiVersion: 'batch/v1',
      kind: 'CronJob',
      metadata: { name: 'a', annotations, managedFields },
    };
    expect(gitOwnerOf(object, ['spec', 'suspend'])?.name).toBe(name);
  },
);
