/** The newest release of Kubernetes whose fields are accepted. */
export const KUBERNETES_VERSION = '1.38';

/**
 * The fields that Kubernetes 1.37 and 1.38 add, from k8s.io/api. The client package, from which the schema is
 * generated, does not have them yet. Their content is not checked.
 */
export const NEWER_FIELDS: Readonly<Record<string, readonly string[]>> = {
  ClusterTrustBundleProjection: ['user'],
  ConfigMapVolumeSource: ['defaultUser'],
  Container: ['hostCgroupNamespace'],
  DeploymentSpec: ['scheduling'],
  DownwardAPIVolumeFile: ['user'],
  DownwardAPIVolumeSource: ['defaultUser'],
  EmptyDirVolumeSource: ['mode'],
  EphemeralContainer: ['hostCgroupNamespace'],
  GRPCAction: ['mode'],
  HTTPGetAction: ['protocol'],
  JobSpec: ['scheduling'],
  KeyToPath: ['user'],
  PodCertificateProjection: ['user'],
  PodFailurePolicyRule: ['name'],
  PodSpec: ['evictionResponders', 'podNetwork'],
  ProjectedVolumeSource: ['defaultUser'],
  SeccompProfile: ['oci'],
  SecretVolumeSource: ['defaultUser'],
  SecurityContext: ['cgroupOptions'],
  ServiceAccountTokenProjection: ['user'],
  VolumeMount: ['bindMountOptions'],
};
