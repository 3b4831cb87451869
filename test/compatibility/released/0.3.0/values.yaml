# Sets the values that this release added. Strings contain "given", so that they can be found in the output.
backups:
  bucket: given-bucket
  storageImage: registry.example/given-rclone
  parameters: { encryptionSecret: given-passphrase }
  pods: { priorityClassName: given-backup-priority }
  applications: [{ apiGroup: given.example, kind: Forgiven, resource: forgivens }]
  classes:
    given-class:
      type: command
      image: registry.example/given-image
      parameters: { dump: given-dump, restore: given-restore, test: given-test }
      pods:
        resources: { limits: { memory: 3Gi } }
        serviceAccountName: given-backup-account
        nodeSelector: { pool: given-pool }
        tolerations: [{ key: given-taint, operator: Exists }]
        affinity:
          { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: given-zone }] } }
        imagePullSecrets: [{ name: given-secret }]
        securityContext: { seLinuxOptions: { type: given-type } }
        labels: { team: given-label }
        annotations: { team: given-annotation }
        env: [{ name: TEAM, value: given-env }]
        caBundle: { configMap: given-ca, key: given-key }
        workVolume: { persistentVolumeClaim: { claimName: given-work } }
        activeDeadlineSeconds: 777
