# Installs the tick, its configuration and its RBAC in the namespace team-a.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: team-a
resources:
  - ../base
  - ../lease
  - ../../../policies/rbac
  - role-binding.yaml
  # Cluster-wide list permissions. To avoid them, remove this line and set snapshotSchedule: off and
  # jobDriver: off in config.yaml.
  - cluster-repositories.yaml
configMapGenerator:
  - name: minutehand
    behavior: replace
    files:
      - config.yaml
generatorOptions:
  disableNameSuffixHash: true
patches:
  # The namespace already exists and belongs to the team.
  - target:
      kind: Namespace
    patch: |-
      $patch: delete
      apiVersion: v1
      kind: Namespace
      metadata:
        name: minutehand
  - target:
      kind: ClusterRole
      name: minutehand-(applications|applications-cozystack|config-maps|coverage|cron-jobs|handover|job-driver|managed-jobs|plan|read)
    patch: |-
      $patch: delete
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata:
        name: any
  # The same rules as for a whole cluster, as a Role.
  - target:
      kind: ClusterRole
      name: minutehand-reconcile
    options:
      allowKindChange: true
    patch: |-
      - op: replace
        path: /kind
        value: Role
      - op: add
        path: /metadata/namespace
        value: team-a
