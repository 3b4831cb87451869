/** The fields of Flux objects that decide what is deployed. See https://fluxcd.io/flux/components/. */
import type * as z from 'zod/mini';
import { data, fields, flag, ifSet, list, text, texts } from '#source/repository/declare.ts';

const reference = { kind: text, namespace: text, name: text };
const Reference = fields(reference);
export type Reference = z.output<typeof Reference>;

const named = fields({ name: text });
const applied = {
  suspend: flag,
  targetNamespace: text,
  commonMetadata: data,
  kubeConfig: fields({ secretRef: named, configMapRef: named }),
};
const edits = { patches: list(data), images: list(data) };

export const Kustomization = fields({
  ...applied,
  ...edits,
  sourceRef: Reference,
  path: text,
  prune: flag,
  deletionPolicy: text,
  namePrefix: text,
  nameSuffix: text,
  components: texts,
  ignoreMissingComponents: flag,
  postBuild: fields({ substitute: data, substituteFrom: list(Reference), substituteStrategy: text }),
});
export type Kustomization = z.output<typeof Kustomization>;

/** The dependencies of a Kustomization or HelmRelease. */
export const Dependent = fields({
  dependsOn: list(fields({ namespace: text, name: text })),
  sourceRef: Reference,
});

export const HelmChart = fields({
  chart: text,
  version: text,
  sourceRef: Reference,
  reconcileStrategy: text,
  valuesFiles: texts,
  ignoreMissingValuesFiles: flag,
});
export type HelmChart = z.output<typeof HelmChart>;

export const HelmRelease = fields({
  ...applied,
  chart: fields({ spec: HelmChart }),
  chartRef: ifSet(Reference),
  releaseName: text,
  values: data,
  valuesFrom: list(
    fields({ ...reference, valuesKey: text, targetPath: text, literal: flag, optional: flag }),
  ),
  postRenderers: list(fields({ kustomize: fields(edits) })),
});
export type HelmRelease = z.output<typeof HelmRelease>;

/** A GitRepository, OCIRepository, HelmRepository or Bucket. */
export const Source = fields({
  url: text,
  ignore: text,
  ref: fields({ commit: text, digest: text, name: text, semver: text, tag: text, branch: text }),
});

const Artifact = fields({ name: text, copy: list(fields({ from: text, to: text, exclude: texts })) });
export type Artifact = z.output<typeof Artifact>;

export const ArtifactGenerator = fields({
  sources: list(fields({ ...reference, alias: text })),
  artifacts: list(Artifact),
});

export const ResourceSet = fields({ inputsFrom: list(named) });

/** A ConfigMap, a Secret or a SealedSecret. */
export const KeyedData = fields({ data, stringData: data, spec: fields({ encryptedData: data }) });

export const ExternalSecret = fields({
  target: fields({ name: text, template: fields({ data, templateFrom: list(data), mergePolicy: text }) }),
  data: list(fields({ secretKey: text })),
  dataFrom: list(data),
});
