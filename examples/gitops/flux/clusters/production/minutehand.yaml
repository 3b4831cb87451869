apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: { name: minutehand, namespace: flux-system }
spec:
  interval: 10m
  retryInterval: 1m
  sourceRef: { kind: GitRepository, name: flux-system }
  path: ./minutehand
  prune: true
  wait: true
  # Flux applies no newer commit while it waits for a failing release.
  timeout: 2m
