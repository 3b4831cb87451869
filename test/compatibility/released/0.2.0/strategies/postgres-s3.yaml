# Backs up one PostgreSQL database to S3. See docs/backups.md for the Secrets.
# Set both postgres images to the server's major version.
apiVersion: jobdriver.backups.cozystack.io/v1alpha1
kind: JobBackupStrategy
metadata:
  name: postgres-s3
spec:
  activeDeadlineSeconds: 14400
  artifact:
    uri: "s3://{{ Parameters.bucket }}/{{ BackupJob.Namespace }}/{{ BackupJob.Name }}.pgdump"
  template:
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        fsGroup: 999
        seccompProfile: { type: RuntimeDefault }
      volumes: [{ name: work, emptyDir: {} }]
      initContainers:
        - name: dump
          image: docker.io/library/postgres:17
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          workingDir: /work
          volumeMounts: [{ name: work, mountPath: /work }]
          envFrom: [{ secretRef: { name: "{{ Release.Name }}-backup" } }]
          command: [sh, -euc]
          args:
            - |
              pg_dump --no-password --format=custom --file=dump --dbname="$PGDATABASE"
      containers:
        - name: upload
          image: docker.io/rclone/rclone:1.73
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          workingDir: /work
          volumeMounts: [{ name: work, mountPath: /work }]
          envFrom: [{ secretRef: { name: backup-s3 } }]
          env:
            - name: RCLONE_CONFIG
              value: /dev/null
            - name: KEY
              value: "{{ Parameters.bucket }}/{{ BackupJob.Namespace }}/{{ BackupJob.Name }}.pgdump"
          command: [sh, -euc]
          args:
            - |
              sum=$(sha256sum dump)
              sum=${sum%% *}
              echo "$sum" >checksum
              trap 'rclone deletefile ":s3:$KEY" || true' EXIT
              rclone copyto --s3-no-check-bucket dump ":s3:$KEY"
              stored=$(rclone cat ":s3:$KEY" | sha256sum)
              [ "${stored%% *}" = "$sum" ] || { echo "s3://$KEY differs from the dump" >&2; exit 1; }
              rclone copyto --s3-no-check-bucket checksum ":s3:$KEY.sha256"
              trap - EXIT
              printf '{"sizeBytes":%d,"checksum":"sha256:%s"}' "$(wc -c <dump)" "$sum" >/dev/termination-log
  restoreTemplate:
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        fsGroup: 999
        seccompProfile: { type: RuntimeDefault }
      volumes: [{ name: work, emptyDir: {} }]
      initContainers:
        - name: download
          image: docker.io/rclone/rclone:1.73
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          workingDir: /work
          volumeMounts: [{ name: work, mountPath: /work }]
          envFrom: [{ secretRef: { name: backup-s3 } }]
          env:
            - name: RCLONE_CONFIG
              value: /dev/null
            - name: KEY
              value: "{{ Parameters.bucket }}/{{ Backup.Namespace }}/{{ Backup.Name }}.pgdump"
            - name: CHECKSUM
              value: '{{ Backup.Artifact.Checksum | default: "" }}'
          command: [sh, -euc]
          args:
            - |
              rclone copyto ":s3:$KEY" dump
              # A Backup has no checksum if its pod was deleted before a tick saw it.
              [ -n "$CHECKSUM" ] || CHECKSUM=sha256:$(rclone cat ":s3:$KEY.sha256")
              sum=$(sha256sum dump)
              [ "sha256:${sum%% *}" = "$CHECKSUM" ] || { echo "s3://$KEY does not match $CHECKSUM" >&2; exit 1; }
      containers:
        - name: restore
          image: docker.io/library/postgres:17
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          workingDir: /work
          volumeMounts: [{ name: work, mountPath: /work }]
          envFrom: [{ secretRef: { name: "{{ Release.Name }}-backup" } }]
          command: [sh, -euc]
          args:
            - |
              pg_restore --no-password --clean --if-exists --no-owner --single-transaction --dbname="$PGDATABASE" dump
  deleteTemplate:
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        fsGroup: 999
        seccompProfile: { type: RuntimeDefault }
      volumes: [{ name: work, emptyDir: {} }]
      containers:
        - name: delete
          image: docker.io/rclone/rclone:1.73
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          workingDir: /work
          volumeMounts: [{ name: work, mountPath: /work }]
          envFrom: [{ secretRef: { name: backup-s3 } }]
          env:
            - name: RCLONE_CONFIG
              value: /dev/null
            - name: KEY
              value: "{{ Parameters.bucket }}/{{ Backup.Namespace }}/{{ Backup.Name }}.pgdump"
            - name: URI
              value: "{{ Backup.Artifact.URI }}"
          command: [sh, -euc]
          args:
            - |
              [ "$URI" = "s3://$KEY" ] || { echo "the Backup records $URI, not s3://$KEY" >&2; exit 1; }
              # Succeeds if the objects are already gone.
              rclone delete ":s3:${KEY%/*}" --include "/${KEY##*/}" --include "/${KEY##*/}.sha256"
