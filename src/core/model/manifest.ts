import type { JsonObject, ObjectKey } from '#core/object/object.ts';

/** A rendered object of any kind. */
export interface Manifest {
  readonly key: ObjectKey;
  readonly apiVersion: string;
  readonly cluster: string;
  /** The Flux or Argo CD object that deploys it. */
  readonly parent: Manifest | undefined;
  /** It is parsed on first use, so read it only for the few objects that a change concerns. */
  readonly value: JsonObject;
  readonly text: string;
  /** Neither the manifest nor its owner sets a namespace, so `key` has a default one. */
  readonly lacksNamespace: boolean;
  /** The Flux variables that it uses and that nothing sets. */
  readonly unset: readonly string[];
  /** What it shares with the other objects of its build. */
  readonly output: {
    readonly metadata?: JsonObject;
    readonly chart?: string | undefined;
    readonly packaged?: PackagedChart | undefined;
    /** `GROUP/KIND` of the CRDs that a HelmRelease installs, with those in `crds` directories, which are not rendered. */
    readonly definedKinds?: readonly string[] | undefined;
  };
}

/** A chart in this repository that Flux packages again only when its version changes. */
export interface PackagedChart {
  /** Its Chart.yaml. */
  readonly file: string;
  readonly version: string;
  /** Digests of the chart's files and of the release's values. */
  readonly files: string;
  readonly values: string;
}

export interface ManifestFault {
  readonly code: 'BuildFailed' | 'UnsetVariable';
  readonly what: string;
  readonly fix: string;
  /** The name of the unset variable. */
  readonly variable?: string;
}

/** Whether a Flux controller applies the object on the server, which fills in no namespace and drops no field. */
export function isAppliedByFlux({ parent }: Manifest): boolean {
  return parent?.key.kind === 'Kustomization' || parent?.key.kind === 'ResourceSet';
}

/** The faults that Flux finds before it sends an object to the API server. */
export function manifestFaults(object: Manifest, isNamespaced: () => boolean): readonly ManifestFault[] {
  if (object.lacksNamespace && isAppliedByFlux(object) && isNamespaced())
    return [
      {
        code: 'BuildFailed',
        what: 'Flux rejects an object without a namespace',
        fix: 'set metadata.namespace, or targetNamespace in its Kustomization',
      },
    ];
  return object.unset.map((variable) => ({
    code: 'UnsetVariable',
    what: `nothing sets \${${variable}}, so Flux replaces it with nothing or rejects the build`,
    fix: `set it in the Kustomization, or write $\${${variable}} if it is not a Flux variable`,
    variable,
  }));
}
