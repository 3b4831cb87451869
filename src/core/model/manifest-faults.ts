import type { Manifest } from './manifest.ts';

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
