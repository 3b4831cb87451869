apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: { name: minutehand, namespace: flux-system }
spec:
  interval: 1h
  url: https://git.example/OWNER/minutehand.git
  ref: { branch: main }
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: minutehand, namespace: flux-system }
spec:
  interval: 10m
  releaseName: minutehand
  targetNamespace: minutehand
  storageNamespace: minutehand
  chart:
    spec:
      chart: ./charts/minutehand
      sourceRef: { kind: GitRepository, name: minutehand }
  install:
    createNamespace: true
    strategy: { name: RetryOnFailure, retryInterval: 1m }
  upgrade:
    crds: CreateReplace
    strategy: { name: RetryOnFailure, retryInterval: 1m }
  driftDetection: { mode: enabled }
  values:
    image: { repository: registry.example/minutehand }
    backups: { bucket: backups/production }
    workloadNamespaces: [shop]
