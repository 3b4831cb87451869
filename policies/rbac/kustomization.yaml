apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - applications.yaml
  - config-maps.yaml
  - coverage.yaml
  - cron-jobs.yaml
  - handover.yaml
  - job-driver.yaml
  - managed-jobs.yaml
  - plan.yaml
  - read.yaml
  - reconcile.yaml
