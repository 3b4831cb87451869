apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: { name: root, namespace: argocd }
spec:
  project: default
  destination: { server: "https://kubernetes.default.svc", namespace: argocd }
  source:
    repoURL: https://git.example/OWNER/fleet.git
    targetRevision: main
    path: applications
  syncPolicy:
    automated: { prune: true }
