# Backs up all databases of one Redis server to S3. See docs/backups.md for the Secrets.
# Set both redis images to the server's version.
apiVersion: jobdriver.backups.cozystack.io/v1alpha1
kind: JobBackupStrategy
metadata:
  name: redis-s3
spec:
  activeDeadlineSeconds: 14400
  artifact:
    uri: "s3://{{ Parameters.bucket }}/{{ BackupJob.Namespace }}/{{ BackupJob.Name }}.rdb"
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
          image: docker.io/library/redis:7.4
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          workingDir: /work
          volumeMounts: [{ name: work, mountPath: /work }]
          envFrom: [{ secretRef: { name: "{{ Release.Name }}-backup" } }]
          command: [sh, -euc]
          args:
            - |
              redis-cli -e -h "$REDIS_HOST" -p "${REDIS_PORT:-6379}" --rdb dump
              redis-check-rdb dump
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
              value: "{{ Parameters.bucket }}/{{ BackupJob.Namespace }}/{{ BackupJob.Name }}.rdb"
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
              value: "{{ Parameters.bucket }}/{{ Backup.Namespace }}/{{ Backup.Name }}.rdb"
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
          image: docker.io/library/redis:7.4
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          workingDir: /work
          volumeMounts: [{ name: work, mountPath: /work }]
          envFrom: [{ secretRef: { name: "{{ Release.Name }}-backup" } }]
          command: [sh, -euc]
          args:
            - |
              # A running server cannot load a dump, so a temporary server loads it and copies the keys over.
              redis-server --port 0 --unixsocket redis.sock --dbfilename dump --save "" --databases 1024 &
              server=$!
              trap 'kill $server' EXIT
              temporary() { env -u REDISCLI_AUTH redis-cli -e -s redis.sock "$@"; }
              until temporary dbsize >/dev/null 2>&1; do kill -0 $server; sleep 1; done
              copy() { # SOURCE_DATABASE TARGET_DATABASE
                printf %s "${REDISCLI_AUTH:-}" | temporary -n "$1" -x eval '
                  local cursor = "0"
                  repeat
                    local page = redis.call("SCAN", cursor, "COUNT", 500)
                    local command = { "MIGRATE", ARGV[1], ARGV[2], "", ARGV[3], 60000, "COPY", "REPLACE" }
                    if ARGV[4] ~= "" then table.insert(command, "AUTH"); table.insert(command, ARGV[4]) end
                    table.insert(command, "KEYS")
                    for _, key in ipairs(page[2]) do table.insert(command, key) end
                    if #page[2] > 0 then redis.call(unpack(command)) end
                    cursor = page[1]
                  until cursor == "0"' 0 "$REDIS_HOST" "${REDIS_PORT:-6379}" "$2"
              }
              keyspace=$(temporary info keyspace)
              databases=$(echo "$keyspace" | sed -n 's/^db\([0-9]*\):.*/\1/p')
              # Check that the target accepts keys from this version before erasing it.
              temporary -n 1023 set minutehand-restore-probe 1 ex 600
              for database in $databases; do copy 1023 "$database"; done
              redis-cli -e -h "$REDIS_HOST" -p "${REDIS_PORT:-6379}" flushall
              for database in $databases; do copy "$database" "$database"; done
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
              value: "{{ Parameters.bucket }}/{{ Backup.Namespace }}/{{ Backup.Name }}.rdb"
            - name: URI
              value: "{{ Backup.Artifact.URI }}"
          command: [sh, -euc]
          args:
            - |
              [ "$URI" = "s3://$KEY" ] || { echo "the Backup records $URI, not s3://$KEY" >&2; exit 1; }
              # Succeeds if the objects are already gone.
              rclone delete ":s3:${KEY%/*}" --include "/${KEY##*/}" --include "/${KEY##*/}.sha256"
