import { forbidden, isSet, pattern, type Rule, required, when } from './rule.ts';

function oneOf(first: string, second: string): readonly Rule[] {
  return [
    when((value) => !isSet(value[second]), required(first)),
    when((value) => isSet(value[first]), forbidden(second, `may not be set together with ${first}`)),
  ];
}

/** The rules of Flux's CRDs that go beyond the types of their fields. */
export const GITOPS_RULES: Readonly<Record<string, readonly Rule[]>> = {
  HelmReleaseSpec: [
    ...oneOf('chart', 'chartRef'),
    pattern('releaseName', /^.{1,53}$/, 'must have at most 53 characters'),
  ],
  KubeConfig: oneOf('secretRef', 'configMapRef'),
  GitRepositorySpec: [pattern('url', /^(?:https?|ssh):\/\//, 'must start with https://, http:// or ssh://')],
  HelmRepositorySpec: [pattern('url', /^(?:https?|oci):\/\//, 'must start with https://, http:// or oci://')],
  OCIRepositorySpec: [pattern('url', /^oci:\/\//, 'must start with oci://')],
};
