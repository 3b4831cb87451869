apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: minutehand
  namespace: argocd
  finalizers: [resources-finalizer.argocd.argoproj.io]
spec:
  project: default
  destination: { server: "https://kubernetes.default.svc", namespace: minutehand }
  source:
    repoURL: https://git.example/OWNER/fleet.git
    targetRevision: main
    path: minutehand # minutehand install --export writes this directory
  syncPolicy:
    automated: { prune: true, selfHeal: true }
    syncOptions: [ServerSideApply=true]
