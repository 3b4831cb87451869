# Installs the chart instead of an export. It replaces ../gitops/argo-cd/applications/minutehand.yaml.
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
    repoURL: https://git.example/OWNER/minutehand.git
    targetRevision: main
    path: charts/minutehand
    helm:
      values: |
        image: { repository: registry.example/minutehand }
        backups: { bucket: backups/production }
        workloadNamespaces: [shop]
  syncPolicy:
    automated: { prune: true, selfHeal: true }
    syncOptions: [CreateNamespace=true, ServerSideApply=true]
