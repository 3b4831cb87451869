/**
 * The fields that Kubernetes 1.37 adds, from k8s.io/api before its release. The client package, from which the schema
 * is generated, does not have them yet. Their content is not checked.
 */
export const NEWER_FIELDS: Readonly<Record<string, readonly string[]>> = {
  ClusterTrustBundleProjection: ['user'],
  ConfigMapVolumeSource: ['defaultUser'],
  DownwardAPIVolumeFile: ['user'],
  DownwardAPIVolumeSource: ['defaultUser'],
  EmptyDirVolumeSource: ['mode'],
  GRPCAction: ['mode'],
  HTTPGetAction: ['protocol'],
  JobSpec: ['scheduling'],
  KeyToPath: ['user'],
  PodCertificateProjection: ['user'],
  PodSpec: ['evictionResponders'],
  ProjectedVolumeSource: ['defaultUser'],
  SecretVolumeSource: ['defaultUser'],
  ServiceAccountTokenProjection: ['user'],
  VolumeMount: ['bindMountOptions'],
};
