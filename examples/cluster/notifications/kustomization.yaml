# whole-cluster with health and notifications. Save the URL in the file url.txt, and put that in a Secret:
#   kubectl create secret generic minutehand-notifications -n minutehand --from-file=url=url.txt
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../whole-cluster
  - cluster-role-binding.yaml
configMapGenerator:
  - name: minutehand
    namespace: minutehand
    behavior: replace
    files:
      - config.yaml
    options:
      disableNameSuffixHash: true
patches:
  - target: { kind: Role, name: minutehand-lease }
    patch: |
      - { op: add, path: /rules/0/resourceNames/-, value: minutehand-notifications }
  - target: { kind: CronJob, name: minutehand }
    # The Secret is optional, because a missing one must not keep the tick from starting runs.
    patch: |
      - op: add
        path: /spec/jobTemplate/spec/template/spec/volumes/-
        value: { name: notifications, secret: { secretName: minutehand-notifications, optional: true } }
      - op: add
        path: /spec/jobTemplate/spec/template/spec/containers/0/volumeMounts/-
        value: { name: notifications, mountPath: /notifications, readOnly: true }
