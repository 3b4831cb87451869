apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: { name: backups, namespace: flux-system }
spec:
  dependsOn: [{ name: minutehand }]
  interval: 10m
  retryInterval: 1m
  sourceRef: { kind: GitRepository, name: flux-system }
  path: ./backups
  prune: true
