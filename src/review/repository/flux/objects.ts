/** The fields of Flux objects that decide what is deployed. See https://fluxcd.io/flux/components/. */
import type * as z from 'zod/mini';
import { fields, flag, ifSet, list, mapField, text, texts } from '#review/repository/fields/declare.ts';

const reference = { kind: text, namespace: text, name: text };
const Reference = fields(reference);
export type Reference = z.output<typeof Reference>;

const named = fields({ name: text });
const applied = {
  targetNamespace: text,
  commonMetadata: mapField,
  kubeConfig: fields({ secretRef: named, configMapRef: named }),
};
const edits = { patches: list(mapField), images: list(mapField) };

export const Kustomization = fields({
  ...applied,
  ...edits,
  sourceRef: Reference,
  path: text,
  namePrefix: text,
  nameSuffix: text,
  components: texts,
  ignoreMissingComponents: flag,
  postBuild: fields({
    substitute: mapField,
    substituteFrom: list(Reference),
    substituteStrategy: text,
  }),
});
export type Kustomization = z.output<typeof Kustomization>;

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
  values: mapField,
  valuesFrom: list(
    fields({
      ...reference,
      valuesKey: text,
      targetPath: text,
      literal: flag,
      optional: flag,
    }),
  ),
  postRenderers: list(fields({ kustomize: fields(edits) })),
});
export type HelmRelease = z.output<typeof HelmRelease>;

/** A GitRepository, OCIRepository, HelmRepository or Bucket. */
export const Source = fields({
  url: text,
  ref: fields({
    commit: text,
    digest: text,
    name: text,
    semver: text,
    tag: text,
    branch: text,
  }),
});

/** The fields of a source that decide which files its archive has. */
export const SourceFiles = fields({
  ignore: text,
  sparseCheckout: texts,
  recurseSubmodules: flag,
  include: list(fields({ repository: fields({ name: text }), fromPath: text, toPath: text })),
});
export type SourceFiles = z.output<typeof SourceFiles>;

const Artifact = fields({
  name: text,
  copy: list(fields({ from: text, to: text, exclude: texts })),
});
export type Artifact = z.output<typeof Artifact>;

export const ArtifactGenerator = fields({
  sources: list(fields({ ...reference, alias: text })),
  artifacts: list(Artifact),
});

const templates = { resources: list(mapField), resourcesTemplate: text };

/** See https://fluxoperator.dev/docs/crd/resourceset/. */
export const ResourceSet = fields({
  ...templates,
  steps: list(fields(templates)),
  commonMetadata: mapField,
  inputs: list(mapField),
  inputsFrom: list(fields({ name: text, selector: mapField })),
  inputStrategy: fields({ name: text, includeEmptyProviders: flag }),
});
export type ResourceSet = z.output<typeof ResourceSet>;

export const InputProvider = fields({ type: text, defaultValues: mapField });

/** A ConfigMap, a Secret or a SealedSecret. */
export const ConfigMapOrSecret = fields({
  data: mapField,
  stringData: mapField,
  spec: fields({ encryptedData: mapField }),
});

export const ExternalSecret = fields({
  target: fields({
    name: text,
    template: fields({
      data: mapField,
      templateFrom: list(mapField),
      mergePolicy: text,
    }),
  }),
  data: list(fields({ secretKey: text })),
  dataFrom: list(mapField),
});
