# Runs one tick manually, with the account and configuration from whole-cluster or empty-cluster.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: minutehand
resources:
  - job.yaml
images:
  - name: minutehand
    newName: minutehand
    newTag: 0.13.0
