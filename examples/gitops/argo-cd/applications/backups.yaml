apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: { name: backups, namespace: argocd }
spec:
  project: default
  destination: { server: "https://kubernetes.default.svc", namespace: shop }
  source:
    repoURL: https://git.example/OWNER/fleet.git
    targetRevision: main
    path: backups
  syncPolicy:
    automated: { prune: true, selfHeal: true }
    retry: { limit: -1, refresh: true, backoff: { maxDuration: 1m } }
