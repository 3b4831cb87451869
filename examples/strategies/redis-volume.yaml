# Generated from charts/minutehand/scripts by "npm run gen".
# Backs up all databases of one Redis server to a volume. See docs/backups/backups.md.
apiVersion: jobdriver.backups.cozystack.io/v1alpha1
kind: JobBackupStrategy
metadata:
  name: redis-volume
  annotations: { kustomize.toolkit.fluxcd.io/substitute: disabled }
spec:
  activeDeadlineSeconds: 14400
  planParameters: [ secret, passwordKey, user, service, port, capacity ]
  overridableParameters: [ encryptionSecret, capacity, restoreMode, eraseFirst ]
  artifact:
    uri: "pvc://{{ Parameters.claim }}/{{ BackupJob.Namespace }}/{{ BackupJob.Name }}.{{ BackupJob.UID | slice: 0, 8 }}.rdb"
  defaults:
    pod:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      volumes:
        - { name: work, emptyDir: {} }
        - { name: tmp, emptyDir: {} }
        - { name: backups, persistentVolumeClaim: { claimName: "{{ Parameters.claim }}" } }
    container:
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: { drop: [ ALL ] }
      resources: { requests: { cpu: 100m, memory: 128Mi }, limits: { cpu: "1", memory: 1Gi } }
      terminationMessagePolicy: FallbackToLogsOnError
      workingDir: /work
      volumeMounts: [ { name: work, mountPath: /work }, { name: tmp, mountPath: /tmp } ]
  template:
    spec:
      volumes:
        - { name: secret, secret: { secretName: "{{ Target.Secret }}", optional: true } }
        - $json: '{% if Target.WorkloadSecret %}{"name":"workload","secret":{"secretName":"{{ Target.WorkloadSecret }}","optional":true}}{% endif %}'
        - $json: '{% if Target.BackupSecret %}{"name":"own","secret":{"secretName":"{{ Target.BackupSecret }}","optional":true}}{% endif %}'
      initContainers:
        - name: dump
          image: '{{ Parameters.image | default: "docker.io/library/redis:7.4" }}'
          command: [ sh, /scripts/redis-dump.sh ]
          resources:
            requests:
              ephemeral-storage: "{% assign stored = Previous.Artifact.SizeBytes | default: 0 | times: 2 %}{{ stored | divided_by: 1048576 | ceil | plus: 256 }}Mi"
          volumeMounts:
            - { name: secret, mountPath: /secret, readOnly: true }
            - $json: '{% if Target.WorkloadSecret %}{"name":"workload","mountPath":"/workload","readOnly":true}{% endif %}'
            - $json: '{% if Target.BackupSecret %}{"name":"own","mountPath":"/own","readOnly":true}{% endif %}'
          envFrom:
            - $json: '{% if Target.BackupSecret %}{"secretRef":{"name":"{{ Target.BackupSecret }}","optional":true}}{% endif %}'
            - $json: '{% if Target.BackupSecret %}{"prefix":"OWN_","secretRef":{"name":"{{ Target.BackupSecret }}","optional":true}}{% endif %}'
          env:
            - { name: SECRET, value: "{{ Target.Secret }}" }
            - { name: SECRET_DIRECTORY, value: /secret }
            - { name: WORKLOAD_SECRET, value: '{{ Target.WorkloadSecret | default: "" }}' }
            - { name: WORKLOAD_DIRECTORY, value: /workload }
            - { name: BACKUP_DIRECTORY, value: /own }
            - { name: LOGINS, value: '{{ Target.Logins | replace: "$", "$$" }}' }
            - { $json: "{{ Target.LoginVariables | json }}" }
            - { name: NAMESPACE, value: "{{ Release.Namespace }}" }
            - { name: SERVICE, value: "{{ Target.Service }}" }
            - { name: SERVICE_PORT, value: '{{ Target.Port | default: "" }}' }
            - { name: FIRST_POD, value: '{{ Target.FirstPod | default: "" }}' }
            - { name: PODS, value: '{{ Target.Pods | join: " " }}' }
            - { name: POD_PORT, value: '{{ Target.PodPort | default: "" }}' }
            - { name: CANDIDATES, value: '{{ Target.Candidates | join: ", " }}' }
            - name: PLAN_SECRET
              value: '{{ Parameters.secret | default: "" | replace: "$", "$$" }}'
            - name: PLAN_PASSWORD_KEY
              value: '{{ Parameters.passwordKey | default: "" | replace: "$", "$$" }}'
            - name: PLAN_USER
              value: '{{ Parameters.user | default: "" | replace: "$", "$$" }}'
            - name: PLAN_SERVICE
              value: '{{ Parameters.service | default: "" | replace: "$", "$$" }}'
            - name: PLAN_PORT
              value: '{{ Parameters.port | default: "" | replace: "$", "$$" }}'
            - { name: DEFAULT_RESTORE_MODE, value: '{{ Parameters.restoreMode | default: "" }}' }
      containers:
        - name: upload
          image: docker.io/rclone/rclone:1.73
          command: [ sh, /scripts/upload.sh ]
          volumeMounts: [ { name: backups, mountPath: /backups, readOnly: false } ]
          envFrom:
            - prefix: ENCRYPTION_
              secretRef:
                name: '{{ Parameters.encryptionSecret | default: "backup-encryption" }}'
                optional: true
          env:
            - name: URI
              value: "pvc://{{ Parameters.claim }}/{{ BackupJob.Namespace }}/{{ BackupJob.Name }}.{{ BackupJob.UID | slice: 0, 8 }}.rdb"
            - { name: BACKUP_JOB_UID, value: "{{ BackupJob.UID }}" }
            - { name: RECORD, value: '{{ BackupJob.Record | replace: "$", "$$" }}' }
            - { name: PARAMETERS, value: '{{ Parameters | json | replace: "$", "$$" }}' }
            - name: KEY_SECRET
              value: '{{ Parameters.encryptionSecret | default: "backup-encryption" }}'
            - { name: VOLUME, value: /backups }
  restoreTemplate:
    spec:
      volumes:
        - { name: secret, secret: { secretName: "{{ Target.Secret }}", optional: true } }
        - $json: '{% if Target.WorkloadSecret %}{"name":"workload","secret":{"secretName":"{{ Target.WorkloadSecret }}","optional":true}}{% endif %}'
        - $json: '{% if Target.BackupSecret %}{"name":"own","secret":{"secretName":"{{ Target.BackupSecret }}","optional":true}}{% endif %}'
      initContainers:
        - name: download
          image: docker.io/rclone/rclone:1.73
          command: [ sh, /scripts/download.sh ]
          volumeMounts: [ { name: backups, mountPath: /backups, readOnly: true } ]
          envFrom:
            - prefix: ENCRYPTION_
              secretRef:
                name: '{{ Parameters.encryptionSecret | default: "backup-encryption" }}'
                optional: true
            - { prefix: DEFAULT_ENCRYPTION_, secretRef: { name: backup-encryption, optional: true } }
          env:
            - name: URI
              value: '{{ Backup.Artifact.URI | default: "" | replace: "$", "$$" }}'
            - name: CHECKSUM
              value: '{{ Backup.Artifact.Checksum | default: "" | replace: "$", "$$" }}'
            - name: STEM
              value: pvc://{{ Parameters.claim }}/{{ Backup.Namespace }}/{{ Backup.Name }}
            - { name: EXTENSION, value: rdb }
            - { name: SIZE, value: '{{ Backup.Artifact.SizeBytes | default: "" }}' }
            - name: KEY_SECRET
              value: '{{ Parameters.encryptionSecret | default: "backup-encryption" }}'
            - { name: VOLUME, value: /backups }
      containers:
        - name: restore
          image: '{{ Parameters.image | default: "docker.io/library/redis:7.4" }}'
          command: [ sh, /scripts/redis-restore.sh ]
          resources:
            requests:
              ephemeral-storage: "{% assign stored = Backup.Artifact.SizeBytes | default: 0 | times: 2 %}{{ stored | divided_by: 1048576 | ceil | plus: 64 }}Mi"
            limits:
              memory: "{% assign stored = Backup.Artifact.SizeBytes | default: 0 | times: 4 %}{{ Backup.Artifact.DataBytes | default: stored | times: 4 | plus: stored | divided_by: 1048576 | ceil | plus: 1024 }}Mi"
          volumeMounts:
            - { name: secret, mountPath: /secret, readOnly: true }
            - $json: '{% if Target.WorkloadSecret %}{"name":"workload","mountPath":"/workload","readOnly":true}{% endif %}'
            - $json: '{% if Target.BackupSecret %}{"name":"own","mountPath":"/own","readOnly":true}{% endif %}'
          envFrom:
            - $json: '{% if Target.BackupSecret %}{"secretRef":{"name":"{{ Target.BackupSecret }}","optional":true}}{% endif %}'
            - $json: '{% if Target.BackupSecret %}{"prefix":"OWN_","secretRef":{"name":"{{ Target.BackupSecret }}","optional":true}}{% endif %}'
            - { secretRef: { name: "{{ Release.Name }}-restore", optional: true } }
          env:
            - { name: SECRET, value: "{{ Target.Secret }}" }
            - { name: SECRET_DIRECTORY, value: /secret }
            - { name: WORKLOAD_SECRET, value: '{{ Target.WorkloadSecret | default: "" }}' }
            - { name: WORKLOAD_DIRECTORY, value: /workload }
            - { name: BACKUP_DIRECTORY, value: /own }
            - { name: LOGINS, value: '{{ Target.Logins | replace: "$", "$$" }}' }
            - { $json: "{{ Target.LoginVariables | json }}" }
            - { name: NAMESPACE, value: "{{ Release.Namespace }}" }
            - { name: SERVICE, value: "{{ Target.Service }}" }
            - { name: SERVICE_PORT, value: '{{ Target.Port | default: "" }}' }
            - { name: FIRST_POD, value: '{{ Target.FirstPod | default: "" }}' }
            - { name: PODS, value: '{{ Target.Pods | join: " " }}' }
            - { name: POD_PORT, value: '{{ Target.PodPort | default: "" }}' }
            - { name: CANDIDATES, value: '{{ Target.Candidates | join: ", " }}' }
            - name: PLAN_SECRET
              value: '{{ Parameters.secret | default: "" | replace: "$", "$$" }}'
            - name: PLAN_PASSWORD_KEY
              value: '{{ Parameters.passwordKey | default: "" | replace: "$", "$$" }}'
            - name: PLAN_USER
              value: '{{ Parameters.user | default: "" | replace: "$", "$$" }}'
            - name: PLAN_SERVICE
              value: '{{ Parameters.service | default: "" | replace: "$", "$$" }}'
            - name: PLAN_PORT
              value: '{{ Parameters.port | default: "" | replace: "$", "$$" }}'
            - name: REQUESTED_CAPACITY
              value: '{{ RestoreJob.Parameters.capacity | default: "" | replace: "$", "$$" }}'
            - name: PLAN_CAPACITY
              value: '{{ Parameters.capacity | default: "" | replace: "$", "$$" }}'
            - { name: DECLARED_CAPACITY, value: '{{ Target.CapacityBytes | default: "" }}' }
            - { name: DECLARED_LOG_CAPACITY, value: '{{ Target.LogCapacityBytes | default: "" }}' }
            - { name: DEFAULT_RESTORE_MODE, value: '{{ Parameters.restoreMode | default: "" }}' }
            - name: REQUESTED_RESTORE_MODE
              value: '{{ RestoreJob.Parameters.restoreMode | default: "" | replace: "$", "$$" }}'
            - { name: SERVER_MEMORY, value: '{{ Target.MemoryBytes | default: "" }}' }
            - name: ERASE_FIRST
              value: '{{ Parameters.eraseFirst | default: "" | replace: "$", "$$" }}'
  verifyTemplate:
    spec:
      initContainers:
        - name: download
          image: docker.io/rclone/rclone:1.73
          command: [ sh, /scripts/download.sh ]
          volumeMounts: [ { name: backups, mountPath: /backups, readOnly: true } ]
          envFrom:
            - prefix: ENCRYPTION_
              secretRef:
                name: '{{ Parameters.encryptionSecret | default: "backup-encryption" }}'
                optional: true
            - { prefix: DEFAULT_ENCRYPTION_, secretRef: { name: backup-encryption, optional: true } }
          env:
            - name: URI
              value: '{{ Backup.Artifact.URI | default: "" | replace: "$", "$$" }}'
            - name: CHECKSUM
              value: '{{ Backup.Artifact.Checksum | default: "" | replace: "$", "$$" }}'
            - name: STEM
              value: pvc://{{ Parameters.claim }}/{{ Backup.Namespace }}/{{ Backup.Name }}
            - { name: EXTENSION, value: rdb }
            - { name: SIZE, value: '{{ Backup.Artifact.SizeBytes | default: "" }}' }
            - name: KEY_SECRET
              value: '{{ Parameters.encryptionSecret | default: "backup-encryption" }}'
            - { name: VOLUME, value: /backups }
      containers:
        - name: verify
          image: '{{ Parameters.image | default: "docker.io/library/redis:7.4" }}'
          command: [ sh, /scripts/redis-verify.sh ]
          resources:
            requests:
              ephemeral-storage: "{% assign stored = Backup.Artifact.SizeBytes | default: 0 | times: 2 %}{{ stored | divided_by: 1048576 | ceil | plus: 64 }}Mi"
            limits:
              memory: "{% assign stored = Backup.Artifact.SizeBytes | default: 0 | times: 4 %}{{ Backup.Artifact.DataBytes | default: stored | times: 4 | plus: stored | divided_by: 1048576 | ceil | plus: 1024 }}Mi"
          env:
            - { name: CHECK, value: '{{ Verify.Check | replace: "$", "$$" }}' }
            - { name: DEFAULT_RESTORE_MODE, value: '{{ Parameters.restoreMode | default: "" }}' }
  checkTemplate:
    spec:
      containers:
        - name: check
          image: docker.io/rclone/rclone:1.73
          command: [ sh, /scripts/check.sh ]
          volumeMounts: [ { name: backups, mountPath: /backups, readOnly: true } ]
          envFrom:
            - prefix: ENCRYPTION_
              secretRef:
                name: '{{ Parameters.encryptionSecret | default: "backup-encryption" }}'
                optional: true
            - { prefix: DEFAULT_ENCRYPTION_, secretRef: { name: backup-encryption, optional: true } }
          env:
            - { name: ARTIFACTS, value: '{{ Check.Artifacts | replace: "$", "$$" }}' }
            - { name: VOLUME, value: /backups }
  deleteTemplate:
    spec:
      containers:
        - name: delete
          image: docker.io/rclone/rclone:1.73
          command: [ sh, /scripts/delete.sh ]
          volumeMounts: [ { name: backups, mountPath: /backups, readOnly: false } ]
          envFrom:
            - secretRef:
                name: '{% assign bucket = Replacement.Parameters.bucket | default: "" %}backup-{% if bucket contains ":" %}{{ bucket | split: ":" | first }}{% else %}s3{% endif %}'
                optional: true
            - prefix: ENCRYPTION_
              secretRef:
                name: '{{ Replacement.Parameters.encryptionSecret | default: "backup-encryption" }}'
                optional: true
            - { prefix: DEFAULT_ENCRYPTION_, secretRef: { name: backup-encryption, optional: true } }
          env:
            - name: URI
              value: '{{ Backup.Artifact.URI | default: "" | replace: "$", "$$" }}'
            - name: CHECKSUM
              value: '{{ Backup.Artifact.Checksum | default: "" | replace: "$", "$$" }}'
            - name: STEM
              value: pvc://{{ Parameters.claim }}/{{ Backup.Namespace }}/{{ Backup.Name }}
            - { name: EXTENSION, value: rdb }
            - name: ARTIFACTS
              value: '{{ Replacement.Artifacts | default: "" | replace: "$", "$$" }}'
            - name: KEY_SECRET
              value: '{{ Replacement.Parameters.encryptionSecret | default: "backup-encryption" }}'
            - { name: CLAIM, value: "{{ Parameters.claim }}" }
            - { name: VOLUME, value: /backups }
  scripts:
    artifact.sh: |
      #!/bin/sh

      recorded() { sed -n 's/.*"'"$1"'":"\([^"]*\)"[^}]*}$/\1/p' record; }
      is_encrypted() { [ "$(head -c 8 "$1" | tr '\0' 0)" = RCLONE00 ]; }
      first_block() { rclone cat --count 65584 "$1" 2>rclone.log; }

      use_passphrase() { # VARIABLE
        passphrase=$(eval "printf %s \"\${$1:-}\"" | tr -d '\r')
        [ -n "$passphrase" ] && [ "$(printf %s "$passphrase" | wc -l)" -eq 0 ] || return
        RCLONE_CRYPT_PASSWORD=$(printf '%s\n' "$passphrase" | rclone obscure -)
        export RCLONE_CRYPT_PASSWORD RCLONE_CRYPT_REMOTE=stored RCLONE_CRYPT_FILENAME_ENCRYPTION=off RCLONE_CRYPT_SUFFIX=none
        unset RCLONE_CRYPT_PASSWORD2 RCLONE_CRYPT_NO_DATA_ENCRYPTION RCLONE_CRYPT_PASS_BAD_BLOCKS
      }

      find_passphrase() { # FILE
        for variable in $(env | sed -nE 's/^((DEFAULT_)?ENCRYPTION_PASSPHRASE(_[A-Za-z0-9_]*)?)=.*/\1/p'); do
          if use_passphrase "$variable" && rclone cat --count 1 ":crypt:$1" >/dev/null 2>&1; then return; fi
        done
        return 1
      }
      undecryptable() { # URI
        echo "The passphrase does not decrypt $1. Add the one it was taken with to Secret $KEY_SECRET, as the key PASSPHRASE_OLD."
      }
    backend.sh: |
      #!/bin/sh

      configured_backends=" $(env | sed -n 's/^RCLONE_\([A-Z0-9]*\)_.*/\1/p' | tr 'A-Z\n' 'a-z ')"

      export RCLONE_S3_NO_CHECK_BUCKET=true RCLONE_AZUREBLOB_NO_CHECK_CONTAINER=true RCLONE_SFTP_SHELL_TYPE=none

      is_remote_backend() { # TYPE
        case $1 in
          '' | *[!a-z0-9]*) return 1 ;;
          local | memory | alias | archive | cache | chunker | combine | compress | crypt | hasher | union) return 1 ;;
        esac
      }

      has_settings() { # TYPE
        case $configured_backends in
          *" $1 "*) return 0 ;;
          *) return 1 ;;
        esac
      }

      write_setting_files() {
        local setting
        for setting in $(env | sed -n 's/^\(RCLONE_[A-Z0-9_]*_FILE\)_CONTENT=.*/\1/p'); do
          [ -d settings ] || mkdir -m 700 settings
          eval "printf '%s\n' \"\${${setting}_CONTENT:-}\"" >"settings/$setting"
          export "$setting=$PWD/settings/$setting"
          unset "${setting}_CONTENT"
        done
      }

      use_backend() { # TYPE
        local prefix
        if ! has_settings "$1"; then
          prefix=RCLONE_$(printf %s "$1" | tr '[:lower:]' '[:upper:]')_
          fail "Cannot reach $URI: the pod has no variable $prefix*. Put rclone's settings into Secret backup-$1."
        fi
        write_setting_files
        if [ "$1" = sftp ] && ! grep -qs '^[^#]' "${RCLONE_SFTP_KNOWN_HOSTS_FILE:-/dev/null}"; then
          fail "The host key of $URI cannot be verified. Put the output of ssh-keyscan into the key \
      RCLONE_SFTP_KNOWN_HOSTS_FILE_CONTENT of Secret backup-sftp."
        fi
      }
    capacity.sh: |
      export UNKNOWN_CAPACITY="The capacity of the server is unknown, so its free space is not checked. \
      To have it checked, pass --parameter capacity with the size of its volumes."

      size_in_bytes() {
        printf '%s\n' "$1" | awk '
          NR > 1 || !/^[0-9]+(\.[0-9]+)?([kKMGTP]i?)?B?$/ { exit 1 }
          {
            bytes = $0 + 0
            base = index($0, "i") ? 1024 : 1000
            if (match(toupper($0), /[KMGTP]/)) power = index("KMGTP", toupper(substr($0, RSTART, 1)))
            for (; power > 0; power--) bytes *= base
            printf "%.0f\n", bytes
          }'
      }

      read_capacity() {
        local size="${REQUESTED_CAPACITY:-${CAPACITY:-${PLAN_CAPACITY:-}}}"
        export stated_capacity=''
        if [ -n "$size" ]; then
          stated_capacity=$(size_in_bytes "$size") ||
            fail "The capacity \"$size\" is not a size. Give the size of the server's volumes, such as 20Gi."
        fi
        export declared_capacity="${DECLARED_CAPACITY:-}" declared_log_capacity="${DECLARED_LOG_CAPACITY:-}"
      }
    check.sh: |
      #!/bin/sh
      set -eu
      . "${0%/*}/storage.sh"
      . "${0%/*}/artifact.sh"
      . "${0%/*}/inspect.sh"

      print_state() { echo "$state $URI"; }
      inspect_all print_state
      printf '{"artifacts":"%s"}' "$states" >"${TERMINATION_LOG:-/dev/termination-log}"
    connection.sh: |
      
      ANNOTATION=minutehand.dev/parameter

      has_own_secret() { [ -z "${SECRET_DIRECTORY:-}" ] || env | grep -q '^OWN_'; }

      secret_keys() (
        cd "$SECRET_DIRECTORY" 2>/dev/null || exit
        for key in *; do
          if [ -e "$key" ]; then printf ' %s' "$key"; fi
        done
      )

      first_value() ( # SOURCES
        IFS=,
        for source in $1; do
          case $source in
            =*)
              printf %s "${source#=}"
              exit
              ;;
            @*) value=$(printenv "${source#@}") || true ;;
            *) value=$(cat "$SECRET_DIRECTORY/$source" 2>/dev/null) || true ;;
          esac
          [ -n "$value" ] || continue
          printf %s "$value"
          exit
        done
        exit 1
      )

      ca_file() {
        local directory="${SECRET_DIRECTORY:-}"
        if has_own_secret; then directory=${BACKUP_DIRECTORY:-/nonexistent}; fi
        if [ -s "$directory/ca.crt" ]; then echo "$directory/ca.crt"; fi
      }

      login_advice() {
        if has_own_secret; then
          echo 'Check the Secret <application>-backup.'
        elif [ "$SECRET" = - ]; then
          echo "The login is from the server's own variables. To use a Secret, set the Plan's annotation $ANNOTATION.secret."
        elif [ -z "$(secret_keys)" ] && [ -z "${DB_PASSWORD:-}" ]; then
          echo "Secret $SECRET does not exist. Name the Secret with the password in the Plan's annotation $ANNOTATION.secret."
        else
          echo "The login is from Secret $SECRET." \
            "To change it, set the Plan's annotation $ANNOTATION.secret, .user or .passwordKey."
        fi
      }

      check_parameters() {
        case ${PLAN_SERVICE:-} in
          *[!a-z0-9-]*) fail "$ANNOTATION.service must be the name of a Service in this namespace." ;;
        esac
        case ${PLAN_PORT:-} in *[!0-9]*) fail "$ANNOTATION.port must be a number." ;; esac
        case ${PLAN_PASSWORD_KEY:-} in *[!-._,A-Za-z0-9]*) fail "$ANNOTATION.passwordKey must be a key of a Secret." ;; esac
        if [ -n "${PLAN_SECRET:-}" ] && [ -z "$(secret_keys)" ]; then
          fail "Secret $SECRET does not exist in this namespace. Correct $ANNOTATION.secret."
        fi
      }

      use_secret() { # NAME
        SECRET=$1
        case $1 in
          "$default_secret") SECRET_DIRECTORY=$default_directory ;;
          "${WORKLOAD_SECRET:-}") SECRET_DIRECTORY=$WORKLOAD_DIRECTORY ;;
          *) SECRET_DIRECTORY=/nonexistent ;;
        esac
      }

      choose_login() {
        local secret users passwords user password
        while read -r secret users passwords; do
          use_secret "$secret"
          user=$(first_value "$users") || continue
          [ "${PLAN_USER:-$user}" = "$user" ] || continue
          password=$(first_value "$passwords") || continue
          : "${DB_USER:=$user}" "${DB_PASSWORD:=$password}"
          return 0
        done <<END
      $LOGINS
      END
        return 1
      }

      explain_missing_login() {
        use_secret "${WORKLOAD_SECRET:-$default_secret}"
        [ -n "$(secret_keys)" ] || fail "$(login_advice)"
        local what="no password${PLAN_USER:+ for the user $PLAN_USER} in a usual key"
        if [ -n "${PLAN_PASSWORD_KEY:-}" ]; then what="no key $PLAN_PASSWORD_KEY"; fi
        fail "Secret $SECRET has $what. Set the Plan's annotation $ANNOTATION.passwordKey to one of:$(secret_keys)."
      }

      read_address() {
        : "${DB_HOST:=$(first_value host,PGHOST,=)}"
        : "${DB_PORT:=$(first_value port,PGPORT,=)}"
        : "${DB_NAME:=$(first_value dbname,PGDATABASE,=)}"
      }

      resolves() { getent hosts "$1.$NAMESPACE.svc" >/dev/null 2>&1; }

      use_default_address() {
        if [ -n "${CANDIDATES:-}" ]; then
          fail "The Services $CANDIDATES may lead to different servers. \
      Name one in the Plan's annotation $ANNOTATION.service."
        fi
        if [ -n "${FIRST_POD:-}" ] && ! resolves "$SERVICE" && resolves "$FIRST_POD"; then SERVICE=$FIRST_POD; fi
        DB_HOST=$SERVICE.$NAMESPACE.svc
        : "${DB_PORT:=${SERVICE_PORT:-}}"
      }

      find_login() {
        local default_secret="$SECRET" default_directory="$SECRET_DIRECTORY"
        check_parameters
        : "${DB_HOST:=${PLAN_SERVICE:+$PLAN_SERVICE.$NAMESPACE.svc}}" "${DB_PORT:=${PLAN_PORT:-}}"
        read_address
        choose_login || explain_missing_login
        read_address
        if [ -n "${PLAN_SERVICE:-}" ]; then : "${DB_PORT:=${SERVICE_PORT:-}}"; fi
        [ -n "$DB_HOST" ] || use_default_address
      }

      find_primary_pod() { # COMMAND, which gets a host and a port
        local is_primary="$1" pod
        [ -n "${PODS:-}" ] || return 1
        case $DB_HOST in "$SERVICE" | "$SERVICE.$NAMESPACE" | "$SERVICE.$NAMESPACE.svc"*) ;; *) return 1 ;; esac
        for pod in $PODS; do
          if "$is_primary" "$pod.$NAMESPACE.svc" "$POD_PORT" >/dev/null 2>&1; then
            DB_HOST=$pod.$NAMESPACE.svc
            DB_PORT=$POD_PORT
            return 0
          fi
        done
        return 1
      }
    contents.awk: |
      function quoted(text,    out, i, c) {
        if (length(text) > 450) { text = substr(text, 1, 450); sub(/ [^ ]*$/, " ...", text) }
        for (i = 1; i <= length(text); i++) {
          c = substr(text, i, 1)
          out = out (c == "\\" || c == "\"" ? "\\" c : c ~ /[[:cntrl:]]/ ? " " : c)
        }
        return "\"" out "\""
      }
      function add(kind, item) { list[kind] = list[kind] (list[kind] == "" ? "" : ",") item; size += length(item) + 1 }

      seen[$0]++ { next }
      $1 == "lagSeconds" { if ($2 ~ /^[0-9]+$/ && $2 + 0 >= lag + 0) lag = sprintf("%d", $2); next }
      { items[$1, ++count[$1]] = quoted(substr($0, length($1) + 2)) }
      END {
        kinds = split("missing stale uncertain databases excluded unchecked truncated", names, " ")
        for (i = 1; i <= NR; i++)
          for (k = 1; k < kinds; k++) {
            kind = names[k]
            if (i > count[kind] + 0) continue
            if (size + length(items[kind, i]) < 2900) add(kind, items[kind, i])
            else if (!cut[kind]++) add("truncated", quoted(kind))
          }
        for (k = 1; k <= kinds; k++) if (list[names[k]] != "") json = json "," quoted(names[k]) ":[" list[names[k]] "]"
        if (lag != "") json = json ",\"lagSeconds\":" lag
        print "{" substr(json, 2) "}"
      }
    contents.sh: |
      export CONTENTS="${CONTENTS:-$PWD/contents}"

      record() {
        local kind="$1"
        shift
        printf '%s %s\n' "$kind" "$(printf %s "$*" | tr '\n' ' ')" >>"$CONTENTS"
      }
    delete.sh: |
      #!/bin/sh
      set -eu
      . "${0%/*}/storage.sh"
      . "${0%/*}/artifact.sh"
      . "${0%/*}/inspect.sh"

      own=$URI
      locate "$own"
      keep="To remove only the record, delete the Backup with kubectl."
      case $URI in
        "$STEM.$EXTENSION" | "$STEM".[0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f]."$EXTENSION") ;;
        *) fail "$URI belongs to another Backup: the artifact of this one would be named after $STEM. $keep" ;;
      esac
      ! on_volume || [ -d "$directory" ] || fail "The directory of $URI does not exist, so the claim may be bound to another volume. $keep"

      list
      if [ "$URI" = "$STEM.$EXTENSION" ] && [ -n "${CHECKSUM:-}" ] && exists "" && exists .sha256; then
        storage read cat "$object.sha256" >sha256
        [ "sha256:$(cat sha256)" = "$CHECKSUM" ] || fail "$URI belongs to another Backup, which has overwritten it. $keep"
      fi

      if exists ""; then outcome=" Nothing was deleted."; fi
      unreachable="It holds the Backup that replaces this one. Pin this Backup, or delete it and its files yourself."
      require_intact() {
        case $state in
          M) fail "The artifact $URI does not exist, so it cannot replace this Backup." ;;
          C) fail "The artifact $URI does not match its record, so it cannot replace this Backup." ;;
          U) fail "$(undecryptable "$URI")" ;;
        esac
      }
      inspect_all require_intact
      [ -n "$states" ] || fail "No artifact is known to replace this Backup. Upgrade Minutehand, or take a new backup."

      outcome=
      locate "$own"
      list
      for suffix in "" .roles .sha256 .json; do
        if exists "$suffix"; then storage delete deletefile "$object$suffix"; fi
      done
      list
      for suffix in "" .roles .sha256 .json; do
        if exists "$suffix"; then fail "$URI$suffix still exists after its deletion. Check the storage's locks and the rclone settings."; fi
      done
    download.sh: |
      #!/bin/sh
      set -eu
      outcome=" The target was not changed."
      . "${0%/*}/storage.sh"
      . "${0%/*}/artifact.sh"

      locate "${URI:-$STEM.$EXTENSION}"
      list
      exists "" || fail "The artifact $URI does not exist. Use another Backup."
      : >record
      if exists .json; then storage read cat "$object.json" >record; fi

      expected=${CHECKSUM:-$(recorded checksum)}
      if [ -z "$expected" ]; then
        exists .sha256 || fail "The Backup has no checksum, and $URI.sha256 does not exist. Use another Backup."
        storage read cat "$object.sha256" >sha256
        expected=sha256:$(cat sha256)
      fi

      storage read copyto "$object" stored/dump
      if [ "$(checksum <stored/dump)" != "$expected" ]; then
        size=$(wc -c <stored/dump)
        whole=${SIZE:-$(sed -n 's/.*"sizeBytes":\([0-9]*\).*/\1/p' record)}
        [ "$size" -ge "${whole:-0}" ] || fail "The artifact $URI is truncated: it has $size of $whole bytes and does not match its checksum. Use another Backup."
        fail "The artifact $URI does not match its checksum: it was damaged or overwritten. Use another Backup."
      fi

      roles=$(recorded rolesChecksum)
      if exists .roles; then
        storage read copyto "$object.roles" stored/roles
        [ -z "$roles" ] || [ "$(checksum <stored/roles)" = "$roles" ] || fail "$URI.roles does not match its checksum. Use another Backup."
      elif [ -n "$roles" ]; then
        fail "$URI.roles does not exist, but the Backup was stored with it. Use another Backup."
      fi

      if is_encrypted stored/dump; then
        env | grep -qE '^(DEFAULT_)?ENCRYPTION_PASSPHRASE' ||
          fail "$URI is encrypted, but Secret $KEY_SECRET is missing or has no key PASSPHRASE. Create it in this namespace."
        find_passphrase dump || fail "$(undecryptable "$URI")"
        for file in stored/*; do storage decrypt moveto ":crypt:${file#*/}" "${file#*/}"; done
      else
        mv stored/* .
      fi
      rm -rf settings stored listing record sha256 rclone.log
    inspect.sh: |
      #!/bin/sh

      read_failed() {
        [ -n "$states" ] || explain read
        return 1
      }

      was_rewritten() { # SUFFIX
        written=$(listed "$1" 1)
        [ "${written:-0}" -gt "$(($(listed .sha256 1) + 0))" ] && [ "$((written / 1000000000))" -gt "$(($(date +%s) - 259200))" ]
      }

      differs() { # SUFFIX CHECKSUM
        [ -n "$2" ] || return
        rm -f unread
        actual=$({ rclone cat "$object$1" 2>rclone.log || : >unread; } | checksum)
        if [ -e unread ]; then read_failed; else [ "$actual" != "$2" ]; fi
      }

      inspect() { # SIZE CHECKSUM DEPTH
        state=M
        exists "" || return 0
        : >record
        if exists .json; then rclone cat "$object.json" >record 2>rclone.log || read_failed || true; fi
        roles=$(recorded rolesChecksum)
        [ -z "$roles" ] || exists .roles || return 0
        state=C
        whole=${1#-} sum=${2#-}
        whole=${whole:-$(sed -n 's/.*"sizeBytes":\([0-9]*\).*/\1/p' record)} sum=${sum:-$(recorded checksum)}
        [ -z "$whole" ] || [ "$(listed "" 2)" = "$whole" ] || return 0
        if [ "$3" = content ] || was_rewritten "" || was_rewritten .roles; then
          if differs "" "$sum" || differs .roles "$roles"; then return; fi
        fi
        state=P
        mkdir -p stored
        if ! grep -q '"encrypted":false[^}]*}$' record && { first_block "$object" >stored/head || read_failed; } && is_encrypted stored/head; then
          if ! find_passphrase head; then
            state=U
            if [ "$3" = listing ] && differs "" "$sum"; then state=C; fi
          fi
        fi
      }

      inspect_all() { # COMMAND
        states='' inspected=''
        printf '%s\n' "$ARTIFACTS" >artifacts
        while read -r size expected depth uri <&3; do
          [ -n "$uri" ] || continue
          locate "$uri"
          [ "$directory" = "$inspected" ] || list
          inspected=$directory
          inspect "$size" "$expected" "$depth"
          states=$states$state
          "$1"
        done 3<artifacts
      }
    one-server.sh: |
      
      NOT_REACHED=75

      until_reached() { # MISSED COMMAND...
        local missed="$1" attempts=100 status errors
        shift
        while [ $attempts -gt 0 ]; do
          status=0
          { errors=$("$@" 2>&1 >&9 9>&-) || status=$?; } 9>&1
          if [ $status = 0 ] || ! "$missed" $status "$errors"; then
            if [ -n "$errors" ]; then printf '%s\n' "$errors" >&2; fi
            return $status
          fi
          attempts=$((attempts - 1))
        done
        echo 'ERROR: The address no longer leads to the server that this run started on, as after a restart or failover.' \
          "Use a Service that selects only the primary" >&2
        return $NOT_REACHED
      }
    redis-common.sh: |
      #!/bin/sh
      set -eu
      . "${0%/*}/connection.sh"
      . "${0%/*}/redis-session.sh"
      . "${0%/*}/redis-tls.sh"
      export LC_ALL=C
      [ -z "${VALKEYCLI_AUTH:-}" ] || export REDISCLI_AUTH="$VALKEYCLI_AUTH"
      unset VALKEYCLI_AUTH
      [ -n "${REDISCLI_AUTH:-}" ] || unset REDISCLI_AUTH
      log=${TERMINATION_LOG:-/dev/termination-log}
      outcome='' undo=:
      probe=minutehand-probe-$(od -An -N8 -tx1 /dev/urandom | tr -d ' ')
      SCRATCH=minutehand-restore-scratch
      USE_PRIMARY="Set REDIS_HOST to the primary in the application's restore Secret, or pass --parameter service."

      one_line() { printf %s "$1" | tr '\n' ' '; }
      fail() { # MESSAGE [EXIT_CODE]
        local action="$undo"
        undo=:
        $action || true
        printf '%.500s%s\n' "$(one_line "$1")" "$outcome" | tee "$log" >&2
        exit "${2:-1}"
      }
      warn() { printf 'warning: %s\n' "$(one_line "$1")" | tee -a "$log" >&2; }
      cause() { tr -d '\r' <errors | sed -n '/./{s/, with args beginning.*//; s/\.$//; p; q;}' | cut -c -200; }

      if command -v valkey-server >/dev/null; then program=valkey product=Valkey; else program=redis product=Redis; fi
      server=$(command -v $program-server) ||
        fail "The image has neither redis-server nor valkey-server. Set the BackupClass parameter image to the server's image."
      version=$("$server" --version | sed 's/.* v=\([0-9.]*\).*/\1/')

      find_server() {
        if has_own_secret; then
          [ -z "${REDIS_HOST:-}" ] || choose_tls
          return 0
        fi
        find_login
        REDIS_HOST=${REDIS_HOST:-$DB_HOST} REDIS_PORT=${REDIS_PORT:-$DB_PORT} REDIS_USER=${REDIS_USER:-$DB_USER}
        [ -z "$DB_PASSWORD" ] || export REDISCLI_AUTH="${REDISCLI_AUTH:-$DB_PASSWORD}"
        if [ "$REDIS_HOST" = "$DB_HOST" ] && find_primary_pod is_primary_at; then
          REDIS_HOST=$DB_HOST REDIS_PORT=$DB_PORT
        fi
        choose_tls
        if [ -n "${REDISCLI_AUTH:-}" ] && remote ping 2>&1 | grep -q 'without any password configured'; then
          unset REDISCLI_AUTH
        fi
      }
      reports_master() { choose_tls && remote info replication | grep -q '^role:master'; }
      is_primary_at() (REDIS_HOST=$1 REDIS_PORT=$2 log=/dev/null reports_master) # HOST PORT
      remote() { $program-cli -e $tls -h "${REDIS_HOST:-}" -p "${REDIS_PORT:-6379}" ${REDIS_USER:+--user "$REDIS_USER"} "$@"; }
      in_pod() { env -u REDISCLI_AUTH $program-cli -e -s "$@"; } # SOCKET COMMAND...
      temporary() { in_pod temporary.sock "$@"; }
      field() { sed -n "s/^$1://p" "${2:-info}" | tr -d '\r'; } # NAME [FILE]
      number() { field "$@" | grep . || echo 0; }
      databases() { "$1" info keyspace >in-use && sed -n 's/^db\([0-9]*\):.*/\1/p' in-use; }
      scratch_databases() { # SERVER
        local each
        for each in $(databases "$1"); do [ "$("$1" -n "$each" exists $SCRATCH 2>&1)" != 1 ] || echo "$each"; done
      }
      encodings() { sed -nE '/^((hash|zset)-max-ziplist-[a-z]+|set-max-intset-entries|list-compress-depth'"$1"')$/{s/^/--/; N; /\n[-a-z0-9]+$/p;}'; } # |OTHER_NAME...
      setting() { remote config get "$1" >value 2>/dev/null && [ -s value ] && sed -n 2p value; }
      advice() { if grep -qE 'NOAUTH|WRONGPASS|AUTH failed|ERR AUTH' errors; then login_advice; else echo "$1"; fi; } # UNLESS_LOGIN_FAILED
      libraries() { "$1" --no-raw function list withcode >listed && sed -n 's/^[ 0-9)]*"#!/#!/p' listed | sort -u; }
      modules_only_in() { # FILE OTHER_FILE
        for file in "$1" "$2" "$2"; do field module "$file"; done | sed '/^name=lua,/d; s/^name=//; s/,.*//' | sort | uniq -u | xargs
      }
      bulk() { printf '$%d\r\n%s\r\n' "$(printf %s "$1" | wc -c)" "$1"; }

      launch() { # NAME RDB_FILE [OPTION...]
        local name="$1" file="$2"
        shift 2
        "$server" --port 0 --unixsocket "$name.sock" --dbfilename "$file" --save "" --databases 1024 "$@" >"$name.log" 2>&1 &
        echo $! >"$name.pid"
        until in_pod "$name.sock" dbsize >/dev/null 2>&1; do
          if ! kill -0 $! 2>/dev/null; then
            rm "$name.pid"
            cat "$name.log" >&2
            sed -nE '/WARNING|Server initialized|oO0|Redis version|Configuration loaded| # </d; s/^[0-9]*:[A-Z] [^#]* # (.* -> )?//p' "$name.log" >errors
            return 1
          fi
          sleep 0.02
        done
      }
      stop() {
        local pid
        read -r pid <"$1.pid" || return 0
        rm "$1.pid"
        kill -9 "$pid" || true
        wait "$pid" || true
      } 2>/dev/null
      stop_all() { for file in *.pid; do stop "${file%.pid}"; done; }
      trap stop_all EXIT
      trap 'exit 143' TERM

      bundled=
      for file in "${server%/bin/*}"/lib/redis/modules/*.so /usr/lib/valkey/*.so; do
        if [ -f "$file" ] && launch trial none --loadmodule "$file"; then bundled="$bundled --loadmodule $file"; fi
        stop trial
      done
      try_start() { launch "$@" $bundled; }
      start() {
        try_start "$@" ||
          fail "$product $version cannot load the dump: $(cause). Check the pod's memory, or use another Backup. If the dump needs another version or a module: $(use_image "an image that has it")"
      }
      use_image() { echo "Set the BackupClass parameter image to $1${image_flag:-}."; }

      has_relay() {
        if [ -n "$tls" ]; then command -v openssl; else command -v bash || command -v nc; fi
      } >/dev/null
      connect() {
        [ -z "$tls" ] || connect_with_tls "$@"
        ! command -v bash >/dev/null || exec bash -c 'exec 3<>"/dev/tcp/$1/$2" || exit; cat <&0 >&3 & exec cat <&3' connect "$@"
        exec nc "$@"
      }
      ask() {
        { printf '*%d\r\n' $# && for word; do bulk "$word"; done; } >&3
        reply=
        while [ -z "$reply" ]; do read -r reply || { echo "The server closed the connection" >&2 && exit 1; }; done
        reply=${reply%?}
        case $1$reply in REPLCONF*) ;; "$1"-*) printf '%s\n' "${reply#-}" >&2 && exit 1 ;; esac
      }
      receive() ( # FILE
        trap '' PIPE
        [ -z "${REDISCLI_AUTH:-}" ] || ask AUTH ${REDIS_USER:+"$REDIS_USER"} "$REDISCLI_AUTH"
        ask REPLCONF rdb-only 1 capa eof
        ask REPLCONF version "$version"
        ask SYNC
        case $reply in
          ?EOF:*) cat >"$1" && [ "$(tail -c 40 "$1")" = "${reply#?EOF:}" ] && truncate -s $(($(wc -c <"$1") - 40)) "$1" ;;
          *) head -c "${reply#?}" >"$1" && [ "$(wc -c <"$1")" = "${reply#?}" ] ;;
        esac || { echo "The transfer ended early" >&2 && exit 1; }
      )
      snapshot() { # FILE
        local status=0
        if [ $program = redis ] || ! has_relay; then
          remote --rdb "$1" || status=$?
        else
          mkfifo requests replies
          connect "$REDIS_HOST" "${REDIS_PORT:-6379}" <requests >replies &
          echo $! >relay.pid
          receive "$1" 3>requests <replies || status=$?
          stop relay
          rm requests replies
        fi 2>transfer
        cat transfer >&2
        sed -E '/^(sending )?REPLCONF|^SYNC sent/d' transfer >errors
        return $status
      }

      records() { sed -nE 's/^\[offset ([0-9]+)\] MODULE AUX for: /\1 /p' "$1"; } # REPORT
      bytes() { tail -c +$(($2 + 1)) "$1" | head -c "$3" | sha256sum; }           # FILE OFFSET COUNT
      outside_keys() {
        local offset name from same to
        [ -n "$(records report)" ] || return 0
        start empty empty.rdb
        in_pod empty.sock save >/dev/null
        stop empty
        $program-check-rdb empty.rdb >empty.report
        records empty.report | awk -v size="$(wc -c <empty.rdb)" '
          NR > 1 { print last, $1 - 12 } { last = $0 } END { if (NR) print last, size - 9 }' >empty.records
        records report | while read -r offset name; do
          while read -r from same to; do
            [ "$same $(bytes empty.rdb "$from" $((to - from)))" != "$name $(bytes dump "$offset" $((to - from)))" ] || continue 2
          done <empty.records
          echo "$name"
        done | sort -u | xargs
      }

      create_probe() { # TTL [ABSTTL]
        temporary set "$probe" 1 >/dev/null
        printf 'RESTORE %s %s %s %s\n' "$probe" "$1" "$(temporary --no-raw dump "$probe")" "${2:-}"
        temporary del "$probe" >/dev/null
      }

      minor() { echo "$1" | awk -F . '{ print $1 * 1000 + $2 }'; }
      obstacle() { # BYTES_OF_DATA
        local limit needed theirs comparable
        limit=$(number maxmemory)
        theirs=$(field valkey_version | sed 's/^/Valkey /' | grep .) || theirs="Redis $(field redis_version)"
        comparable=$(field ${program}_version | grep .) || comparable=7.2
        needed=$(($1 * 11 / 10 + $(number used_memory_startup) + 1048576))
        [ "$(field repl_backlog_active)" != 1 ] || needed=$((needed + $(number repl_backlog_size)))
        if [ "$(field cluster_enabled)" = 1 ]; then
          echo "The server is a node of a Redis Cluster and holds only its own slots. Use a standalone server."
        elif ! is_alone; then
          echo "The address leads to several servers. $USE_PRIMARY"
        elif [ "$(field role)" != master ]; then
          echo "The server is a replica. $USE_PRIMARY"
        elif [ "$limit" -gt 0 ] && [ $needed -gt "$limit" ]; then
          echo "The data needs about $((needed / 1048576 + 1)) MiB, but maxmemory is $((limit / 1048576)) MiB, so the policy $(field maxmemory_policy) would lose keys. Raise maxmemory."
        elif ! { remote del "$probe" && remote scan 0 && remote time && remote echo 1 && remote select 0; } >/dev/null 2>errors; then
          printf '%s\n' "The server rejects a command: $(cause). It must accept DEL, SCAN, TIME, ECHO and SELECT."
        elif ! create_probe 1 ABSTTL | remote --pipe >/dev/null 2>errors; then
          if grep -q ^OOM errors && [ "$(minor "$version")" -le "$(minor "$comparable")" ]; then return; fi
          case $(cause) in
            OOM* | *"payload version"*) echo "$theirs does not accept data from the image's $product $version. $(use_image "the server's image")" ;;
            *) printf '%s\n' "The server rejects RESTORE: $(cause). Allow it for all keys." ;;
          esac
        fi
      }

      accepts_functions() {
        libraries remote >/dev/null 2>errors || return
        remote function restore invalid >errors 2>&1 || grep -qiE '^OOM|payload' errors
      }
    redis-dump.sh: |
      #!/bin/sh
      . "${0%/*}/redis-common.sh"
      . "${0%/*}/contents.sh"

      find_server
      [ -n "${REDIS_HOST:-}" ] || fail "REDIS_HOST is not set. Add it to the application's backup Secret."
      survey before
      if ! snapshot dump; then
        case $(cause) in
          *"Error reading"* | *"closed the connection"* | *"ended early"*)
            advice="See the server's log. Valkey 9 with hash field expiry needs REPLCONF, and its own image in the BackupClass parameter image."
            ;;
          *NOMASTERLINK*) advice="The server is a replica that has lost its primary. Repair the replication, or back up the primary." ;;
          *) advice=$(advice "Check the server's address, and that SYNC is allowed.") ;;
        esac
        fail "Cannot get a snapshot from $REDIS_HOST: $(cause). $advice"
      fi
      if ! $program-check-rdb dump >report 2>&1; then
        cat report >&2
        sed '1,/RDB ERROR/d' report >errors
        fail "$product $version cannot read the snapshot: $(cause). $(use_image "the server's image")"
      fi

      sed -n 's/^\[offset [0-9]*\] Selecting DB ID //p' report | while read -r database; do record databases "$database"; done

      survey after
      sources=$(snapshot_sources)
      if [ -f "after/$sources" ]; then
        cp "after/$sources" info
      else
        remote INFO >info 2>errors || : >info
        if [ -s info ] && { [ "$(ls before)" != "$(ls after)" ] || ! is_alone; }; then
          record uncertain "Several servers have answered, so the snapshot may be from a stale replica. Back up the primary."
        fi
      fi
      if [ -z "$(field role)" ]; then
        record uncertain "The server rejects INFO, so it may be a stale replica or one node of a cluster, and a restore into it would fail. Allow INFO."
        exit 0
      fi
      [ "$(field cluster_enabled)" != 1 ] ||
        record missing "The server is a node of a Redis Cluster, so the keys of the other nodes are missing. Use a tool for clusters."
      if [ "$(field role)" != master ]; then
        period=$(setting repl-ping-replica-period) || period=10
        lag=$(field master_link_down_since_seconds | grep .) || lag=$(number master_last_io_seconds_ago)
        [ "$lag" -lt 0 ] || record lagSeconds "$lag"
        if [ "$(field master_link_status)" != up ] || [ "$lag" -gt $((3 * period)) ]; then
          record stale "The server is a replica that has not heard from its primary for $lag seconds. Repair the replication, or back up the primary."
        fi
      fi
      left=$(scratch_databases remote | xargs)
      [ -z "$left" ] || warn "An unfinished restore has left its working copy in the databases $left, which a restore skips. Empty them, or restore again."

      start temporary none
      size=$(($(number used_memory) - $(number used_memory_startup) - $(number mem_replication_backlog)))
      [ $size -le 0 ] || echo $size >data-bytes
      reason=$(obstacle $size)
      [ -z "$reason" ] || warn "A restore into this server would fail. $reason"
      {
        printf 'maxmemory\n%s\nmaxmemory-policy\n%s\n' "$(number maxmemory)" "$(field maxmemory_policy | grep . || echo noeviction)"
        remote config get '*' 2>/dev/null | encodings '|proto-max-bulk-len' | sed 's/^--//'
        case $reason in *Cluster* | *"does not accept"* | *"unknown command"*) echo "refuses-$program-$(minor "$version"):$reason" ;; esac
      } >roles
      if [ "$(number number_of_libraries)" -gt 0 ] && ! accepts_functions; then
        warn "A restore into this server would fail. It has functions, but rejects FUNCTION LIST or FUNCTION RESTORE."
      fi

      memory() {
        { cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null || true; } | grep '^[0-9]' || true
        awk '/^MemAvailable:/ { printf "%.0f\n", $2 * 1024 }' /proc/meminfo
      }
      temporary info modules >own
      missing=$(modules_only_in info own)
      if [ -n "$missing" ] && [ $((size * 3 / 2)) -gt "$(memory | sort -n | head -n 1)" ]; then
        record uncertain "The image lacks the server's modules $missing, and the pod has too little memory to check whether the Backup needs them. $(use_image "the server's image")"
      elif [ -n "$missing" ] && ! try_start loaded dump; then
        warn "A restore would fail. The image lacks the server's modules $missing: $(cause). $(use_image "the server's image")"
      else
        stop loaded
        state=$(outside_keys)
        [ -z "$state" ] ||
          record uncertain "A restore would not copy the module data outside keys ($state), such as search indexes. The application must be able to create it again."
      fi
    redis-load.sh: |
      #!/bin/sh
      . "${0%/*}/redis-common.sh"
      image_flag=", and run again with --parameter image=IMAGE"

      encode='local function encode(...)
        local out = { "*" .. select("#", ...) }
        for _, word in ipairs({ ... }) do out[#out + 1] = "$" .. #word; out[#out + 1] = word end
        return table.concat(out, "\r\n") .. "\r\n"
      end'

      each_key() { # SERVER LUA [DATABASES]
        local all="${3:-}" database cursor
        [ -n "$all" ] || all=$(databases "$1") || return
        for database in $all; do
          cursor=0
          while :; do
            "$1" eval "$encode"'
              local call, database, out = redis.call, ARGV[1], {}
              local function emit(line) out[#out + 1] = line end
              local function text(reply) return type(reply) == "number" and string.format("%.0f", reply) or reply.ok or reply end
              local function now() local time = call("TIME") return time[1] * 1000 + math.floor(time[2] / 1000) end
              local absolute = type(redis.pcall("PEXPIRETIME", "")) == "number"
              local field_expiry = not redis.pcall("HPEXPIRETIME", ARGV[3], "FIELDS", 1, "").err
              -- In milliseconds since 1970, or 0 for none.
              local function expiry(key)
                if absolute then return math.max(call("PEXPIRETIME", key), 0) end
                while true do
                  local before, left = now(), call("PTTL", key)
                  if left < 0 then return 0 elseif now() == before then return before + left end
                end
              end
              local seen = { string = true, list = true, set = true, zset = true, hash = true, stream = true }
              call("SELECT", database)
              local page = call("SCAN", ARGV[2], "COUNT", 1000)
              emit(page[1])
              for _, key in ipairs(page[2]) do if key ~= ARGV[4] then '"$2"' end end
              return out' 0 "$database" "$cursor" "$probe" $SCRATCH >page || return
            read -r cursor <page && tail -n +2 page || return
            [ "$cursor" != 0 ] || break
          done
        done
      }

      as_command='local payload = call("DUMP", key)
        if payload then
          if #payload > limit then return redis.error_reply("a value is larger than the proto-max-bulk-len of the target") end
          if #out == 1 then emit(encode("SELECT", database)) end
          emit(encode("RESTORE", key, string.format("%.0f", expiry(key)), payload, "REPLACE", "ABSTTL"))
        end'

      as_sample='local kind = call("TYPE", key).ok
        if not seen[kind] then
          seen[kind] = true
          local payload = call("DUMP", key)
          if payload then emit(encode("RESTORE", ARGV[3], "1", payload, "ABSTTL")) end
        end'

      as_rules='if call("TYPE", key).ok == "TSDB-TYPE" then
          local info = call("TS.INFO", key)
          for at = 1, #info, 2 do
            for _, rule in ipairs(text(info[at]) == "rules" and info[at + 1] or {}) do
              emit(encode("SELECT", database))
              emit(encode("TS.CREATERULE", key, text(rule[1]), "AGGREGATION", text(rule[3]), text(rule[2]), text(rule[4] or 0)))
            end
          end
        end'

      as_digest='local kind, ends, sum, count = call("TYPE", key).ok, expiry(key), 0, 0
        local function hash(...) return redis.sha1hex(cmsgpack.pack(...)) end
        local function add(...) sum = (sum + tonumber(hash(...):sub(1, 13), 16)) % 2 ^ 52; count = count + 1 end
        local function line(at, ...) emit(string.format("%.0f ", at) .. hash(database, key, kind, ends, ...)) end
        local function named(list) local map = {} for i = 1, #list, 2 do map[list[i]] = list[i + 1] end return map end
        if kind == "string" then add(call("GET", key))
        elseif kind == "list" then
          for at = 0, call("LLEN", key) - 1, 1000 do add(at, call("LRANGE", key, at, at + 999)) end
        elseif kind == "zset" then
          for at = 0, call("ZCARD", key) - 1, 1000 do
            for member, score in pairs(named(call("ZRANGE", key, at, at + 999, "WITHSCORES"))) do add(member, tonumber(score)) end
          end
        elseif kind == "set" then
          local part = { "0" }
          repeat
            part = call("SSCAN", key, part[1], "COUNT", 1000)
            for _, member in ipairs(part[2]) do add(member) end
          until part[1] == "0"
        elseif kind == "hash" then
          local part = { "0" }
          repeat
            part = call("HSCAN", key, part[1], "COUNT", 1000)
            for name, value in pairs(named(part[2])) do
              -- A field with its own expiry gets its own line.
              local at = field_expiry and call("HPEXPIRETIME", key, "FIELDS", 1, name)[1] or -1
              if at == -1 then add(name, value)
              elseif at > 0 then line(ends > 0 and math.min(at, ends) or at, at, name, value) end
            end
          until part[1] == "0"
        elseif kind == "stream" then
          add(named(call("XINFO", "STREAM", key))["last-generated-id"])
          for _, list in ipairs(call("XINFO", "GROUPS", key)) do
            local group = named(list)
            add(group.name, group.consumers, group.pending, group["last-delivered-id"])
          end
          local from = "-"
          repeat
            local entries = call("XRANGE", key, from, "+", "COUNT", 1000)
            add(entries)
            from = entries[1000] and "(" .. entries[1000][1]
          until not from
        elseif kind ~= "none" then add(kind) end
        if count > 0 then line(ends, count, sum) end'

      runs_digest() {
        remote eval 'for command in string.gmatch(ARGV[1], "[^,]+") do
            local words = {}
            for word in string.gmatch(command, "%S+") do words[#words + 1] = word == "_" and KEYS[1] or word end
            local reply = redis.pcall(unpack(words))
            if type(reply) == "table" and reply.err and not reply.err:find("no such key") then return reply end
          end' 1 "$probe" \
          'TYPE _,DUMP _,PTTL _,GET _,LLEN _,LRANGE _ 0 0,ZCARD _,ZRANGE _ 0 0,SSCAN _ 0,HSCAN _ 0,XRANGE _ - +,XINFO STREAM _,XINFO GROUPS _'
      }

      stage() {
        outcome=${1:+ $1}
        echo "The restore was interrupted; check the pod's log and its memory limit.$outcome" >"$log"
      }
      data_memory() { echo $(($(number used_memory "$1") - $(number used_memory_startup "$1"))); } # INFO_FILE
      copy_functions() { # SERVER POLICY
        "$1" -D '' function dump >payload || return
        printf '*4\r\n' && bulk function && bulk restore
        printf '$%d\r\n' "$(wc -c <payload)" && cat payload && printf '\r\n'
        bulk "$2"
      }

      prepare_modules() {
        local missing
        [ -n "$(modules_only_in loaded /dev/null)" ] || return 0
        { each_key temporary "$as_sample" >samples && { [ ! -s samples ] || each_key temporary "$as_rules" >>commands; }; } 2>errors ||
          fail "The keys cannot be prepared: $(cause). Check the pod's memory and disk."
        if [ -s samples ] && ! send <samples >/dev/null; then
          missing=$(modules_only_in loaded info)
          if grep -q ^OOM errors && [ -z "$missing" ]; then return; fi
          fail "The target rejects the Backup's module data: $(cause). Load the module, in the image's version or later.${missing:+ The target lacks: $missing.}"
        fi
      }

      check_target() {
        local mode="${REQUESTED_RESTORE_MODE:-${RESTORE_MODE:-${DEFAULT_RESTORE_MODE:-merge}}}" policy options reason last database
        case $mode in merge) policy=replace ;; exact) policy=flush ;; *) fail "The restore mode '$mode' is unknown. Use exact or merge." ;; esac
        [ -s dump ] || fail "The dump is missing or empty. Use another Backup."
        remote INFO >info 2>errors || true
        if [ -z "$(field role)" ]; then
          cat info >>errors
          fail "Cannot read INFO from the target: $(cause). $(advice "Check the server's address, and that INFO is allowed.")"
        fi
        options=$(remote config get '*' 2>/dev/null | encodings '')
        start temporary dump $options
        for database in $(scratch_databases temporary); do temporary -n "$database" flushdb sync >/dev/null; done
        temporary info >loaded
        reason=$(obstacle "$(data_memory loaded)")
        [ -z "$reason" ] || fail "$reason"
        last=$(databases temporary | tail -n 1)
        remote select "${last:-0}" >/dev/null 2>errors || fail "The Backup uses database $last: $(cause). Raise the setting databases."

        : >functions
        if [ -n "$(field number_of_libraries loaded)" ]; then
          libraries temporary >libraries.expected
          if [ -s libraries.expected ] || { [ "$mode" = exact ] && [ "$(number number_of_libraries)" -gt 0 ]; }; then
            accepts_functions || fail "The functions cannot be restored: $(cause). Allow FUNCTION LIST and FUNCTION RESTORE."
            copy_functions temporary $policy >functions
          fi
        fi

        reader=remote
        if ! runs_digest >/dev/null 2>errors; then
          reader=temporary
          reason=$(cause)
          { snapshot snapshot && $program-check-rdb snapshot; } >&2 ||
            fail "The result could not be compared: $reason. Allow EVAL and the read commands, or SYNC."
          rm snapshot
        fi
        create_probe 0 | sed "s/$probe/$SCRATCH/" >mark-scratch
        create_probe 60000 >marker
        state=
        if [ -n "$bundled" ]; then
          $program-check-rdb dump >report
          state=$(outside_keys)
        fi
      }

      prepare() {
        local limit
        limit=$(setting proto-max-bulk-len) || limit=
        as_command="local limit = ${limit:-536870912} $as_command"
        { each_key temporary "$as_command" >commands && each_key temporary "$as_digest" >expected; } 2>errors ||
          fail "The keys cannot be prepared: $(cause). Check that limit, and the pod's memory and disk."
        prepare_modules
        stop temporary
      }

      open_target() { stop temporary && { [ "$reader" = remote ] || { snapshot snapshot && try_start temporary snapshot; }; }; }

      has_keys() { # DIGEST_FILE [DATABASES]
        local now file missing extra
        if ! open_target || ! { each_key "$reader" "$as_digest" "${2:-}" >arrived && remote time >clocks && $reader time >>clocks; } 2>errors; then
          difference="The result cannot be read: $(cause). Restore again."
          return 1
        fi
        stop temporary
        difference="The result cannot be confirmed, because another server has answered. $USE_PRIMARY"
        is_alone || return
        difference="The result cannot be compared. Check the pod's disk."
        now=$(awk 'NR % 2 { seconds = $1; next } { printf "%.0f\n", seconds * 1000 + $1 / 1000 }' clocks | sort -n | tail -n 1)
        for file in "$1" arrived; do
          awk -v now="$now" '$1 == 0 || $1 > now' "$file" >live && sort -u -T . live >"$file" || return
        done
        sort -u -T . "$1" arrived >both || return
        missing=$(($(wc -l <both) - $(wc -l <arrived)))
        extra=$(($(wc -l <both) - $(wc -l <"$1")))
        difference="The target has $extra keys that are not in the Backup. Stop all writers and restore again."
        [ $missing = 0 ] ||
          difference="$missing of $(wc -l <"$1") keys are missing or different. Stop all writers, check maxmemory (policy $(field maxmemory_policy)) and restore again."
        [ $((missing + extra)) = 0 ]
      }
      has_functions() {
        [ -s functions ] || return 0
        difference="The target did not take the functions. If another library uses their names, restore with restoreMode exact."
        libraries remote >libraries.arrived && [ -z "$(sort libraries.expected libraries.arrived libraries.arrived | uniq -u)" ]
      }
    redis-replace.sh: |
      #!/bin/sh
      . "${0%/*}/redis-load.sh"
      . "${0%/*}/capacity.sh"
      UNCHANGED='The target was not changed.'
      EITHER='The target has either all of its previous keys or all of the Backup. Restore again.'
      MIB=1048576
      trap 'fail "The restore was interrupted." 143' TERM

      allows() { remote "$@" 2>&1 | grep -qiE 'syntax error|invalid first'; } # COMMAND INVALID_ARGUMENT...
      has_transactions() { printf 'MULTI\nEXEC\n' | send >/dev/null; }
      transaction() { { echo MULTI && cat "$@" && echo EXEC; } | send; } # FILE...
      key_count() { cat "$@" | awk -F '[=,]' '/^db[0-9]+:/ { sum += $2 } END { printf "%.0f\n", sum }'; } # INFO_FILE...

      fits_memory() { # BYTES
        local limit needed=$(($1 * 11 / 10 + $(number used_memory_startup) + MIB))
        short=0
        for limit in "$(number maxmemory)" "$(number total_system_memory)" "$memory_limit"; do
          [ "$limit" = 0 ] || [ $((needed - limit)) -le $short ] || short=$((needed - limit))
        done
        [ $short = 0 ]
      }

      fits_volume() { # swap|in-place
        local new peak needed=0
        [ -n "$capacity" ] || return 0
        new=$(wc -c <dump)
        if [ "$1" = swap ]; then peak=$((old + new)); else peak=$new; fi
        [ "$snapshots" = off ] || needed=$(((old > peak ? old : peak) + peak))
        [ "$(field aof_enabled)" != 1 ] || needed=$((needed + $(number aof_current_size) + new + 100 * $(key_count loaded info) + peak))
        lacking=$((needed * 11 / 10 - capacity))
        [ $lacking -le 0 ]
      }
      check_volume() {
        capacity=${stated_capacity:-$declared_capacity}
        [ -n "$capacity" ] || echo "$UNKNOWN_CAPACITY" >&2
        old=$(data_memory info)
        if ! fits_volume swap && snapshot snapshot; then old=$(wc -c <snapshot) && rm snapshot; fi
        fits_volume in-place ||
          fail "The server's volume of $((capacity / MIB)) MiB cannot hold its files during the restore: $((lacking / MIB + 1)) MiB are missing. Enlarge the volume. If it is larger, state its size with --parameter capacity=SIZE."
      }

      erasure() { # SYNC|ASYNC DATABASES
        local database
        for database in $2; do
          echo "SELECT $database"
          if ! $indexed && allows flushdb invalid; then echo "FLUSHDB $1" && continue; fi
          remote -n "$database" --no-raw --scan >names || return
          awk -v last="\"$SCRATCH\"" 'length($0) < 60000 && $0 != last { print "DEL " $0 } END { print "DEL " last }' names || return
          awk 'length($0) >= 60000 { print "DEL " $0 }' names >long-deletions || return
          [ ! -s long-deletions ] || write -n "$database" <long-deletions || return
        done
      } 2>errors
      erase() { # DATABASES
        erasure ASYNC "$1" >deletions && send <deletions || return
        while remote info memory | grep -q '^lazyfree_pending_objects:[1-9]'; do sleep 0.1; done
      }
      discard_scratch() {
        remote echo 1 >/dev/null 2>errors || return
        is_alone || { echo 'another server has answered' >errors && return 1; }
        erase "$(scratch_databases remote)"
      }

      find_spares() {
        local used database
        used=$({ echo 0 && databases temporary && sed -n 's/^db\([0-9]*\):.*/\1/p' info; } | sort -un)
        set -- $({ seq 15 -1 1 && seq 16 1023; } | grep -vxF "$used")
        spares=
        for database in $used; do
          while [ "${1:-16}" -lt 16 ] && ! remote select "$1" >/dev/null 2>&1; do shift; done
          [ "$database" -lt 1024 ] && remote select "${1:-none}" >/dev/null 2>&1 || return
          echo "$database $1"
          spares="${spares:+$spares }$1"
          shift
        done >pairs
      }
      may_have_series() { # SERVER INFO_FILE
        [ -n "$(modules_only_in "$2" /dev/null)" ] || return
        ! each_key "$1" 'if call("TYPE", key).ok == "TSDB-TYPE" then emit(1) break end' >series 2>/dev/null || [ -s series ]
      }
      can_swap() {
        if $indexed; then hindrance='has search indexes'
        elif $flushes_all; then hindrance='rejects CONFIG GET'
        elif ! { allows swapdb x x && has_transactions && remote exists $SCRATCH >/dev/null 2>&1; }; then hindrance='rejects SWAPDB, MULTI or EXISTS'
        elif ! find_spares; then hindrance='has too few unused databases'
        elif may_have_series temporary loaded || may_have_series remote info; then hindrance='cannot swap time series'
        elif ! fits_volume swap; then hindrance="lacks $((lacking / MIB + 1)) MiB of disk space for both copies"
        elif ! fits_memory $(($(data_memory info) + $(data_memory loaded))); then hindrance="lacks $((short / MIB + 1)) MiB of memory for both copies"
        else return 0; fi
        return 1
      }

      restore_by_swap() {
        local database spare leftover="The databases $spares may hold a working copy, which the next restore removes."
        : >marks
        while read -r database spare; do
          temporary swapdb "$database" "$spare" >/dev/null
          echo "SELECT $spare" | cat - mark-scratch >>marks
          printf 'SELECT %s\nDEL %s\nSWAPDB %s %s\n' "$spare" $SCRATCH "$database" "$spare"
        done <pairs >swaps
        prepare
        stage "The target's keys were not changed. $leftover"
        undo=abandon_swap
        { send <marks && send <commands; } || fail "Copying the keys failed: $(cause). Fix that and restore again."
        has_keys expected "$spares" || fail "$difference"
        undo=:
        stage "$EITHER $leftover"
        if ! transaction swaps marks functions; then
          ! grep -q ^EXECABORT errors || undo=abandon_swap
          fail "Swapping the keys in failed: $(cause)."
        elif ! has_functions; then
          ! transaction swaps marks || undo=abandon_swap
          fail "$difference"
        fi
        discard_scratch || remark="warning: The previous keys remain in the databases $spares: $(cause). Empty them."
      }
      abandon_swap() { discard_scratch && stage "$UNCHANGED"; }

      can_queue() { # COMMAND_FILE...
        local size before after
        size=$(($(cat "$@" | wc -c) * 2 + 400 * $(key_count info loaded))) before=$(data_memory info) after=$(data_memory loaded)
        if [ $size -ge $((1024 * MIB)) ]; then unqueued='the Backup is too large for one transaction'
        elif ! has_transactions; then unqueued='it rejects a transaction'
        elif ! fits_memory $(((before > after ? before : after) + size)); then unqueued="it lacks $((short / MIB + 1)) MiB of memory for one transaction"
        else return 0; fi
        return 1
      }
      overwrite() { # COMMAND_FILE...
        local all
        all=$(databases remote 2>errors) || return
        if $flushes_all; then echo 'FLUSHALL SYNC'; fi >flush
        if can_queue "$@"; then
          stage "$EITHER"
          erasure SYNC "$all" >deletions && transaction deletions flush "$@"
        else
          [ -z "$all" ] || remark="note: The restore was not atomic, because the server $hindrance."
          echo "The server $hindrance. Until the restore ends, only this pod has the previous keys." >&2
          stage "The target was changed: its previous keys were erased first, because it $hindrance. Restore again to finish, or restore the latest Backup of those keys."
          erase "$all" && cat flush "$@" | send
        fi
      }
      restore_in_place() {
        prepare
        [ "${ERASE_FIRST:-}" = true ] || [ "$(key_count info)" = 0 ] || can_queue commands functions ||
          fail "The server $hindrance, and $unqueued. Its keys would have to be erased first, and a killed restore would lose them. Fix either cause, or take a backup and restore with --parameter eraseFirst=true."
        { open_target && {
          each_key "$reader" "$as_command" && each_key "$reader" "$as_rules" && each_key "$reader" "$as_digest" >previous.digests &&
            { [ ! -s functions ] || copy_functions "$reader" flush; } >previous.functions
        } >previous 2>errors; } ||
          fail "The server $hindrance, and its keys cannot be saved in the pod: $(cause). Fix that, or empty the server."
        stop temporary
        undo=put_back
        ! $flushes_all || sleep 1
        overwrite commands functions || fail "Copying the keys failed: $(cause). Fix that and restore again."
        { has_keys expected && has_functions; } || fail "$difference"
        undo=:
        if $flushes_all && remote info persistence >after && [ "$(field rdb_last_save_time after)" != "$(field rdb_last_save_time)" ]; then snapshots=on; fi
      }
      put_back() {
        if grep -q ^EXECABORT errors || { has_keys previous.digests && send <previous.functions; }; then
          stage "$UNCHANGED"
        elif overwrite previous previous.functions; then
          if has_keys previous.digests; then stage "Its previous keys were put back. $UNCHANGED"; else stage 'Its previous keys were put back, but some may have changed since.'; fi
          if [ "$snapshots" = on ] || $flushes_all; then remote bgsave schedule; fi
        else
          outcome=" Putting the previous keys back failed.$outcome"
        fi
      }

      restore() {
        local rules
        remark='' indexed=false flushes_all=false
        read_capacity
        memory_limit=${SERVER_MEMORY:-0}
        [ "$REDIS_HOST" = "${OWN_REDIS_HOST:-${DB_HOST:-}}" ] || memory_limit=0 declared_capacity=''
        check_target
        [ "$memory_limit" = 0 ] || [ "$(number used_memory loaded)" -lt "$memory_limit" ] ||
          fail "The data needs more than $(($(number used_memory loaded) / MIB)) MiB, but the server's container is limited to $((memory_limit / MIB)) MiB. Raise its memory limit."
        if [ -n "$state" ] || remote info modules | grep -q '^search_number_of_indexes:[1-9]'; then indexed=true; fi
        { discard_scratch && remote INFO >info 2>errors; } || fail "The working copy of an earlier restore cannot be removed: $(cause). Fix that and restore again."
        if rules=$(setting save); then
          if [ -n "$rules" ]; then snapshots=on; else snapshots=off; fi
        elif [ "$(number rdb_saves)" -gt 0 ]; then
          snapshots=on
        else
          snapshots=unknown
          if [ "$(field aof_enabled)" != 1 ] && ! $indexed && allows flushall invalid; then flushes_all=true; fi
        fi
        check_volume
        if can_swap; then restore_by_swap; else restore_in_place; fi
      }
    redis-restore.sh: |
      #!/bin/sh
      . "${0%/*}/redis-replace.sh"

      refresh() {
        remote INFO >now 2>errors || fail "The target stopped answering before it had saved the keys: $(cause). Check its memory limit and restore again."
        [ "$(field run_id now)" = "$(field run_id)" ] ||
          fail "The target restarted before it had saved the keys, or another server has answered. Check its memory limit and restore again."
      }
      wait_while() { # FIELD_PATTERN
        while refresh && grep -qE "^($1):1" now; do sleep 0.1; done
      }
      in_background() { # COMMAND PROGRESS_FIELD STATUS_FIELD
        while :; do
          wait_while '(rdb_bgsave|aof_rewrite|module_fork)_in_progress'
          if remote "$1" >reply 2>errors; then break; fi
          grep -qE 'already in progress|child process is active' errors || return
        done
        if grep -q scheduled reply; then
          while refresh && [ "$(field aof_rewrite_scheduled now)$(field "$3" now)" = 1ok ]; do sleep 0.1; done
        fi
        wait_while "$2"
        echo "$1 failed; see the server's log" >errors
        [ "$(field "$3" now)" = ok ]
      }

      save_snapshot() {
        [ "$(field rdb_changes_since_last_save now)" = 0 ] || in_background BGSAVE rdb_bgsave_in_progress rdb_last_bgsave_status
      }

      sync_append_only_file() {
        { cat marker && printf 'DEL %s\nWAITAOF 1 0 3000\n' "$probe"; } | write || true
        [ "$(xargs <reply 2>/dev/null)" = "OK 1 1 0" ] || in_background BGREWRITEAOF aof_rewrite_in_progress aof_last_bgrewrite_status
      }

      persist() {
        local unsaved="The keys were restored, but are not on disk"
        refresh
        if [ "$snapshots" = on ] && ! save_snapshot; then
          if [ "$(field aof_enabled now)" = 0 ]; then
            problem="$unsaved: $(cause). A restart loses them until a snapshot succeeds. Run BGSAVE as an administrator."
          elif [ "$(field rdb_last_bgsave_status now)" != ok ]; then
            problem="The keys were restored, but the target cannot write its snapshot and may reject writes. See the server's log."
          fi
        fi
        if [ "$(field aof_enabled now)" = 1 ]; then
          sync_append_only_file ||
            problem="The keys were restored, but may not be on disk yet. WAITAOF did not confirm them, and a rewrite was not possible: $(cause). Run BGREWRITEAOF as an administrator."
        elif [ "$snapshots" = off ]; then
          problem="$unsaved, because the target has persistence turned off. A restart loses them."
        elif [ "$snapshots" = unknown ]; then
          problem="$unsaved. The target rejects CONFIG GET, so the restore cannot tell whether it should have snapshots. If it should, run BGSAVE."
        fi
      }

      stage "$UNCHANGED"
      find_server
      [ -n "${REDIS_HOST:-}" ] || fail "REDIS_HOST is not set. Add it to the application's Secret."
      restore
      stage "The target was changed, and the restored keys may not be on disk."
      problem=
      persist
      : >"$log"
      [ -z "$remark" ] || echo "$remark" | tee -a "$log" >&2
      [ -z "$problem" ] || warn "$problem"
      [ -z "$state" ] ||
        warn "The module data outside keys ($state), such as search indexes, was not restored. The target kept its own. Create what is missing."
      expired=$(number rdb_last_load_keys_expired loaded)
      [ "$expired" = 0 ] || warn "$expired keys have expired since the backup and were not restored."
    redis-session.sh: |
      #!/bin/sh
      . "${0%/*}/one-server.sh"

      survey() { # DIRECTORY
        rm -rf "$1"
        mkdir "$1"
        for _ in $(seq 20); do
          remote INFO 2>/dev/null || break
          echo END
        done | awk -v prefix="$1/server-" '
          /^run_id:/ { id = substr($0, 8); sub(/\r/, "", id) }
          $0 != "END" { text = text $0 "\n"; next }
          { file = prefix id; printf "%s", text >file; close(file); text = id = "" }'
      }
      is_alone() {
        survey reached
        [ "$(ls reached)" = "server-$(field run_id)" ]
      }

      snapshot_sources() {
        local name
        for name in after/*; do
          name=${name#after/}
          [ -f "before/$name" ] || continue
          [ "$(number sync_full "after/$name")" = "$(number sync_full "before/$name")" ] || echo "$name"
        done
      }

      print_check() {
        local script="local info = redis.call('INFO', 'server') .. redis.call('INFO', 'replication')"
        script="$script if info:find('run_id:' .. ARGV[1], 1, true) and info:find('role:master') then return 1 end"
        printf 'EVAL "%s return {err = ARGV[2]}" 0 "%s" OTHERSERVER\n' "$script" "$(field run_id)"
        printf 'WAIT 0 0\nminutehand-checked\n'
      }
      check_has_failed() { sed '/minutehand-checked/q' answer | grep -qE 'OTHERSERVER|WAIT cannot|^(LOADING|BUSY) '; }

      print_after_check() {
        print_check
        until grep -q minutehand-checked answer; do
          printf '%132000s' '' | tr ' ' '\n' || return
          sleep 0.01
        done
        check_has_failed || cat
      }
      write_once() { # OPTION...
        : >answer
        print_after_check 2>/dev/null | remote "$@" >>answer 2>&1 || true
        ! check_has_failed
      }

      write() { # OPTION...
        until_reached true write_once "$@" 2>reply || return
        if grep -q minutehand-checked answer; then
          awk 'checked; /minutehand-checked/ { checked = 1 }' answer >reply
        else
          cp answer reply
          return 1
        fi
      }

      send() {
        local status=0
        write --pipe --pipe-timeout 0 || status=$?
        sed -E '/^(All data transferred|Last reply received|errors: )/d' reply >errors
        [ $status = 0 ] && [ ! -s errors ] && grep -q '^Last reply received' reply
      }
    redis-tls.sh: |
      #!/bin/sh
      tls='' ca='' client_key=''

      answers() { # OPTION...
        env -u REDISCLI_AUTH timeout 30 $program-cli -h "$REDIS_HOST" -p "${REDIS_PORT:-6379}" "$@" ping >errors 2>&1
      }

      set_tls_options() {
        tls='--tls --insecure'
        [ -z "$ca" ] || tls="--tls --cacert $ca"
        case $REDIS_HOST in *:*) ;; *[!0-9.]*) tls="$tls --sni $REDIS_HOST" ;; esac
        if [ -n "$ca" ] && [ -s "${ca%/*}/tls.crt" ] && [ -s "${ca%/*}/tls.key" ]; then
          client_key=${ca%/*}/tls.key
          tls="$tls --cert ${ca%/*}/tls.crt --key $client_key"
        fi
      }

      choose_tls() {
        local required='The Secret has ca.crt, so the server needs TLS with a certificate from that CA.'
        ca=${DB_CA_FILE-$(ca_file)}
        if answers; then
          [ -z "$ca" ] || fail "The server $REDIS_HOST answers without TLS. $required Correct the port or the Secret."
          return 0
        fi
        if [ -z "$ca" ] && grep -q '^Could not connect' errors; then return 0; fi
        set_tls_options
        if answers $tls; then return 0; fi
        case $(cause) in
          *'verify failed'*) fail "The certificate of $REDIS_HOST was rejected: $(cause). $required Correct one of them." ;;
          *) fail "Cannot connect to $REDIS_HOST, with or without TLS: $(cause). Check the address. If the server asks \
      for a client certificate, add ca.crt, tls.crt and tls.key to the Secret." ;;
        esac
      }

      connect_with_tls() { # HOST PORT
        exec openssl s_client -quiet -verify_quiet -connect "$1:$2" ${ca:+-CAfile "$ca" -verify_return_error} \
          ${client_key:+-cert "${ca%/*}/tls.crt" -key "$client_key"}
      }
    redis-verify.sh: |
      #!/bin/sh
      . "${0%/*}/redis-load.sh"

      unset REDISCLI_AUTH
      remote() { in_pod throwaway.sock "$@"; }
      stage ''
      [ -f roles ] || : >roles
      reason=$(field "refuses-$program-$(minor "$version")" roles)
      [ -z "$reason" ] || fail "A restore into the Backup's server would fail. $reason"
      start throwaway none $(encodings '|maxmemory|maxmemory-policy|proto-max-bulk-len' <roles)
      began=$(date +%s)
      check_target
      prepare
      cat commands functions | send || fail "Copying the keys failed: $(cause). Check the pod's memory."
      { has_keys expected && has_functions; } || fail "$difference"
      seconds=$(($(date +%s) - began))

      if [ -n "${CHECK:-}" ]; then
        printf '%s\n' "$CHECK" | $program-cli -s throwaway.sock --no-raw >replies 2>&1 || echo "(error) redis-cli failed" >>replies
        [ -s replies ] || fail "The check returned nothing. Set it to a Redis command."
        if grep -E '^([ 0-9)]*\((error|nil|empty)|\(integer\) 0$|"0?"$|Invalid argument|Error|Could not connect)' replies >errors; then
          fail "The Backup was restored, but the check returned $(cause). Look at the data, or correct the check."
        fi
      fi
      printf '{"restoreSeconds":%d}' "$seconds" >"$log"
    storage.sh: |
      #!/bin/sh
      . "${0%/*}/backend.sh"
      export RCLONE_CONFIG=/dev/null
      export RCLONE_IGNORE_CHECKSUM=true RCLONE_S3_USE_MULTIPART_ETAG=false
      DIRECTORY_NOT_FOUND=3

      fail() {
        printf '%.550s%s\n' "$1" "${outcome:-}" | tee "${TERMINATION_LOG:-/dev/termination-log}" >&2
        exit 1
      }

      locate() { # URI
        URI=$1
        backend=${URI%%://*}
        object=
        case $URI in
          */../*) fail "The URI $URI contains '..'. Correct the Backup or its BackupClass." ;;
          pvc://${CLAIM:-?*}/?*) object=${VOLUME:+$VOLUME/${URI#pvc://*/}} ;;
          pvc://*) ;;
          ?*://?*/?*) ! is_remote_backend "$backend" || object=:$backend:${URI#*://} ;;
        esac
        [ -n "$object" ] || fail "This strategy cannot use the URI '$URI'. ${unreachable:-Correct the Backup or its BackupClass.}"
        on_volume || use_backend "$backend"
        case $object in
          *//*) rclone lsf "${object%/*}/" 2>/dev/null | grep -qxF -- "${object##*/}" || object=$(printf %s "$object" | tr -s /) ;;
        esac
        directory=${object%/*}/
        name=${object##*/}
      }
      on_volume() { [ "${URI#pvc:}" != "$URI" ]; }

      rclone_error() {
        if grep -q '^ERROR CODE: ' rclone.log; then
          sed -n 's/^ERROR CODE: //p' rclone.log | tail -n 1
          return
        fi
        tail -n 1 rclone.log |
          sed 's/.*api error //; s/.*last error was: //; s/.*request send failed, //; s/.*Failed to [a-z]*: //' |
          sed 's/.*Failed to create file system for "[^"]*": //; s/^NewFs: //' |
          tail -c 250
      }

      explain() { # ACTION
        local cause secret="Secret backup-$backend"
        cat rclone.log >&2
        cause=$(rclone_error)
        case $cause in
          *"no space left"*) fail "Cannot $1 $URI: the disk is full. Free space on the volume or the node." ;;
        esac
        ! on_volume || fail "Cannot $1 $URI: $cause. Check that user $(id -u) can use the volume."
        case $cause in
          *NoSuchBucket* | *ContainerNotFound* | *"directory not found"*)
            [ "$backend" != s3 ] || fail "The bucket of $URI does not exist. Check its name, and the endpoint in $secret."
            fail "Cannot $1 $URI: its container or directory does not exist. Create it, or check the server in $secret."
            ;;
          *InvalidAccessKeyId* | *SignatureDoesNotMatch* | *AccessDenied* | *Forbidden* | Authoriz* | Authentic*)
            fail "Access to $1 $URI was denied (${cause%%:*}). Check the credentials in $secret and their permissions." ;;
          *"unable to authenticate"* | *"permission denied"*)
            fail "Access to $1 $URI was denied (${cause##*: }). Check the credentials in $secret and their permissions." ;;
          *knownhosts:*)
            fail "The host key of $URI is not trusted (${cause##*: }). Compare all keys of the server with those in $secret."
            ;;
          *"is it obscured"*) fail "A password in $secret is not obscured. Store the output of rclone obscure instead." ;;
          *"didn't find backend"*) fail "rclone has no back end $backend. Correct the bucket of the BackupClass." ;;
          *SSH_FX_FAILURE*) fail "Cannot $1 $URI: $cause. Check the free space on the server." ;;
          *) fail "Cannot $1 $URI: $cause. Check the settings in $secret." ;;
        esac
      }

      storage() { # ACTION RCLONE_ARGUMENT...
        action=$1
        shift
        rclone "$@" 2>rclone.log || explain "$action"
      }

      list() {
        local status=0 parent="${directory%/}"
        : >listing
        if on_volume && [ ! -e "$directory" ]; then return; fi
        rclone lsf --files-only --format tsp --separator / --time-format unixnano --use-server-modtime "$directory" \
          >listing 2>rclone.log || status=$?
        [ "$status" != 0 ] || return 0
        [ "$status" = "$DIRECTORY_NOT_FOUND" ] || explain list
        case $parent in
          */*) storage list lsf --dirs-only "${parent%/*}/" >/dev/null ;;
          *) explain list ;;
        esac
      }
      listed() { FILE=$name$1 awk -F / -v field="$2" '$3 == ENVIRON["FILE"] { print $field }' listing; } # SUFFIX FIELD
      exists() { [ -n "$(listed "$1" 2)" ]; } # SUFFIX
      checksum() { env -i PATH="$PATH" RCLONE_CONFIG=/dev/null rclone hashsum sha256 - | sed 's/^/sha256:/; s/ .*//' | grep .; }
    upload.sh: |
      #!/bin/sh
      set -eu
      . "${0%/*}/storage.sh"
      . "${0%/*}/artifact.sh"

      warning=
      data=$([ ! -f data-bytes ] || tr -dc 0-9 <data-bytes)
      facts=${data:+,\"dataBytes\":$data}$([ ! -s contents ] || { printf ',"contents":' && LC_ALL=C awk -f "${0%/*}/contents.awk" contents; })
      report() { printf '{"sizeBytes":%d,"checksum":"%s"%s}%s' "$size" "$sum" "$facts" "$warning" >"${TERMINATION_LOG:-/dev/termination-log}"; }
      read_back() { # SUFFIX [FILE]
        rclone cat "$object$1" | if [ -z "$1" ]; then [ "$(checksum)" = "$sum" ]; else cmp -s - "$2"; fi ||
          fail "$URI$1 cannot be read back as it was written. Check the storage and the permission to read it."
      }
      put() { # FILE SUFFIX
        rclone copyto --no-check-dest "$1" "$object$2" 2>rclone.log &
        wait $! || explain write
        ! on_volume || sync "$object$2" "$directory"
        read_back "$2" "$1"
      }

      check_passphrase() (
        stem=$(echo "$name" | sed -E 's/-[0-9]+(-manual)?\.[0-9a-f]{8}\.[a-z]+$//')
        previous=$(grep -E "/$stem-[0-9]+(-manual)?\.[0-9a-f]{8}\.${name##*.}\.json$" listing | sort -n | sed -n '$s|.*/||p')
        [ -n "$previous" ] && rclone cat "$directory$previous" >record && grep -q '"encrypted":true' record || exit 0
        secret=$(recorded passphraseSecret)
        [ "${secret:-$KEY_SECRET}" = "$KEY_SECRET" ] || exit 0
        first_block "$directory${previous%.json}" >stored/head && is_encrypted stored/head || exit 0
        find_passphrase head || printf '\nwarning: %s' "$(undecryptable "${URI%/*}/${previous%.json}")"
      )

      locate "$URI"
      [ -s dump ] || fail "The dump is missing or empty. Read the log of the dump container."
      taken=$(date -u -r dump +%Y-%m-%dT%H:%M:%SZ)
      ! on_volume || storage write mkdir "$directory"
      list
      mkdir -p stored
      warning=$(check_passphrase)
      if exists .json; then
        storage read cat "$object.json" >record
        [ "$(recorded backupJobUID)" = "$BACKUP_JOB_UID" ] || fail "$URI belongs to another Backup. Start a new backup."
        sum=$(recorded checksum)
        size=$(sed 's/.*"sizeBytes":\([0-9]*\).*/\1/' record)
        read_back ""
        report
        exit
      fi

      encrypted=false secret=
      if env | grep -qE '^(ENCRYPTION_|RCLONE_CRYPT_|PASSPHRASE=)' || printf %s "${PARAMETERS:-}" | grep -qiE '"[^"]*(encr|crypt)[^"]*":'; then
        use_passphrase ENCRYPTION_PASSPHRASE ||
          fail "Encryption is requested, but Secret $KEY_SECRET is missing or has no key PASSPHRASE with one line. Create it in this namespace."
        encrypted=true secret=$KEY_SECRET
      fi
      for file in dump roles; do
        [ -f $file ] || continue
        if $encrypted; then storage encrypt moveto $file :crypt:$file; else mv $file stored/; fi
      done
      sum=$(checksum <stored/dump)
      size=$(wc -c <stored/dump)
      echo "${sum#sha256:}" >stored/sha256
      roles=
      [ ! -f stored/roles ] || roles=$(checksum <stored/roles)
      printf '{"formatVersion":1,"backup":%s,"takenAt":"%s","sizeBytes":%d,"checksum":"%s","encrypted":%s,"rolesChecksum":"%s","passphraseSecret":"%s","backupJobUID":"%s"}\n' \
        "$RECORD$facts" "$taken" "$size" "$sum" "$encrypted" "$roles" "$secret" "$BACKUP_JOB_UID" >record

      discard() {
        rclone lsf --files-only "$directory" >listing || return 0
        grep -qxF -- "$name.json" listing || rclone delete "$directory" --include "/$name" --include "/$name.{sha256,roles,*.partial}" || true
      }
      if grep -F -- "/$name." listing | grep -q '\.partial$'; then discard; fi
      trap discard EXIT
      trap 'trap - EXIT; kill $! || true; exit 143' TERM
      put stored/dump ""
      [ -z "$roles" ] || put stored/roles .roles
      put stored/sha256 .sha256
      put record .json
      trap - EXIT
      report
