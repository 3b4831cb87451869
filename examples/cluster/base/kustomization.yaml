# The tick CronJob without RBAC. Overlays add the permissions.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: minutehand
resources:
  - namespace.yaml
  - service-account.yaml
  - cron-job.yaml
configMapGenerator:
  - name: minutehand
    files:
      - config.yaml
generatorOptions:
  # Each tick reads the file again, so a hash suffix would only leave old ConfigMaps behind.
  disableNameSuffixHash: true
images:
  - name: minutehand
    newName: minutehand
    newTag: 0.13.0
