# Generated from charts/minutehand/scripts by "npm run gen".
# Backs up databases of one PostgreSQL server to S3 or another back end of rclone. See docs/backups/backups.md.
apiVersion: jobdriver.backups.cozystack.io/v1alpha1
kind: JobBackupStrategy
metadata:
  name: postgres-s3
  annotations: { kustomize.toolkit.fluxcd.io/substitute: disabled }
spec:
  activeDeadlineSeconds: 14400
  planParameters:
    - secret
    - passwordKey
    - user
    - service
    - port
    - capacity
    - databases
    - excludeDatabases
    - excludeTables
    - excludeRows
  overridableParameters:
    - encryptionSecret
    - capacity
    - restoreMode
    - preloadLibraries
    - database
    - into
    - discardExcluded
  artifact:
    uri: '{% unless Parameters.bucket contains ":" %}s3://{% endunless %}{{ Parameters.bucket | replace_first: ":", "://" }}/{{ BackupJob.Namespace }}/{{ BackupJob.Name }}.{{ BackupJob.UID | slice: 0, 8 }}.pgdump'
  defaults:
    pod:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        fsGroup: 999
        seccompProfile: { type: RuntimeDefault }
      volumes: [ { name: work, emptyDir: {} }, { name: tmp, emptyDir: {} } ]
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
          image: '{{ Parameters.image | default: "docker.io/library/postgres:17" }}'
          command: [ bash, /scripts/postgres-databases.sh, /scripts/postgres-dump.sh ]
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
            - name: DATABASES
              value: '{{ Parameters.databases | default: "" | replace: "$", "$$" }}'
            - name: EXCLUDE_DATABASES
              value: '{{ Parameters.excludeDatabases | default: "" | replace: "$", "$$" }}{% if Target.ManagerDatabase %}{% unless Parameters.databases %},{{ Target.ManagerDatabase }}{% endunless %}{% endif %}'
            - name: EXCLUDE_TABLES
              value: '{{ Parameters.excludeTables | default: "" | replace: "$", "$$" }}'
            - name: EXCLUDE_ROWS
              value: '{{ Parameters.excludeRows | default: "" | replace: "$", "$$" }}'
            - name: RESTORE_USER
              valueFrom: { secretKeyRef: { name: "{{ Release.Name }}-restore", optional: true, key: PGUSER } }
            - name: RESTORE_MODE
              valueFrom:
                secretKeyRef: { name: "{{ Release.Name }}-restore", optional: true, key: RESTORE_MODE }
      containers:
        - name: upload
          image: docker.io/rclone/rclone:1.73
          command: [ sh, /scripts/upload.sh ]
          envFrom:
            - secretRef:
                name: '{% assign bucket = Parameters.bucket | default: "" %}backup-{% if bucket contains ":" %}{{ bucket | split: ":" | first }}{% else %}s3{% endif %}'
            - prefix: ENCRYPTION_
              secretRef:
                name: '{{ Parameters.encryptionSecret | default: "backup-encryption" }}'
                optional: true
          env:
            - name: URI
              value: '{% unless Parameters.bucket contains ":" %}s3://{% endunless %}{{ Parameters.bucket | replace_first: ":", "://" }}/{{ BackupJob.Namespace }}/{{ BackupJob.Name }}.{{ BackupJob.UID | slice: 0, 8 }}.pgdump'
            - { name: BACKUP_JOB_UID, value: "{{ BackupJob.UID }}" }
            - { name: RECORD, value: '{{ BackupJob.Record | replace: "$", "$$" }}' }
            - { name: PARAMETERS, value: '{{ Parameters | json | replace: "$", "$$" }}' }
            - name: KEY_SECRET
              value: '{{ Parameters.encryptionSecret | default: "backup-encryption" }}'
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
          envFrom:
            - secretRef:
                name: '{% assign bucket = Parameters.bucket | default: "" %}backup-{% if bucket contains ":" %}{{ bucket | split: ":" | first }}{% else %}s3{% endif %}'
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
              value: '{% unless Parameters.bucket contains ":" %}s3://{% endunless %}{{ Parameters.bucket | replace_first: ":", "://" }}/{{ Backup.Namespace }}/{{ Backup.Name }}'
            - { name: EXTENSION, value: pgdump }
            - { name: SIZE, value: '{{ Backup.Artifact.SizeBytes | default: "" }}' }
            - name: KEY_SECRET
              value: '{{ Parameters.encryptionSecret | default: "backup-encryption" }}'
      containers:
        - name: restore
          image: '{{ Parameters.image | default: "docker.io/library/postgres:17" }}'
          command: [ bash, /scripts/postgres-databases.sh, /scripts/postgres-restore.sh ]
          resources:
            requests:
              ephemeral-storage: "{% assign stored = Backup.Artifact.SizeBytes | default: 0 | times: 2 %}{{ stored | divided_by: 1048576 | ceil | plus: 64 }}Mi"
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
            - name: DATABASE
              value: '{{ Parameters.database | default: "" | replace: "$", "$$" }}'
            - { name: INTO, value: '{{ Parameters.into | default: "" | replace: "$", "$$" }}' }
            - name: DISCARD_EXCLUDED
              value: '{{ Parameters.discardExcluded | default: "" | replace: "$", "$$" }}'
  verifyTemplate:
    metadata:
      annotations:
        minutehand.dev/passwd: |
          root:x:0:0::/root:/bin/false
          postgres:x:999:999::/tmp:/bin/false
    spec:
      volumes:
        - name: passwd
          downwardAPI:
            items:
              - path: passwd
                fieldRef: { fieldPath: "metadata.annotations['minutehand.dev/passwd']" }
      initContainers:
        - name: download
          image: docker.io/rclone/rclone:1.73
          command: [ sh, /scripts/download.sh ]
          envFrom:
            - secretRef:
                name: '{% assign bucket = Parameters.bucket | default: "" %}backup-{% if bucket contains ":" %}{{ bucket | split: ":" | first }}{% else %}s3{% endif %}'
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
              value: '{% unless Parameters.bucket contains ":" %}s3://{% endunless %}{{ Parameters.bucket | replace_first: ":", "://" }}/{{ Backup.Namespace }}/{{ Backup.Name }}'
            - { name: EXTENSION, value: pgdump }
            - { name: SIZE, value: '{{ Backup.Artifact.SizeBytes | default: "" }}' }
            - name: KEY_SECRET
              value: '{{ Parameters.encryptionSecret | default: "backup-encryption" }}'
      containers:
        - name: verify
          image: '{{ Parameters.image | default: "docker.io/library/postgres:17" }}'
          command: [ bash, /scripts/postgres-databases.sh, /scripts/postgres-verify.sh ]
          resources:
            requests:
              ephemeral-storage: "{% assign stored = Backup.Artifact.SizeBytes | default: 0 | times: 2 %}{{ Backup.Artifact.DataBytes | default: stored | times: 2 | plus: stored | divided_by: 1048576 | ceil | plus: 384 }}Mi"
          volumeMounts: [ { name: passwd, mountPath: /etc/passwd, subPath: passwd, readOnly: true } ]
          env:
            - { name: CHECK, value: '{{ Verify.Check | replace: "$", "$$" }}' }
            - { name: DEFAULT_RESTORE_MODE, value: '{{ Parameters.restoreMode | default: "" }}' }
            - name: DATABASE
              value: '{{ Parameters.database | default: "" | replace: "$", "$$" }}'
            - name: PRELOAD_LIBRARIES
              value: '{{ Parameters.preloadLibraries | default: "" | replace: "$", "$$" }}'
  checkTemplate:
    spec:
      containers:
        - name: check
          image: docker.io/rclone/rclone:1.73
          command: [ sh, /scripts/check.sh ]
          envFrom:
            - secretRef:
                name: '{% assign bucket = Parameters.bucket | default: "" %}backup-{% if bucket contains ":" %}{{ bucket | split: ":" | first }}{% else %}s3{% endif %}'
            - prefix: ENCRYPTION_
              secretRef:
                name: '{{ Parameters.encryptionSecret | default: "backup-encryption" }}'
                optional: true
            - { prefix: DEFAULT_ENCRYPTION_, secretRef: { name: backup-encryption, optional: true } }
          env: [ { name: ARTIFACTS, value: '{{ Check.Artifacts | replace: "$", "$$" }}' } ]
  deleteTemplate:
    spec:
      containers:
        - name: delete
          image: docker.io/rclone/rclone:1.73
          command: [ sh, /scripts/delete.sh ]
          envFrom:
            - secretRef:
                name: '{% assign bucket = Parameters.bucket | default: "" %}backup-{% if bucket contains ":" %}{{ bucket | split: ":" | first }}{% else %}s3{% endif %}'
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
              value: '{% unless Parameters.bucket contains ":" %}s3://{% endunless %}{{ Parameters.bucket | replace_first: ":", "://" }}/{{ Backup.Namespace }}/{{ Backup.Name }}'
            - { name: EXTENSION, value: pgdump }
            - name: ARTIFACTS
              value: '{{ Replacement.Artifacts | default: "" | replace: "$", "$$" }}'
            - name: KEY_SECRET
              value: '{{ Replacement.Parameters.encryptionSecret | default: "backup-encryption" }}'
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
    postgres-archive.sh: |
      NAME='(("[^"]*")+|[A-Za-z0-9_$]+)'
      options=(--no-subscriptions)

      list() { pg_restore -l "$1" | sed -E '/^;/d;s/^([0-9]+; 0 [0-9]+) TABLE DATA /\1 ROWS /'; }
      entries() { sed -nE "/^[0-9]+; [0-9]+ [0-9]+ ($1) /p"; }
      without() { sed -E "/^[0-9]+; [0-9]+ [0-9]+ ($1) /d"; }
      except() { awk 'FILENAME == ARGV[1] { seen[$0]; next } !($0 in seen)' "$1" -; }

      script() {
        pg_restore -f - "${options[@]}" -L "$2" "${@:3}" "$1" | {
          while IFS= read -r line; do
            case $line in
              'SET lock_timeout'*) ;;
              'SET transaction_timeout'*) echo "SELECT set_config(name, '0', false) FROM pg_settings WHERE name = 'transaction_timeout';" ;;
              *) printf '%s\n' "$line" ;;
            esac
            [[ $line != 'SET row_security'* ]] || break
          done
          cat
        }
      }

      definitions() {
        script "$1" <(without 'ROWS|BLOBS' <"$2") "${@:3}" | awk '
          function finish() { if (open) print ""; open = 0 }
          quote == "" && /^(--|\\|$)/ { if (/^--/) { finish(); print }; next }
          !open { whole = /^CREATE (OR REPLACE )?(FUNCTION|PROCEDURE|RULE) / }
          {
            if (open++) printf "\001n"
            rest = $0
            gsub("\001", "\001e", rest)
            while (rest != "") {
              if (quote != "") {
                n = index(rest, quote)
                text = n ? substr(rest, 1, n - 1 + length(quote)) : rest
                rest = substr(rest, length(text) + 1)
                gsub(" ", "\001s", text)
                if (n) quote = ""
              } else if (match(rest, "[\"\047]|[$][A-Za-z_]*[$]")) {
                quote = substr(rest, RSTART, RLENGTH)
                text = substr(rest, 1, RSTART + RLENGTH - 1)
                rest = substr(rest, RSTART + RLENGTH)
              } else { text = rest; rest = "" }
              printf "%s", text
            }
            if (quote == "" && !whole && /;$/) finish()
          }
          END { finish() }'
      }
      UNMASK='function unmask(s) { gsub("\001s", " ", s); gsub("\001n", "\n", s); gsub("\001e", "\001", s); return s }'
      unmask() { awk "$UNMASK"' { print unmask($0) }'; }

      DB=$'\001d'
      execute() {
        awk -v tag="\$q$RANDOM$RANDOM$RANDOM$RANDOM\$" "$UNMASK"'
          /^--/ { next }
          { s = $0; gsub("\001d", tag " || quote_ident(:\047db\047) || " tag, s); print (n++ ? "," : "SELECT"), tag unmask(s) tag }
          n == 100 { print "\\gexec"; n = 0 }
          END { if (n) print "\\gexec" }'
      }

      render() {
        local parts part
        parts=$(mktemp -d "$tmp/parts.XXXXXX")
        awk -v to="$parts/" '{ line[NR] = $0; type[NR] = $4 ~ /^(ROWS|BLOBS)$/ ? $4 : $4 == "ACL" || $4 $5 == "DEFAULTACL" ? "ACL" : "SQL" }
          $4 ~ /^(ROWS|BLOBS)$/ { last = NR }
          END { for (i = 1; i <= NR; i++) {
            if (i > last || type[i] == "ACL") { print line[i] >(to "last.SQL"); continue }
            if (type[i] != current) { close(file); current = type[i]; file = to (1000000 + i) "." current }
            print line[i] >file } }' "$2"
        touch "$parts/last.SQL"
        for part in "$parts"/*; do
          case $part:${3:-} in
            *.SQL:*) definitions "$1" "$part" | execute ;;
            *.BLOBS:in-transaction) script "$1" "$part" | sed -E '/^(BEGIN|COMMIT);$/d' ;;
            *) script "$1" "$part" ;;
          esac
        done
      }

      drops() {
        awk 'NR == FNR { if ($4 $5 == "INDEXATTACH") attached[$6, $(NF - 1)]; next }
          !($4 ~ /^(INDEX|CONSTRAINT)$/ && ($5, $(NF - 1)) in attached)' "$2" "$2" >"$tmp/drops"
        definitions "$1" "$tmp/drops" --clean --if-exists | sed -E '/^-- (Data for )?Name: /,$d' | execute
      }

      properties() {
        pg_restore -l --create "$1" | entries 'DATABASE|(ACL|COMMENT|SECURITY LABEL) - DATABASE' >"$tmp/list"
        definitions "$1" "$tmp/list" --create | sed -nE "/^(CREATE|ALTER|COMMENT|SECURITY|GRANT|REVOKE|(RE)?SET SESSION) /!d
          s/ DATABASE $NAME/ DATABASE $DB/;s/ LOCALE_PROVIDER = libc//;p"
      }

      unlogged() { # FILE with the oids of tables to skip
        list dump | cat "$1" - | awk 'NF == 1 { filled[$1] } $4 == "ROWS" { filled[$3] } $2 == 1259 && $4 == "TABLE" { table[NR] = $0; oid[NR] = $3 }
          END { for (i = 1; i <= NR; i++) if (i in table && !(oid[i] in filled)) print table[i] }' >"$tmp/list"
        definitions dump "$tmp/list" | sed -nE "/nPARTITION BY /d;s/^CREATE UNLOGGED TABLE ($NAME\.$NAME).*/\1/p" | unmask | enumerate
      }

      FOUNDATION='SCHEMA|ACL - SCHEMA|EXTENSION'
      foundation() {
        cat <<'SQL'
      SELECT 'CREATE SCHEMA public' WHERE to_regnamespace('public') IS NULL AND :'mode' = 'exact' \gexec
      SELECT count(*) > 0 AS reset FROM pg_namespace WHERE nspname = 'public' AND pg_has_role(nspowner, 'USAGE') AND :'mode' = 'exact' \gset
      \if :reset
        SELECT 'ALTER SCHEMA public OWNER TO pg_database_owner' WHERE :SERVER_VERSION_NUM >= 150000 \gexec
        COMMENT ON SCHEMA public IS 'standard public schema';
        SELECT DISTINCT format('REVOKE ALL ON SCHEMA public FROM %s CASCADE', coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC'))
          FROM pg_namespace, aclexplode(nspacl) WHERE nspname = 'public' \gexec
        SELECT format('GRANT ALL ON SCHEMA public TO %s', nspowner::regrole),
          format('GRANT %s ON SCHEMA public TO PUBLIC', CASE WHEN :client < 15 THEN 'ALL' ELSE 'USAGE' END)
          FROM pg_namespace WHERE nspname = 'public' \gexec
        SELECT 'DROP SCHEMA public' WHERE current_setting('minutehand.record')::jsonb->>'public' = 'false' \gexec
      \endif
      SQL
        grants_on_extension_schemas <"$1" >"$tmp/late-grants"
        render dump <(entries 'SCHEMA|ACL - SCHEMA' <"$1" | except "$tmp/late-grants")
        cat <<'SQL'
      DO $do$ DECLARE e jsonb; BEGIN
        FOR e IN SELECT jsonb_array_elements(current_setting('minutehand.record')::jsonb->'extensions') LOOP BEGIN
          EXECUTE format('SET ROLE %I; CREATE EXTENSION IF NOT EXISTS %I SCHEMA %I %s; RESET ROLE', e->>'owner', e->>'name', e->>'schema',
            (SELECT format('VERSION %L', version) FROM pg_available_extension_versions WHERE name = e->>'name' AND version = e->>'version'));
        EXCEPTION WHEN OTHERS THEN NULL; END; END LOOP;
      END $do$;
      SQL
        render dump <(entries EXTENSION <"$1")
        [ ! -s "$tmp/late-grants" ] || render dump "$tmp/late-grants"
      }
      grants_on_extension_schemas() {
        awk '$4 == "SCHEMA" { own[$6] } $4 $5 $6 == "ACL-SCHEMA" && $7 !~ /^(public$|")/ && !($7 in own)'
      }

      reset_default_privileges() {
        cat <<'SQL'
      SELECT coalesce(string_agg(CASE WHEN added THEN take ELSE give END, '' ORDER BY added DESC), '') AS undo,
        coalesce(string_agg(CASE WHEN added THEN give ELSE take END, '' ORDER BY added), '') AS redo
      FROM pg_default_acl, LATERAL (
        SELECT true AS added, * FROM unnest(defaclacl) i, aclexplode(ARRAY[i]) UNION ALL
        SELECT false, NULL, * FROM aclexplode(acldefault(translate(defaclobjtype::text, 'S', 's')::"char", defaclrole)) WHERE defaclnamespace = 0) a,
        concat('ALTER DEFAULT PRIVILEGES FOR ROLE ', defaclrole::regrole, ' IN SCHEMA ' || nullif(defaclnamespace, 0)::regnamespace) head,
        concat(privilege_type, ' ON ', ('{TABLES,SEQUENCES,FUNCTIONS,TYPES,SCHEMAS,LARGE OBJECTS}'::text[])[strpos('rSfTnL', defaclobjtype::text)]) what,
        coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC') who,
        format('%s GRANT %s TO %s%s;', head, what, who, CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END) give,
        format('%s REVOKE %s FROM %s;', head, what, who) take
      WHERE pg_has_role(defaclrole, 'USAGE') \gset
      SELECT :'undo' \gexec
      SQL
      }

      set_properties() {
        cat <<'SQL'
      COMMENT ON DATABASE :"db" IS NULL;
      ALTER DATABASE :"db" CONNECTION LIMIT -1 IS_TEMPLATE false;
      SELECT format('REVOKE ALL ON DATABASE %I FROM %s CASCADE', datname, coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC')),
        format('GRANT ALL ON DATABASE %1$I TO %2$s; GRANT CONNECT, TEMPORARY ON DATABASE %1$I TO PUBLIC', datname, datdba::regrole)
        FROM pg_database, aclexplode(datacl) WHERE datname = :'db' \gexec
      SQL
        {
          definitions dump /dev/null
          except "$tmp/properties" <"$1" | sed -nE "s/^(ALTER .* $DB) SET ($NAME) TO .*/\1 RESET \2;/p"
          sed 1d "$tmp/properties" | except <(sed -nE "/^ALTER .* $DB (SET|OWNER TO) /p" "$1")
        } | execute
      }
    postgres-common.sh: |
      set -euo pipefail
      shopt -s inherit_errexit
      export LC_ALL=C PGCONNECT_TIMEOUT=${PGCONNECT_TIMEOUT:-30} PGAPPNAME=minutehand
      log=${TERMINATION_LOG:-/dev/termination-log}
      mode=${REQUESTED_RESTORE_MODE:-${RESTORE_MODE:-${DEFAULT_RESTORE_MODE:-merge}}}
      lock_timeout=${LOCK_TIMEOUT_SECONDS:-60}
      tmp=$(mktemp -d "$PWD/tmp.XXXXXX")
      UNCHANGED='The database was not changed.'
      UNKNOWN='The database is either unchanged or completely restored: run the restore again.'
      UNCOMMITTED='The restore was not committed, but the server may be down.'
      outcome=''
      touch "$tmp/warnings"
      exec 3>&2 2>>"$tmp/errors"
      . "${0%/*}/postgres-session.sh"

      warn() { echo "warning: $*" >>"$tmp/warnings"; }
      note() { echo "note: $*" >>"$tmp/warnings"; }
      fail() {
        echo "$*" >"$tmp/failure"
        exit 1
      }
      forget_errors() {
        cat "$tmp/errors" >&3
        : >"$tmp/errors"
      }

      enumerate() {
        awk '!more && (NR == 1 || length(text $0) < 150) { text = text (NR > 1 ? ", " : "") $0; next } { more++ }
          END { if (NR) print text (more ? " and " more " more" : "") }'
      }
      use_image() { echo "Set the BackupClass parameter image to postgres:$1, and pass --parameter image=postgres:$1"; }

      cause() {
        local error fix='See the log of the pod'
        error=$(grep -aEm1 '(ERROR|FATAL|PANIC|error):' "$tmp/errors" || tail -n1 "$tmp/errors")
        error=$(sed -E 's/^.*(ERROR|FATAL|PANIC|error): +//' <<<"$error")
        if grep -aq 'failed: SSL error' "$tmp/errors"; then error="The TLS handshake failed: $error"; fi
        case $error in
          *'No space left'*)
            fix="A disk is full${needs:+, and the restore needs ${needs%% (*} on the server}. Free some space or enlarge the volume" ;;
          *'connection to server was lost'* | *'closed the connection unexpectedly'* | *'EOF detected'* | *'no connection to the server'*)
            error='The connection to the server was lost'
            fix="Check the server's log"
            [ -z "${needs:-}" ] || fix="A full disk is a likely cause: the restore needs ${needs%% (*}. $fix and volume" ;;
          *'depend on it'*)
            error+=$(sed -n '/^DETAIL: .* depends on /{s/^DETAIL: */: /p;q}' "$tmp/errors")
            fix='Drop that object, or restore as a superuser with --parameter restoreMode=exact' ;;
          *'lock timeout'* | *'statement timeout'* | *deadlock*) fix='End the transaction that holds the lock, or raise LOCK_TIMEOUT_SECONDS' ;;
          *'read-only transaction'*) fix='Use a Service that selects only the primary' ;;
          *'being accessed'*) fix='End its sessions and prepared transactions' ;;
          'permission denied to create extension '*)
            fix="Run CREATE EXTENSION ${error##* } CASCADE in this database as a superuser, and restore again" ;;
          *'permission denied'* | *'must be '* | *'must have '*) fix='Grant that privilege, or use another PGUSER' ;;
          *'version mismatch'*)
            error+=$(sed -n 's/.*server version: /: the server is /p' "$tmp/errors")
            fix=$(use_image "$(sed -nE 's/.*server version: ([0-9]+).*/\1/p' "$tmp/errors")") ;;
          *'unsupported version'*) fix=$(use_image "$(head -c 400 dump | tr -c ' -~' '\n' | sed -nE 's/^([0-9]{2})(\.[0-9]|beta|rc).*/\1/p' | tail -n1)") ;;
          *'out of shared memory'*) fix='Raise max_locks_per_transaction' ;;
          *'is not available'* | *locale* | *collation*) fix='Use a server and an image that have it' ;;
          *'input file'* | *uncompress*) fix='The dump is damaged: use another Backup' ;;
          'The TLS handshake'* | *'does not support SSL'*)
            fix='With ca.crt in the Secret, the server needs TLS with a certificate from that CA. Correct one of them' ;;
          *authentication* | *'no password'* | *'not permitted to log in'*) fix=${LOGIN_ADVICE:-Check the Secret} ;;
          'database '*' does not exist' | *'connection to server'*) fix='Check the server and the Secret' ;;
        esac
        echo "${error:0:330}. ${fix%.}."
      }

      leftovers() { :; }
      report() {
        local rest
        rest=${outcome:+ $outcome}
        [[ $outcome != "$UNCHANGED" || ! -e $tmp/lost ]] || rest=" $UNCOMMITTED"
        rest+=$(leftovers)
        echo "$(head -c $((${#rest} > 390 ? 200 : 590 - ${#rest})) "$tmp/failure")$rest" >"$log"
      }

      on_exit() {
        local status=$?
        set +e
        if [ "$status" != 0 ]; then
          if [ -s "$tmp/stopped" ] && { [ -n "${scratch:-}" ] || grep -aq 'administrator command' "$tmp/errors"; }; then
            cp "$tmp/stopped" "$tmp/failure"
          elif grep -aqE 'PANIC|connection to (the )?server was lost|closed the connection unexpectedly' "$tmp/errors"; then
            touch "$tmp/lost"
          fi
          [ -s "$tmp/failure" ] || cause >"$tmp/failure"
          [[ $outcome != "$UNCHANGED" || ! -e $tmp/committing ]] || outcome=$UNKNOWN
          report
        fi
        forget_errors
        "$@" 2>&3
        if [ "$status" != 0 ]; then report && cat "$log" >&3; fi
        rm -rf "$tmp"
      }
      succeed() { cut -c-500 "$tmp/warnings" | awk '(size += length($0) + 1) <= 4096' | tee "$log"; }

      dumped() { pg_restore -l "${2:-dump}" | sed -nE "s/^; +Dumped $1 .* version: ([0-9]+).*/\1/p"; }
    postgres-databases.sh: |
      #!/usr/bin/env bash
      . "${0%/*}/postgres-common.sh"
      . "${0%/*}/connection.sh"
      . "${0%/*}/contents.sh"
      . "${0%/*}/postgres-tls.sh"
      trap on_exit EXIT
      script=$1 step=${1##*-}
      step=${step%.sh}

      [ "${PGUSER:-}:${PGPASSWORD:-}" = "${OWN_PGUSER:-}:${OWN_PGPASSWORD:-}" ] || advice='Check the Secret <application>-restore.'
      if ! has_own_secret; then
        find_login
        export PGHOST=${PGHOST:-$DB_HOST} PGPORT=${PGPORT:-$DB_PORT} PGUSER=${PGUSER:-$DB_USER} PGPASSWORD=${PGPASSWORD:-$DB_PASSWORD}
        [ "$DB_NAME" = '*' ] || export PGDATABASE=${PGDATABASE:-$DB_NAME}
      fi
      use_ca
      if [ "${PGHOST:-}" = "${DB_HOST:-?}" ] && find_primary_pod is_primary_at; then
        export PGHOST=$DB_HOST PGPORT=$DB_PORT
      fi
      export LOGIN_ADVICE=${advice:-$(login_advice)}

      is_plain() { [[ -n $1 && $1 != *=* && $1 != *://* && $1 != *$'\n'* ]]; }
      require_plain() { is_plain "$1" || fail "The database \"$1\" cannot be selected by name. Rename it, or give it its own Plan and Secret."; }

      run_in() { # DIRECTORY NAME [VARIABLE=VALUE...]
        local status=0 line
        : >"$tmp/message"
        echo "Starting the $step step of the database $2."
        (cd "$1" && env TERMINATION_LOG="$tmp/message" "${@:3}" bash "$script" 2>&3) || status=1
        while IFS= read -r line; do
          if [[ $line =~ ^(warning|note):\ (.*) ]]; then echo "${BASH_REMATCH[1]}: $2: ${BASH_REMATCH[2]}" >>"$tmp/${BASH_REMATCH[1]}"; fi
        done <"$tmp/message"
        return $status
      }
      pass_on() {
        trap - EXIT
        echo "$*" | tee "$log" >&3
        exit 1
      }
      finish() {
        touch "$tmp/warning" "$tmp/note"
        cat "$tmp/warning" "$tmp/note" >>"$tmp/warnings"
        succeed
      }

      find_databases() { # DATABASE
        sql "$1" -0 -v wanted="${DATABASES:-*}" -v unwanted="${EXCLUDE_DATABASES:-}" -v tmp="$tmp" >"$tmp/found" <<'SQL'
      SELECT regexp_split_to_array(btrim(:'wanted'), '\s*,\s*') AS wanted, regexp_split_to_array(btrim(:'unwanted'), '\s*,\s*') AS unwanted \gset
      SELECT string_agg(name, ', ') FROM unnest(:'wanted'::text[]) name WHERE name NOT IN ('*', '') AND name NOT IN (SELECT datname FROM pg_database) \g :tmp/missing
      SELECT CASE WHEN datname = ANY(:'unwanted'::text[]) THEN 'X' WHEN datname = ANY(:'wanted'::text[]) THEN 'N' WHEN '*' <> ALL(:'wanted'::text[]) THEN 'X'
        WHEN datname = current_database() THEN 'C' WHEN has_database_privilege(oid, 'CONNECT') THEN 'F' ELSE 'D' END || datname
      FROM pg_database WHERE datname = ANY(:'wanted'::text[]) OR (datallowconn AND NOT datistemplate AND datconnlimit <> -2
        -- The copies that a restore makes, and the databases of hosted services.
        AND datname !~ '^(undo_.*_[0-9_]{19}[0-9a-f]{8}|minutehand_new_\w+|rdsadmin|cloudsqladmin|azure_maintenance|azure_sys)$')
      ORDER BY datname;
      SQL
      }

      counts() { # NAME
        local tables
        [ "$1" = postgres ] || return 0
        tables=$(sql postgres <<<'SELECT count(*) FROM pg_stat_user_tables' 2>&3) ||
          record uncertain "The database postgres may have tables, but PGUSER may not connect. Grant that, or list it in $ANNOTATION.excludeDatabases."
        [ "${tables:-0}" != 0 ]
      }
      exclude() { [ "$1" = postgres ] || record excluded "database $1"; }

      expect_tables() { # DUMP...
        local file
        [[ ${DATABASES:-*} = *'*'* ]] || return 0
        for file; do
          [ "$(pg_restore -l "$file" | grep -acE '^[0-9]+; 1259 [0-9]+ TABLE ')" = 0 ] || return 0
        done
        record uncertain "The Backup has no table. Check the server and the Secret. If that is intended, name the databases in $ANNOTATION.databases."
      }

      dump_one() {
        local name others=()
        find_databases "$PGDATABASE"
        while IFS= read -rd '' -u4 name; do
          [[ $name != C* ]] || continue
          if has_own_secret || [[ $SECRET = *-backup ]]; then exclude "${name:1}"; elif counts "${name:1}"; then others+=("${name:1}"); fi
        done 4<"$tmp/found"
        [ ${#others[@]} = 0 ] ||
          record missing "Secret $SECRET names only $PGDATABASE, so these databases were left out: $(printf '%s\n' "${others[@]}" | enumerate). Set $ANNOTATION.databases to \"*\", with a Secret whose role can read them, or to \"$PGDATABASE\" if this Plan is only for that."
        bash "$script" 2>&3 || { trap - EXIT && exit 1; }
        expect_tables dump
      }

      select_databases() {
        local home name
        for home in ${PGDATABASE:+"$PGDATABASE"} postgres template1 ''; do
          [ -n "$home" ] || exit 1
          ! find_databases "$home" || break
        done
        forget_errors
        name=$(tr -d '\0' <"$tmp/missing")
        [ -z "$name" ] || fail "The server has no database $name. Correct $ANNOTATION.databases."
        while IFS= read -rd '' -u4 name; do
          [[ $name = [NX]* ]] || counts "${name:1}" || continue
          case $name in
            X*) exclude "${name:1}" ;;
            D*) record missing "The database ${name:1} was left out, because PGUSER may not connect. Grant that, or list it in $ANNOTATION.excludeDatabases." ;;
            *) printf '%s\0' "${name:1}" ;;
          esac
        done 4<"$tmp/found"
      }

      dump_all() {
        local names name directory directories=()
        is_plain "${PGDATABASE:-unset}" || fail "PGDATABASE is a connection string. To select databases, use PGHOST and PGUSER instead."
        select_databases >"$tmp/names"
        mapfile -d '' names <"$tmp/names"
        [ ${#names[@]} != 0 ] || fail "The server has no database to back up. Check the Secret and $ANNOTATION.databases."
        for name in "${names[@]}"; do
          require_plain "$name"
          directory=$((${#directories[@]} + 1))-${name//[^A-Za-z0-9_-]/_}
          directories+=("$directory")
          mkdir "$directory"
          printf %s "$name" >"$directory/name"
          run_in "$directory" "$name" PGDATABASE="$name" || pass_on "Database $name: $(<"$tmp/message")"
          if [ -f "$directory/data-bytes" ]; then cat "$directory/data-bytes" >>"$tmp/sizes" && rm "$directory/data-bytes"; fi
        done
        expect_tables "${directories[@]/%//dump}"
        tar -cf dump "${directories[@]}"
        rm -r "${directories[@]}"
        [ ! -f "$tmp/sizes" ] || sort -n "$tmp/sizes" | tail -n1 >data-bytes
        note "The Backup has the databases $(printf '%s\n' "${names[@]}" | enumerate). To restore one alone, pass --parameter database=NAME."
        finish
      }

      read_index() {
        local directory name
        directories=() names=()
        tar -tf dump | sed -nE 's|^([0-9]+-[A-Za-z0-9_-]*)/name$|\1|p' >"$tmp/index" || fail 'The dump is damaged. Use another Backup.'
        while read -r directory; do
          name=$(tar -xOf dump "$directory/name")
          require_plain "$name"
          echo "$name" >>"$tmp/stored"
          [[ -n ${DATABASE:-} && $name != "$DATABASE" ]] || directories+=("$directory") names+=("$name")
        done <"$tmp/index"
        [ -s "$tmp/stored" ] || fail 'The dump is damaged. Use another Backup.'
        [ ${#names[@]} != 0 ] || fail "The Backup has no database $DATABASE. It has $(enumerate <"$tmp/stored")."
      }

      restore_all() {
        local index name restored=() failed=() first
        is_plain "${PGDATABASE:-unset}" || fail 'PGDATABASE is a connection string. For a Backup of several databases, use PGHOST and PGUSER instead.'
        [[ -z ${INTO:-} || ${#names[@]} = 1 ]] || fail 'The parameter into needs one database. Pass --parameter database=NAME too.'
        for index in "${!names[@]}"; do
          name=${names[index]}
          echo "The restore was interrupted at the database $name, which is either unchanged or completely restored. Run it again." >"$log"
          tar -xf dump "${directories[index]}"
          outcome=''
          if run_in "${directories[index]}" "$name" PGDATABASE="${INTO:-$name}"; then
            restored+=("$name")
          else
            failed+=("$name") first=${first:-"Database $name: $(<"$tmp/message")"}
          fi
          rm -r "${directories[index]}"
        done
        [ ${#failed[@]} != 0 ] || { finish && return; }
        [ ${#names[@]} != 1 ] || pass_on "$first"
        pass_on "$first Failed: $(printf '%s\n' "${failed[@]}" | enumerate). Restored: $(printf '%s\n' "${restored[@]:-none}" | enumerate)."
      }

      verify_all() {
        local index name line seconds=0 common=${CHECK:-}
        local -A checks=()
        while IFS= read -r line; do
          if [[ $line =~ ^([^\ :]+):\ (.+) ]]; then
            name=${BASH_REMATCH[1]} common=''
            checks[$name]=${BASH_REMATCH[2]}
            grep -qxF -- "$name" "$tmp/stored" || fail "The check names the database $name, but the Backup has $(enumerate <"$tmp/stored")."
          elif [ ${#checks[@]} = 0 ]; then
            break
          else
            checks[$name]+=$'\n'$line
          fi
        done <<<"${CHECK:-}"
        for index in "${!names[@]}"; do
          name=${names[index]}
          tar -xf dump "${directories[index]}"
          run_in "${directories[index]}" "$name" CHECK="${checks[$name]:-$common}" || pass_on "Database $name: $(<"$tmp/message")"
          seconds=$((seconds + $(head -n1 "$tmp/message" | tr -dc 0-9)))
          rm -r "${directories[index]}"
        done
        echo 'The restore test has passed.'
        echo "{\"restoreSeconds\":$seconds}" >"$log"
        [ ! -f "$tmp/warning" ] || head -n 7 "$tmp/warning" | cut -c-500 >>"$log"
      }

      if [ "$step" = dump ]; then
        if [[ -z ${DATABASES:-}${EXCLUDE_DATABASES:-} && -n ${PGDATABASE:-} ]]; then dump_one; else dump_all; fi
        exit
      fi
      [ "$step" != restore ] || outcome=$UNCHANGED
      [ -z "${INTO:-}" ] || require_plain "$INTO"
      if [ "$(head -c 262 dump | tail -c 5 | tr -d '\0')" = ustar ] && [ "$(head -c 5 dump | tr -d '\0')" != PGDMP ]; then
        read_index
        "${step}_all"
        exit
      fi
      if [[ -n ${DATABASE:-} || ( $step = restore && -z ${INTO:-}${PGDATABASE:-} ) ]]; then
        name=$(pg_restore -l dump | sed -n 's/^; *dbname: //p')
        [ "${DATABASE:-$name}" = "$name" ] || fail "The Backup has no database $DATABASE. It has only $name."
        [ -n "${PGDATABASE:-}" ] || { require_plain "$name" && export PGDATABASE=$name; }
      fi
      if [ -n "${INTO:-}" ]; then
        is_plain "${PGDATABASE:-unset}" || fail 'PGDATABASE is a connection string, so the parameter into cannot replace it.'
        export PGDATABASE=$INTO
      fi
      rm -rf "$tmp"
      unset SERVER_FILE
      exec bash "$script" 2>&3
    postgres-dump.sh: |
      #!/usr/bin/env bash
      . "${0%/*}/postgres-common.sh"
      . "${0%/*}/postgres-archive.sh"
      . "${0%/*}/postgres-space.sh"
      . "${0%/*}/postgres-exclusions.sh"
      . "${0%/*}/contents.sh"
      trap on_exit EXIT
      use_image() { echo "Set the BackupClass parameter image to postgres:$1, or use the chart's class postgres-$1"; }

      inspect_standby() {
        local target='' patience problem last age checked lag wait=${STANDBY_WAIT_SECONDS:-60}
        [[ $wait =~ ^[0-9]+$ ]] || fail "STANDBY_WAIT_SECONDS is \"$wait\". Set it to a number of seconds."
        SECONDS=0
        while true; do
          sql "$PGDATABASE" -v target="$target" -v wait="$wait" >"$tmp/standby" <<'SQL'
      SET TimeZone = 'UTC';
      SET IntervalStyle = postgres;
      SELECT coalesce(min(pid), 0) AS pid, coalesce(pg_last_xact_replay_timestamp(), '-infinity')::text AS before,
        coalesce(nullif(:'target', '')::pg_lsn, greatest(pg_last_wal_receive_lsn(), min(latest_end_lsn)), '0/0') AS target FROM pg_stat_wal_receiver \gset
      SELECT pg_sleep(1) \g /dev/null
      SELECT CASE WHEN receiving THEN :'target' END, patience, problem, to_char(last, 'YYYY-MM-DD"T"HH24:MI:SS"Z"'),
        date_trunc('second', greatest(now() - last, '0')), to_char(now(), 'YYYY-MM-DD"T"HH24:MI:SS"Z"'),
        CASE WHEN problem IS NULL THEN 0 ELSE greatest(0, extract(epoch FROM now() - last))::bigint END
      FROM (SELECT EXISTS (SELECT FROM pg_stat_wal_receiver WHERE pid = :pid AND coalesce(status, 'streaming') = 'streaming'),
          coalesce(pg_last_xact_replay_timestamp(), checkpoint_time), :'target'::pg_lsn - pg_last_wal_replay_lsn(),
          (SELECT setting::int / 1000 FROM pg_settings WHERE name = 'recovery_min_apply_delay') FROM pg_control_checkpoint()) s(receiving, last, behind, delay)
      LEFT JOIN LATERAL (SELECT patience, problem FROM (VALUES
        (1, pg_is_wal_replay_paused(), 0, 'has paused its replay'),
        (2, NOT receiving, least(:wait, 10), 'is not receiving from its primary'),
        (3, behind > 0 AND delay > :wait, 0, 'delays its replay by recovery_min_apply_delay'),
        (4, behind > 0, :wait, format('has %s of log left to replay', pg_size_pretty(behind))),
        (5, pg_last_xact_replay_timestamp() > :'before' AND last < now() - make_interval(secs => greatest(:wait, 5)), :wait, 'receives its log late')
      ) p(rank, applies, patience, problem) WHERE applies ORDER BY rank LIMIT 1) p ON true;
      SQL
          IFS='|' read -r target patience problem last age checked lag <"$tmp/standby"
          ((SECONDS < ${patience:-0})) || break
        done
        record lagSeconds "$lag"
        if [ -n "$problem" ]; then
          record stale "The standby $problem, so the backup may lack everything after $last ($age ago). Repair it, or back up from the primary."
          note "The backup is from a standby that was behind. Its data is from $last, $age before the backup."
          standby="{\"dataTime\": \"$last\", \"lastTransaction\": \"$last\", \"current\": false}"
        else
          note "The backup is from a standby that was up to date at $checked. It had last replayed a change from $last."
          standby="{\"dataTime\": \"$checked\", \"lastTransaction\": \"$last\", \"current\": true}"
        fi
      }

      measure() {
        sql "$PGDATABASE" <<'SQL'
      DO $do$ DECLARE t record; share float8; live float8; widths float8[]; raw float8; bytes float8; part record; sort float8 = 0; sizes jsonb = '{}'; BEGIN
        FOR t IN SELECT oid, reltablespace, pg_table_size(oid) AS stored, pg_relation_size(oid) AS heap,
            relispopulated AND has_table_privilege(oid, 'SELECT') AND has_schema_privilege(relnamespace, 'USAGE') AND pg_total_relation_size(oid) > 1e6 AS sampled,
            coalesce(substring(reloptions::text, 'fillfactor=([0-9]+)')::int, 100) / 100.0 AS fill
          FROM pg_class WHERE relkind IN ('r', 'm') AND relpersistence <> 't' AND NOT relisshared AND (relpersistence = 'p' OR NOT pg_is_in_recovery())
        LOOP
          live = NULL; bytes = t.stored;
          IF t.sampled THEN
            share = least(1, 16e6 / (t.heap + 1));
            EXECUTE format('SELECT count(*) / $1, ARRAY[%s]::float8[] FROM ONLY %s TABLESAMPLE SYSTEM ($1 * 100)', (
              SELECT string_agg(CASE WHEN attisdropped THEN '0' ELSE format('avg(coalesce(pg_column_size(%I), 0))', attname) END, ', ' ORDER BY attnum)
              FROM pg_attribute WHERE attrelid = t.oid AND attnum > 0), t.oid::regclass) INTO live, widths USING share;
            raw = live * (28 + (SELECT coalesce(sum(w), 0) FROM unnest(widths) w)) / t.fill;
            bytes = greatest(raw, least(t.stored, raw * 1.2));
          END IF;
          FOR part IN SELECT t.reltablespace AS place, bytes AS size, 0 AS sorted UNION ALL
            SELECT reltablespace, size, CASE WHEN indpred IS NULL THEN entries ELSE least(entries, size) END
            FROM pg_index JOIN pg_class c ON c.oid = indexrelid JOIN pg_am a ON a.oid = relam, pg_relation_size(indexrelid) stored,
              LATERAL (SELECT live * (12 + 8 * ceil(sum(coalesce(widths[k], 32)) / 8)) FROM unnest(indkey::int2[]) k HAVING amname = 'btree'
                UNION ALL SELECT NULL WHERE amname <> 'btree') e(entries),
              LATERAL (SELECT least(stored, coalesce(entries * 1.15, stored * 2 * bytes / (t.stored + 1)))) s(size)
            WHERE indrelid = t.oid
          LOOP
            SELECT jsonb_set(sizes, ARRAY[spcname::text], to_jsonb(coalesce((sizes->>spcname)::bigint, 0) + coalesce(part.size, 0)::bigint)) INTO sizes
            FROM pg_tablespace s, pg_database WHERE datname = current_database() AND s.oid = coalesce(nullif(part.place, 0), dattablespace);
            IF part.sorted > 1e6 THEN sort = greatest(sort, part.sorted); END IF;
          END LOOP;
        END LOOP;
        PERFORM set_config('minutehand.size', jsonb_build_object('tablespaces', sizes, 'sort', sort::bigint)::text, false);
      END $do$;
      SHOW minutehand.size;
      SQL
      }

      database=$(sql "$PGDATABASE" <<<'SELECT current_database()')
      record databases "$database"
      standby=null
      if is_standby; then inspect_standby; fi

      prepare_exclusions
      run_pg_dump "$PGDATABASE" --format=custom --file=dump --lock-wait-timeout="${LOCK_TIMEOUT_SECONDS:-600}s" \
        "${exclusions[@]}"
      $is_confirmed || record unchecked "A proxy or a connection limit hid which server the dump of $database is from."
      report_exclusions

      server=$(dumped from) client=$(dumped by)
      [ "$server" = "$client" ] ||
        warn "The server is PostgreSQL $server and pg_dump is $client, so a restore may fail. $(use_image "$server")."
      [[ $mode =~ ^(exact|merge)$ ]] || warn "A restore will reject the mode \"$mode\". Use exact or merge."

      if [ "$standby" != null ]; then
        tables=$(unlogged "$tmp/chosen")
        [ -z "$tables" ] ||
          record missing "A standby has no rows of unlogged tables, so a restore of $database empties: $tables. Back up from the primary, make them logged, or list them in minutehand.dev/parameter.excludeRows."
      fi

      size=$(measure) || size=null
      if [ "$size" != null ]; then
        grep -oE ': [0-9]+' <<<"$size" | awk '{ sum += $2 } END { printf "%.0f\n", sum }' >data-bytes
        { needs && echo "SELECT 'note: A restore needs ' || :'needs' || ' on the server.'"; } |
          sql "$PGDATABASE" -v size="$size" -v logged=true -v reuse=false >>"$tmp/warnings" || true
      fi
      forget_errors

      sql "$PGDATABASE" -v size="$size" -v taken="$standby" -v excluded="$excluded" -v mode="$mode" -v user="${RESTORE_USER:-}" >>"$tmp/warnings" <<'SQL' ||
      SELECT oid AS db, :'user' = '' AND pg_is_in_recovery() AS standby, coalesce(nullif(:'user', ''), session_user) AS "user",
        current_setting('max_locks_per_transaction')::int * current_setting('max_connections')::int AS locks
      FROM pg_database WHERE datname = current_database() \gset

      -- The roles that the database refers to, their members, and the groups of both.
      WITH RECURSIVE users(id) AS (
        SELECT oid FROM pg_roles WHERE rolname !~ '^pg_' AND (oid = 10 OR rolname IN (:'user', session_user)
          OR oid IN (SELECT setrole FROM pg_db_role_setting WHERE setdatabase = :db)
          OR oid IN (SELECT refobjid FROM pg_shdepend WHERE dbid = :db OR (classid = 'pg_database'::regclass AND objid = :db)))
        UNION SELECT member FROM pg_auth_members JOIN users ON roleid = id
      ), needed(id) AS (TABLE users UNION SELECT roleid FROM pg_auth_members JOIN needed ON member = id)
      SELECT jsonb_build_object('formatVersion', 1, 'mode', :'mode', 'user', :'user', 'locks', :locks,
        'size', :'size'::jsonb, 'standby', :'taken'::jsonb, 'excluded', :'excluded'::jsonb,
        -- A role that cannot read the setting still sees the settings that the libraries have added.
        'preload', coalesce((SELECT setting FROM pg_settings WHERE name = 'shared_preload_libraries'),
          (SELECT string_agg(extname, ',') FROM pg_extension WHERE EXISTS (
            SELECT FROM pg_settings, split_part(name, '.', 1) prefix WHERE context IN ('postmaster', 'sighup') AND extname IN (prefix, 'pg_' || prefix)))),
        'public', to_regnamespace('public') IS NOT NULL,
        'extensions', array(SELECT jsonb_build_object('name', extname, 'version', extversion, 'owner', pg_get_userbyid(extowner), 'schema', nspname)
          FROM pg_extension e JOIN pg_namespace n ON n.oid = extnamespace ORDER BY e.oid),
        'roles', array(SELECT jsonb_build_object('name', rolname, 'superuser', rolsuper, 'inherit', rolinherit,
            'createrole', rolcreaterole, 'createdb', rolcreatedb, 'login', rolcanlogin, 'replication', rolreplication,
            'bypassrls', rolbypassrls, 'limit', rolconnlimit, 'until', rolvaliduntil,
            -- Custom settings, which have a dot in their name, can hold secrets.
            'settings', array(SELECT s FROM unnest(rolconfig) s WHERE s ~ '^\w+='))
          FROM pg_roles JOIN needed ON oid = id WHERE rolname !~ '^pg_'),
        'members', array(SELECT jsonb_build_object('role', pg_get_userbyid(roleid), 'member', pg_get_userbyid(member),
            'admin', bool_or(admin_option), 'inherit', bool_or((to_jsonb(m)->>'inherit_option')::bool),
            'set', bool_or((to_jsonb(m)->>'set_option')::bool))
          FROM pg_auth_members m JOIN needed ON member = id GROUP BY roleid, member)) \g roles

      WITH me AS (SELECT * FROM pg_roles WHERE rolname = :'user'),
      objects(name, owner, schema) AS (
        SELECT pg_describe_object(class, id, 0), owner, schema FROM (
          SELECT tableoid, oid, relowner, relnamespace FROM pg_class WHERE relkind IN ('r', 'p', 'v', 'm', 'S', 'f') AND relpersistence <> 't'
          UNION ALL SELECT tableoid, oid, proowner, pronamespace FROM pg_proc
          UNION ALL SELECT tableoid, oid, pubowner, NULL FROM pg_publication
          UNION ALL SELECT tableoid, oid, evtowner, NULL FROM pg_event_trigger
          UNION ALL SELECT 'pg_largeobject'::regclass, oid, lomowner, NULL FROM pg_largeobject_metadata
        ) o(class, id, owner, schema)
        WHERE id >= 16384 AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = class AND objid = id AND objsubid = 0 AND deptype IN ('e', 'i'))
      )
      SELECT format('warning: Role %I cannot restore %s. Put a role that can into the restore Secret.', :'user', name) FROM (
        SELECT 'anything, because it does not exist' WHERE NOT EXISTS (TABLE me)
        UNION ALL SELECT format('%s with its owner %s', name, owner::regrole) FROM me, objects
          WHERE NOT rolsuper AND NOT (pg_has_role(oid, owner, 'USAGE') AND has_schema_privilege(owner, schema, 'CREATE'))
        UNION ALL SELECT format('schema %I without CREATE on the database', nspname) FROM me, pg_namespace
          WHERE nspowner = me.oid AND nspname !~ '^(public$|pg_)' AND NOT has_database_privilege(me.oid, :db, 'CREATE')
        LIMIT 1) p(name)
      UNION ALL SELECT format('note: A restore as role %I is in place, without a copy for undo. Take a backup first.', :'user')
        FROM me WHERE NOT rolsuper AND NOT rolcreatedb
      UNION ALL SELECT 'warning: The server is a standby. Put the primary''s PGHOST and a PGUSER into the restore Secret.' WHERE :'standby'
      UNION ALL SELECT 'warning: A restore in one transaction may run out of locks. Raise max_locks_per_transaction.'
        FROM me WHERE NOT (rolsuper AND :'mode' = 'exact')
          AND (SELECT count(*) * 3 FROM pg_class WHERE oid >= 16384) + (SELECT count(*) FROM pg_largeobject_metadata) > :locks
      UNION ALL SELECT format('warning: Replication slot %I must be dropped before a restore into this database.', slot_name)
        FROM pg_replication_slots WHERE datoid = :db AND :'mode' = 'exact'
      UNION ALL SELECT format('warning: Subscription %I must be dropped before a restore, and is not restored.', subname)
        FROM pg_subscription WHERE subdbid = :db
      UNION ALL SELECT format('warning: Extension %s needs its own restore procedure, which this strategy does not run.', extname)
        FROM pg_extension WHERE extname IN ('timescaledb', 'citus');
      SQL
        warn "Roles and privileges could not be checked: $(cause)"
      [[ -s roles || $excluded = null ]] || exit 1
      [ -s roles ] || rm -f roles
      succeed
    postgres-exclusions.sh: |
      
      prepare_exclusions() {
        local pattern suffix=''
        exclusions=() rowless=()
        [[ $(pg_dump --help) != *-and-children* ]] || suffix=-and-children
        while read -r pattern; do
          [ -z "$pattern" ] || exclusions+=("--exclude-table$suffix=$pattern")
        done < <(tr , '\n' <<<"${EXCLUDE_TABLES:-}")
        while read -r pattern; do
          [ -z "$pattern" ] || exclusions+=("--exclude-table-data$suffix=$pattern") rowless+=("--table$suffix=$pattern")
        done < <(tr , '\n' <<<"${EXCLUDE_ROWS:-}")
        [ ${#exclusions[@]} = 0 ] || sql "$PGDATABASE" >"$tmp/tables" <<'SQL'
      SELECT oid FROM pg_class c WHERE oid >= 16384 AND relkind IN ('r', 'p') AND relpersistence <> 't'
        AND NOT EXISTS (SELECT FROM pg_depend WHERE (classid, objid, deptype) = (c.tableoid, c.oid, 'e'))
      SQL
      }

      report_exclusions() {
        local item
        excluded=null
        if [[ $standby != null && ${#rowless[@]} != 0 ]] && run_pg_dump "$PGDATABASE" -Fc -s -f "$tmp/rowless" "${rowless[@]}"; then
          list "$tmp/rowless" | awk '$4 == "TABLE" { print $3 }'
        fi >"$tmp/chosen"
        forget_errors
        [ ${#exclusions[@]} != 0 ] || return 0
        list dump >"$tmp/entries"
        awk '$2 == 1259 { print $3 }' "$tmp/entries" >"$tmp/defined"
        awk '$4 == "ROWS" { print $3 }' "$tmp/entries" >"$tmp/filled"
        sql "$PGDATABASE" -v tmp="$tmp" >>"$tmp/warnings" <<'SQL'
      \set tables `paste -sd, :'tmp'/tables`
      \set defined `paste -sd, :'tmp'/defined`
      \set chosen `paste -sd, :'tmp'/chosen`
      \set filled `paste -sd, :'tmp'/filled`
      SELECT coalesce(array_agg(oid::regclass ORDER BY oid::regclass::text) FILTER (WHERE NOT defined), '{}') AS gone,
        coalesce(array_agg(oid::regclass ORDER BY oid::regclass::text) FILTER (WHERE defined AND relkind = 'r' AND oid <> ALL(string_to_array(:'filled', ',')::oid[])), '{}') AS emptied
      FROM pg_class, LATERAL (SELECT oid = ANY(string_to_array(:'defined', ',')::oid[])) d(defined) WHERE oid = ANY(string_to_array(:'tables', ',')::oid[]) \gset
      SELECT jsonb_build_object('tables', :'gone'::text[], 'rows', :'emptied'::text[]) \g :tmp/excluded
      SELECT 'table ' || unnest(:'gone'::text[]) UNION ALL SELECT 'rows of ' || oid::regclass FROM pg_class WHERE oid = ANY(:'emptied'::regclass[])
        AND (relpersistence = 'p' OR NOT pg_is_in_recovery() OR oid = ANY(string_to_array(:'chosen', ',')::oid[])) \g :tmp/items
      SELECT format('warning: A restore will fail, because %s needs %s, which is left out. Leave out both or neither.', dependent, needed) FROM (
        SELECT conrelid::regclass, confrelid::regclass FROM pg_constraint WHERE contype = 'f' AND conrelid <> ALL(:'gone'::regclass[])
          AND (confrelid = ANY(:'gone'::regclass[]) OR (confrelid = ANY(:'emptied'::regclass[]) AND conrelid = ANY(string_to_array(:'filled', ',')::oid[])))
        UNION ALL SELECT ev_class, refobjid FROM pg_rewrite r JOIN pg_depend ON (classid, objid) = (r.tableoid, r.oid)
          WHERE refobjid = ANY(:'gone'::regclass[]) AND ev_class = ANY(string_to_array(:'defined', ',')::oid[])
        LIMIT 1) d(dependent, needed)
      UNION ALL SELECT 'note: The Backup leaves out ' || concat_ws(' and ',
        'the tables ' || nullif(array_to_string(:'gone'::text[], ', '), ''), 'the rows of ' || nullif(array_to_string(:'emptied'::text[], ', '), '')) || '.'
        WHERE :'gone' <> '{}' OR :'emptied' <> '{}';
      SQL
        excluded=$(<"$tmp/excluded")
        while IFS= read -r item; do record excluded "$item in $database"; done <"$tmp/items"
      }
    postgres-extensions.sh: |
      
      dependents() { # FILE
        pg_restore -lv dump | awk '
          FILENAME == ARGV[1] { absent[$0]; next }
          /^[0-9]+; / { id = $1 + 0; entry[id] = $0; if ($4 == "EXTENSION" && $6 in absent) needs[id] }
          /^;\tdepends on:/ { parents[id] = $0; sub(/^[^:]*:/, "", parents[id]) }
          END {
            do {
              grew = 0
              for (id in parents) {
                if (id in needs || entry[id] ~ / - SCHEMA public /) continue
                is_attached = entry[id] ~ /^[0-9]+; [0-9]+ [0-9]+ (ACL|TABLE DATA|SEQUENCE SET) /
                for (i = split(parents[id], list, " "); i > 0; i--)
                  if (list[i] in needs || (is_attached && !(list[i] in entry))) { needs[id]; grew = 1 }
              }
            } while (grew)
            for (id in needs) print entry[id]
          }' "$1" -
      }

      skip_absent_extensions() {
        local names
        sql postgres <<<'SELECT name FROM pg_available_extensions' >"$tmp/available"
        entries EXTENSION <"$tmp/all" | cut -d' ' -f6 | except "$tmp/available" >"$tmp/absent"
        [ -s "$tmp/absent" ] || return 0
        dependents "$tmp/absent" | sed -E 's/^([0-9]+; 0 [0-9]+) TABLE DATA /\1 ROWS /' >"$tmp/dependents"
        entries 'TABLE|MATERIALIZED VIEW|DEFAULT|INDEX|(CHECK |FK )?CONSTRAINT|TRIGGER' <"$tmp/dependents" |
          without 'DEFAULT ACL' >"$tmp/data-dependents"
        [ ! -s "$tmp/data-dependents" ] || return 0
        except "$tmp/dependents" <"$tmp/all" >"$tmp/list"
        mv "$tmp/list" "$tmp/all"
        names=$(enumerate <"$tmp/absent")
        warn "The test skipped the extensions $names, which its image lacks, and what needs them. No table does."
      }
    postgres-kept.sh: |
      kept_tables=''

      check_exclusions() {
        local found keep="To keep the tables, $USE_MERGE"
        grep -q '"excluded": {' "$tmp/record" || return 0
        sql "$home" -v tmp="$tmp" -v mode="$mode" -v exists="$exists" >"$tmp/losses" <<'SQL'
      \set record `cat :'tmp'/record`
      SELECT :'record'::jsonb #> '{excluded,tables}' AS gone, :'record'::jsonb #> '{excluded,rows}' AS emptied \gset
      SELECT name FROM jsonb_array_elements_text(:'gone') name \g :tmp/gone
      SELECT name FROM jsonb_array_elements_text(:'emptied') name \g :tmp/emptied
      SELECT array(SELECT oid FROM pg_class WHERE :exists AND :'gone'::jsonb ? oid::regclass::text) AS present \gset
      -- A partition is dropped with its parent.
      SELECT array(SELECT id FROM unnest(:'present'::oid[]) id WHERE :'mode' = 'merge' AND coalesce(pg_partition_root(id), id) = ANY(:'present'::oid[])) AS kept \gset
      SELECT nullif(:'kept', '{}') \g :tmp/kept
      SELECT id::regclass::text FROM unnest(:'present'::oid[]) id WHERE id <> ALL(:'kept'::oid[]) ORDER BY 1 \g :tmp/dropped
      SELECT format('SELECT %L WHERE EXISTS (SELECT FROM %s)', name, to_regclass(name))
      FROM jsonb_array_elements_text(:'emptied') name WHERE :exists AND to_regclass(name) IS NOT NULL \gexec
      SQL
        found=$(enumerate <"$tmp/losses")
        if [[ ${DISCARD_EXCLUDED:-} != true && -s $tmp/dropped ]]; then
          [ "$mode" = exact ] || keep='To keep these partitions, detach them first'
          fail "The Backup leaves out $(enumerate <"$tmp/dropped"), so a restore would drop these tables${found:+, and remove the rows of $found}. $keep. To have them dropped, pass --parameter discardExcluded=true."
        fi
        [[ -z $found || ${DISCARD_EXCLUDED:-} = true ]] ||
          fail "The Backup leaves out $found, so a restore would remove their rows. To accept that, pass --parameter discardExcluded=true."
        [ ! -s "$tmp/gone" ] || warn "These tables were left out of the Backup, and are not restored: $(enumerate <"$tmp/gone")."
        [ ! -s "$tmp/emptied" ] || warn "These tables are now empty, because their rows were left out of the Backup: $(enumerate <"$tmp/emptied")."
        kept_tables=$(<"$tmp/kept")
        [ -z "$kept_tables" ] || keep_dependencies
      }

      keep_dependencies() {
        sql "$home" -v kept="$kept_tables" -v encoding="$encoding" >"$tmp/needed" <<'SQL'
      \encoding :encoding
      WITH RECURSIVE needed(class, id) AS (
        SELECT 'pg_class'::regclass::oid, unnest(:'kept'::oid[])
        UNION SELECT d.* FROM needed n, LATERAL (
          SELECT refclassid, refobjid FROM pg_depend WHERE (classid, objid) = (n.class, n.id)
          UNION ALL SELECT classid, objid FROM pg_depend WHERE (refclassid, refobjid) = (n.class, n.id) AND deptype IN ('a', 'i')) d(class, id)
        WHERE d.id >= 16384 AND (d.class, d.id) NOT IN (
          SELECT tableoid, oid FROM pg_constraint WHERE contype = 'f' UNION ALL SELECT tableoid, oid FROM pg_class WHERE relkind IN ('r', 'p')))
      SELECT concat_ws(' ', type, coalesce(nspname, '-'), name) FROM needed JOIN (
        SELECT tableoid, oid, 'SEQUENCE', relnamespace, relname::text FROM pg_class WHERE relkind = 'S'
        UNION ALL SELECT tableoid, oid, CASE typtype WHEN 'd' THEN 'DOMAIN' ELSE 'TYPE' END, typnamespace, typname FROM pg_type
        UNION ALL SELECT tableoid, oid, 'FUNCTION', pronamespace, format('%s(%s)', proname, oidvectortypes(proargtypes)) FROM pg_proc
        UNION ALL SELECT tableoid, oid, 'COLLATION', collnamespace, collname FROM pg_collation
        UNION ALL SELECT tableoid, oid, 'EXTENSION', 0, extname FROM pg_extension
        UNION ALL SELECT tableoid, oid, 'SCHEMA', 0, nspname FROM pg_namespace
      ) o(class, id, type, schema, name) USING (class, id) LEFT JOIN pg_namespace s ON s.oid = schema
      SQL
        awk -v to="$tmp/spared" 'FILENAME == ARGV[1] { needed[$0]; next }
          { id = $0; sub(/^[0-9]+; [0-9]+ [0-9]+ /, "", id); sub(/^SEQUENCE SET /, "SEQUENCE ", id); sub(/ [^ ]*$/, "", id)
            if (id in needed) print id >to; else print }' "$tmp/needed" "$tmp/all" >"$tmp/list"
        mv "$tmp/list" "$tmp/all"
        [ ! -s "$tmp/spared" ] ||
          warn "The tables that were left out need these objects, which were kept as they are: $(sort -u "$tmp/spared" | sed 's/ /./2;s/ -\./ /' | enumerate)."
      }

      detach_kept() {
        [ -z "$kept_tables" ] || cat <<SQL
      SELECT coalesce(string_agg(format('ALTER TABLE %s DROP CONSTRAINT %I;', conrelid::regclass, conname), ''), '') AS detach,
        coalesce(array_agg(format('ALTER TABLE %s ADD CONSTRAINT %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid))), '{}') AS attach,
        coalesce(array_agg(conname) FILTER (WHERE convalidated), '{}') AS validated
      FROM pg_constraint WHERE contype = 'f' AND conparentid = 0 AND conrelid = ANY('$kept_tables') AND confrelid <> ALL('$kept_tables') \gset
      SELECT :'detach' \gexec
      SQL
      }
      attach_kept() {
        [ -z "$kept_tables" ] || cat <<SQL
      SELECT format('DO %L', format('BEGIN %s; EXCEPTION WHEN foreign_key_violation THEN %s NOT VALID; END', command, command)) FROM unnest(:'attach'::text[]) command \gexec
      SELECT conname FROM pg_constraint WHERE conrelid = ANY('$kept_tables') AND conname = ANY(:'validated') AND NOT convalidated \g :tmp/unvalidated
      SQL
      }
    postgres-load.sh: |
      USE_OWNER='Put the owner or a superuser into the restore Secret'
      USE_MERGE='pass --parameter restoreMode=merge'
      scratch='' home=''

      digest() { sha256sum | cut -c-8; }

      sibling() {
        case $PGDATABASE in
          postgres*://*\?*) echo "$PGDATABASE&dbname=$1" ;;
          postgres*://*) echo "$PGDATABASE?dbname=$1" ;;
          *=*) echo "$PGDATABASE dbname=$1" ;;
          *) echo "$1" ;;
        esac
      }

      connect() {
        local name
        exists=true admin='' home=$PGDATABASE
        target=$(sql "$home" <<<'SELECT current_database()') || { exists=false target=$PGDATABASE; }
        for name in postgres template1; do
          if [[ -z $admin && $name != "$target" ]] && sql "$(sibling $name)" </dev/null; then admin=$(sibling $name); fi
        done
        if ! $exists; then
          [[ $mode = exact && $admin =~ ^(postgres|template1)$ ]] || exit 1
          [ "$(sql "$admin" -v db="$target" <<<"SELECT count(*) FROM pg_database WHERE datname = :'db'")" = 0 ] || exit 1
          home=$admin
          name=$(sql "$admin" <<<'SELECT quote_ident(rolname) FROM pg_roles WHERE rolname = current_user AND NOT (rolsuper OR rolcreatedb)')
          [ -z "$name" ] ||
            fail "The database $target does not exist, and role $name may not create it. Run ALTER ROLE $name CREATEDB as a superuser, or create the database with the owner $name."
          : >"$tmp/errors"
        fi
        forget_errors
        key=$(digest <<<"$target")
        super=$(sql "$home" <<<'SELECT rolsuper FROM pg_roles WHERE rolname = current_user')
      }

      lock() {
        coproc LOCK { sql "$home"; }
        echo "SELECT set_config(name, '0', false) FROM pg_settings WHERE name = 'transaction_timeout' \g /dev/null
          BEGIN; SELECT pg_try_advisory_xact_lock($((16#$key)));" >&"${LOCK[1]}"
        read -r <&"${LOCK[0]}"
        [ "$REPLY" = t ] || fail 'Another restore of this database is running. Wait until it has ended.'
      }

      load() {
        cat <(
          cat <<'SQL'
      \set record `cat :'tmp'/record`
      SET minutehand.record = :'record';
      \encoding :encoding
      SELECT set_config(name, '1s', false) FROM pg_settings WHERE name = 'client_connection_check_interval';
      SELECT current_database() AS db \gset
      SQL
        ) - | PGAPPNAME="minutehand load $key" sql "$1" -o /dev/null -v mode="$mode" -v encoding="$encoding" -v client="$(dumped by)" -v tmp="$tmp"
      }

      mine() {
        awk -v want="$1" 'NR == FNR { ends[substr($0, 2)] = substr($0, 1, 1); next }
          { mine = / $/; for (i = length; i > 0; i--) if (substr($0, i) in ends) mine = ends[substr($0, i)] } mine + 0 == want' "$tmp/endings" -
      }
      find_foreign() {
        sql "$home" -v exists="$exists" -v encoding="$encoding" >"$tmp/endings" <<'SQL'
      \encoding :encoding
      SELECT (pg_has_role(oid, 'USAGE') OR (rolname = 'pg_database_owner' AND NOT :exists))::int || ' ' || rolname FROM pg_roles;
      -- Dropping an extension or a schema would also drop what another role has granted or installed in it.
      WITH kept AS (
        SELECT * FROM pg_extension e WHERE :exists AND (NOT pg_has_role(extowner, 'USAGE') OR EXISTS (
          SELECT FROM pg_depend JOIN pg_proc p ON (p.tableoid, p.oid) = (classid, objid)
          WHERE refobjid = e.oid AND deptype = 'e' AND proacl IS NOT NULL AND NOT pg_has_role(proowner, 'USAGE'))))
      SELECT format(E'0 EXTENSION - %s \n0 COMMENT - EXTENSION %1$I ', extname) FROM kept UNION ALL
      SELECT format(E'0 SCHEMA - %s %s\n0 - SCHEMA %1$I %2$s', nspname, pg_get_userbyid(nspowner)) FROM pg_namespace
      WHERE nspname <> 'public' AND oid IN (
        SELECT extnamespace FROM kept UNION SELECT defaclnamespace FROM pg_default_acl WHERE NOT pg_has_role(defaclrole, 'USAGE'));
      SQL
        mine 0 <"$tmp/all" >"$tmp/foreign"
      }
      foreign_table() { entries TABLE <"$tmp/foreign" | sed -n 1p | cut -d' ' -f4-; }

      drop_database() {
        sql "$admin" -v db="$1" <<'SQL'
      SELECT set_config('statement_timeout', least(setting::bigint * 10, 3600000)::text, false) FROM pg_settings WHERE name = 'lock_timeout' \g /dev/null
      SELECT format('ALTER DATABASE %I IS_TEMPLATE false', datname) FROM pg_database WHERE datistemplate AND datname = :'db' \gexec
      DROP DATABASE IF EXISTS :"db" WITH (FORCE);
      SQL
      }
      name_scratch() {
        scratch=minutehand_new_${key}_$(date +%s)$RANDOM
        progress
      }
      databases() { sql "$admin" <<<"SELECT datname FROM pg_database WHERE datname ~ '$1' ORDER BY 1"; }

      prepare_swap() {
        name_scratch
        sed -n "1p;/^ALTER DATABASE $DB OWNER TO /p" "$tmp/properties" | execute | sql "$admin" -v db="$scratch" -c "\\encoding $encoding" &&
          { foundation "$tmp/all" && echo 'BEGIN;' && set_properties /dev/null && echo 'ROLLBACK;'; } | load "$(sibling "$scratch")"
      }

      count_jobs() {
        sql "$home" -v most="${RESTORE_JOBS:-4}" -v bytes="$(wc -c <dump)" <<'SQL'
      SELECT CASE WHEN :bytes < 16e6 THEN 1 ELSE greatest(1, least(:'most'::int,
        current_setting('max_connections')::int - (SELECT count(*) FROM pg_stat_activity) - 10,
        nullif(rolconnlimit, -1) - (SELECT count(*) FROM pg_stat_activity WHERE usename = session_user) - 5)) END
      FROM pg_roles WHERE rolname = session_user
      SQL
      }

      can_load_directly() { # DATABASE
        local own server
        [ ! -e "$tmp/balanced" ] || return
        own=$(pg_restore -V | sed -E 's/[^0-9]*([0-9]+).*/\1/')
        server=$(sql "$1" <<<'SHOW server_version_num') || return
        [ "$own" -le $((server / 10000)) ]
      }

      fill() { # DATABASE
        local jobs
        without "$FOUNDATION" <"$tmp/all" >"$tmp/after"
        if can_load_directly "$1"; then
          entries ROWS <"$tmp/after" >"$tmp/rows"
          awk 'NR == FNR { if ($4 == "ROWS") last = FNR; next } FNR < last' "$tmp/after" "$tmp/after" | without 'ROWS|ACL|DEFAULT ACL' >"$tmp/before"
          {
            echo 'SET synchronous_commit = off;'
            render dump "$tmp/before"
          } | load "$1"
          jobs=$(count_jobs)
          [ ! -s "$tmp/rows" ] ||
            PGAPPNAME="minutehand load $key" PGOPTIONS="${PGOPTIONS:-} -c synchronous_commit=off -c default_transaction_read_only=off" \
              pg_restore -w --exit-on-error --jobs="$jobs" -L "$tmp/rows" -d "$1" dump
          without "$FOUNDATION|ROWS" <"$tmp/all" | except "$tmp/before" >"$tmp/after"
        fi
        {
          echo 'SET synchronous_commit = off;'
          render dump "$tmp/after"
          set_properties /dev/null
        } | load "$1"
      }

      swap() {
        local prefix attempt undo oids renaming name status=0
        fill "$(sibling "$scratch")"
        stop_watching
        sql "$(sibling "$scratch")" <<<'ANALYZE' 2>/dev/null || true

        attempt=$({ echo "${HOSTNAME%?????}" && head -c 65536 dump; } | digest)
        prefix=${target//[^a-z0-9]/_}
        prefix=undo_${prefix:0:20}_$key
        undo=${prefix}_$(sql "$admin" <<<"SELECT to_char(now() AT TIME ZONE 'UTC', 'YYYYMMDD_HH24MISSMS')")_$attempt
        oids=$(sql "$admin" -v db="$target" <<<"SELECT array_agg(oid) FROM pg_database WHERE datname = '$scratch' OR ($exists AND datname = :'db')")

        outcome=$UNKNOWN
        sql "$admin" -v db="$target" -v undo="$undo" -v new="$scratch" -v exists="$exists" <<'SQL' &
      BEGIN;
      \if :exists
        ALTER DATABASE :"db" RENAME TO :"undo";
      \endif
      ALTER DATABASE :"new" RENAME TO :"db";
      COMMIT;
      SQL
        renaming=$!
        while kill -0 "$renaming"; do
          printf '%s\n' '\set ON_ERROR_STOP off'
          echo "SELECT format('SELECT pg_terminate_backend(%s)', pid) FROM pg_stat_activity WHERE datid = ANY('$oids') AND datid IN (
            SELECT objid FROM pg_locks WHERE classid = 'pg_database'::regclass AND mode = 'AccessExclusiveLock') \gexec"
          sleep 0.05
        done 2>/dev/null | sql "$admin" >/dev/null 2>&3 &
        wait "$renaming" || status=$?
        wait $! || true
        [ "$status" != 3 ] || outcome=$UNCHANGED
        [ "$status" = 0 ]
        scratch=''

        if ! $exists; then
          warn "Database $target did not exist and was created."
          return
        fi
        local first='' kept=()
        for name in $(databases "^${prefix}_[0-9_]{19}[0-9a-f]{8}$"); do
          if [[ $name = "$undo" || ( -z $first && $name = *_$attempt ) ]]; then
            first=$name
            warn "The previous database is kept as $name until the next restore. Drop it to free its space."
            kept+=("$name")
          else
            drop_database "$name" || warn "The older copy $name could not be dropped."
          fi
        done
        outcome='The database was restored.'
        for name in "${kept[@]}"; do leave_replicas "$name"; done
      }

      dump_target() {
        local skip
        sql "$home" -v encoding="$encoding" -0 >"$tmp/skip" <<'SQL' || return
      \encoding :encoding
      SELECT '--exclude-table-data=' || oid::regclass FROM pg_class WHERE relkind = 'r' AND oid >= 16384 AND pg_has_role(relowner, 'USAGE')
      SQL
        mapfile -d '' skip <"$tmp/skip"
        run_pg_dump "$home" -Fc -B -E "$encoding" -f "$tmp/target" --lock-wait-timeout="${lock_timeout}s" "${skip[@]}"
      }

      contents() {
        entries "${3:-NONE}" <"$2" | cut -d' ' -f4- | sort
        definitions "$1" <(without "${3:-NONE}" <"$2") | sed '1,/^SET row_security/d;/^--/d' | tr -s ' '
        script "$1" <(entries 'ROWS|BLOBS' <"$2") | sed '1,/^SET row_security/d;/^\\unrestrict /d'
      }
      same_contents() { [ "$(contents dump "$tmp/foreign" "$1" | sha256sum)" = "$(contents "$tmp/target" "$tmp/target.foreign" "$1" | sha256sum)" ]; }

      foreign_is_equal() {
        list "$tmp/target" | mine 0 | awk -v mode="$mode" '{ id = $0; sub(/^[0-9]+; [0-9]+ [0-9]+ /, "", id) }
          FILENAME == ARGV[1] { dumped[id]; next } mode == "exact" || id in dumped' "$tmp/foreign" - >"$tmp/target.foreign"
        same_contents '' && return
        [ "$(dumped from)" != "$(dumped from "$tmp/target")" ] &&
          same_contents '(MATERIALIZED )?VIEW|FUNCTION|PROCEDURE|RULE|POLICY|COMMENT - EXTENSION' || return
        warn 'The views, functions and policies of other roles were kept, and compared only by name, because the backup is from another major version.'
      }
      name_foreign() {
        cut -d' ' -f4- "$tmp"/*foreign | sort | uniq -c | sort -sn | sed -E 's/^ *[0-9]+ //;s/ $//;4,$d' | paste -sd';'
      }

      adopt() {
        local owners
        owners=$(sql "$home" -v owners="$(sort -u "$tmp/owners")" <<'SQL'
      SELECT string_agg(rolname, ', ') FROM pg_roles r, pg_database
      WHERE datname = current_database() AND pg_get_userbyid(datdba) <> current_user AND NOT rolsuper AND rolname !~ '^pg_'
        AND r.oid IN (SELECT to_regrole(unnest(string_to_array(:'owners', E'\n')))) AND NOT pg_has_role(r.oid, current_user, 'USAGE')
      SQL
        )
        [ -z "$owners" ] || fail "PGUSER cannot restore the objects of $owners with their owners. $USE_OWNER."
        warn "PGUSER now owns the restored objects, because it cannot assign the owners of: $(name_foreign)."
        options+=(--no-owner)
        except <(entries '(COMMENT - )?EXTENSION' <"$tmp/foreign") <"$tmp/all" >"$tmp/mine"
      }

      ATTACHED="SELECT pg_describe_object(class, id, 0) FROM (
        SELECT tableoid, oid, relowner FROM pg_class WHERE relispartition
        UNION ALL SELECT tableoid, oid, stxowner FROM pg_statistic_ext
        UNION ALL SELECT classid, objid, pubowner FROM pg_depend JOIN pg_publication p ON (p.tableoid, p.oid) = (refclassid, refobjid)
      ) o(class, id, owner) WHERE NOT pg_has_role(owner, 'USAGE')"

      in_place() {
        mine 1 <"$tmp/all" >"$tmp/mine"
        if [ "$mode" = exact ]; then
          dump_target
          properties "$tmp/target" >"$tmp/target.properties"
          cmp -s <(sed 's/UTF-8/utf8/g;q' "$tmp/properties") <(sed 's/UTF-8/utf8/g;q' "$tmp/target.properties") ||
            fail "The backup needs a database with $(sed 's/.*template0 //;s/;$//;q' "$tmp/properties" | unmask). Create one, or $USE_MERGE."
          foreign_is_equal ||
            fail "Objects that PGUSER does not own differ from the backup: $(name_foreign). $USE_OWNER, or $USE_MERGE."
          list "$tmp/target" | mine 1 >"$tmp/target.mine"
        elif [ -s "$tmp/foreign" ] && ! { dump_target && foreign_is_equal; }; then
          adopt
        fi
        forget_errors
        UNCOMMITTED+=" A crash leaves unused files in the database's directory, until a swap replaces it."
        {
          echo "BEGIN; SELECT array($ATTACHED) AS attached \gset"
          if [ "$mode" = exact ]; then
            drops "$tmp/target" "$tmp/target.mine"
            echo 'SELECT count(lo_unlink(oid)) FROM pg_largeobject_metadata;'
            cmp -s <(sed 1d "$tmp/properties") <(sed 1d "$tmp/target.properties") || set_properties "$tmp/target.properties"
          else
            detach_kept
            drops dump "$tmp/mine"
          fi
          echo "SELECT format('DO %L', format('BEGIN RAISE USING MESSAGE = %L; END', 'must be owner of ' || name))
            FROM (SELECT unnest(:'attached'::text[]) EXCEPT $ATTACHED) lost(name) \gexec"
          reset_default_privileges
          foundation "$tmp/mine"
          render dump <(without "$FOUNDATION" <"$tmp/mine") in-transaction
          attach_kept
          [ "$mode" = exact ] || printf '%s\n' "SELECT :'redo' \gexec"
          printf '%s\n' 'SELECT \g :tmp/committing' 'COMMIT;'
        } | load "$home"
        stop_watching
        [ -e "$tmp/committing" ] || fail 'The dump ends inside a statement. Use another Backup.'
        [ ! -s "$tmp/unvalidated" ] ||
          warn "Kept rows refer to rows that the Backup lacks, so these foreign keys are now NOT VALID: $(enumerate <"$tmp/unvalidated")."
        sql "$home" <<<'ANALYZE' 2>/dev/null || true
      }

      readers() {
        sql "$PGDATABASE" <<'SQL'
      SELECT rolname FROM pg_roles r WHERE rolcanlogin AND NOT rolsuper AND has_database_privilege(r.oid, current_database(), 'CONNECT')
        AND (EXISTS (SELECT FROM pg_class c WHERE c.oid >= 16384 AND relkind IN ('r', 'p') AND has_table_privilege(r.oid, c.oid, 'SELECT'))
          OR (r.oid = (SELECT datdba FROM pg_database WHERE datname = current_database()) AND NOT EXISTS (TABLE pg_stat_user_tables)))
      SQL
      }

      read_dump() {
        list dump >"$tmp/all"
        properties dump >"$tmp/properties"
        encoding=$(script dump /dev/null | sed -nE "s/^SET client_encoding = '(.*)';$/\1/p")
        if [ -s roles ]; then cat roles; else echo '{}'; fi >"$tmp/record"
      }

      recorded() {
        sql "$home" -v tmp="$tmp" -v path="{$1}" <<'SQL'
      \set record `cat :'tmp'/record`
      SELECT :'record'::jsonb #>> :'path'
      SQL
      }

      restore() {
        local name found reason='' owns=t
        [[ $mode =~ ^(exact|merge)$ ]] || fail "The restore mode \"$mode\" is unknown. Use exact or merge."
        connect
        if is_standby; then
          fail "The server is a standby. Pass --parameter service, or put the primary's PGHOST into the restore Secret."
        fi
        lock
        if $exists; then
          found=$(sql "$home" <<<"SELECT string_agg(subname, ', ') FROM pg_subscription JOIN pg_database d ON d.oid = subdbid WHERE datname = current_database()")
          [ -z "$found" ] || fail "A restore would break the subscriptions $found. Drop them first."
          found=$(sql "$home" <<<"SELECT string_agg(slot_name, ', ') FROM pg_replication_slots WHERE database = current_database()")
          [[ -z $found || $mode = merge ]] || fail "A restore would break the replication slots $found. Stop their consumers and drop them first."
          [ -z "$found" ] || warn "Resynchronize the consumers of the replication slots $found."
          owns=$(sql "$home" <<<"SELECT pg_has_role(datdba, 'USAGE') FROM pg_database WHERE datname = current_database()")
          readers
        fi >"$tmp/readers"
        [ -z "$(entries SUBSCRIPTION <"$tmp/all")" ] || warn 'The subscriptions of the backup were not restored. Create them again.'
        check_exclusions
        found=$(unlogged /dev/null)
        [[ -z $found || -s $tmp/emptied ]] || warn "These unlogged tables are now empty, because the backup was taken from a standby: $found."
        [ "$(recorded standby,current)" != false ] ||
          warn "The backup was taken from a standby that was behind. Its data is from $(recorded standby,dataTime)."
        if [ -n "$admin" ]; then
          for name in $(databases "^minutehand_new_${key}_[0-9]+$"); do drop_database "$name" || true; done
          forget_errors
        fi
        check_space
        forget_errors
        create_roles
        find_foreign

        if [ "$mode" = merge ]; then
          in_place
        elif [ -z "$admin" ]; then
          reason='PGUSER cannot connect to postgres or template1'
        elif $exists && [[ $owns = f || -s $tmp/foreign ]]; then
          [[ $owns = t || -z $(foreign_table) ]] || fail "PGUSER owns neither the database nor $(foreign_table). $USE_OWNER."
          reason='PGUSER does not own everything'
        elif prepare_swap; then
          swap
        else
          $exists && grep -aqE 'permission denied|must (be|have) |pg_hba|can only create extension' "$tmp/errors" || exit 1
          reason=$(cause)
          drop_database "$scratch" 2>/dev/null || true
          forget_errors
          scratch=''
        fi
        if [ -n "$reason" ]; then
          in_place
          warn "The database was restored in place, without a copy for undo: ${reason%%. *}."
        fi
        if readers >"$tmp/readers.now" && found=$(except "$tmp/readers.now" <"$tmp/readers" | enumerate) && [ -n "$found" ]; then
          warn "These roles can no longer read any table, because the backup grants them none: $found."
        fi
      }
    postgres-replicas.sh: |
      replicas() {
        sql "$admin" <<'SQL' | enumerate
      SELECT r.application_name || coalesce(' at ' || host(r.client_addr), ' (user ' || r.usename || ')')
      FROM pg_stat_replication r JOIN pg_stat_activity a USING (pid)
      WHERE datid IS NULL AND r.application_name !~ '^(pg_basebackup|pg_receivewal|barman_)'
      UNION ALL SELECT 'slot ' || slot_name FROM pg_replication_slots WHERE slot_type = 'physical' AND NOT active AND restart_lsn IS NOT NULL
      SQL
      }

      renew() {
        local size original=minutehand_new_${key}_0
        size=$(sql "$admin" -v db="$1" <<<"SELECT jsonb_build_object('sort', 0, 'tablespaces', jsonb_build_object(spcname, pg_database_size(datname) * 1.2))
          FROM pg_database JOIN pg_tablespace t ON t.oid = dattablespace WHERE datname = :'db'") &&
          room "$size" false && [ "$fits" = t ] &&
          run_pg_dump "$(sibling "$1")" -Fc -s -N '*' -E "$encoding" -f "$tmp/undo" &&
          properties "$tmp/undo" >"$tmp/undo.properties" || return
        name_scratch
        sed "s/ TEMPLATE = template0/ TEMPLATE = $1$([ "$(dumped from "$tmp/undo")" -lt 15 ] || echo ' STRATEGY = FILE_COPY')/;q" "$tmp/undo.properties" |
          execute | sql "$admin" -v db="$scratch" -c "\\encoding $encoding" &&
          { definitions "$tmp/undo" /dev/null && sed 1d "$tmp/undo.properties"; } | execute | load "$(sibling "$scratch")" &&
          sql "$admin" <<<"BEGIN; ALTER DATABASE $1 RENAME TO $original; ALTER DATABASE $scratch RENAME TO $1; COMMIT" &&
          scratch=$original && drop_database "$scratch" && scratch=''
      }

      leave_replicas() {
        local found
        found=$(replicas)
        if [ -z "$found" ]; then
          [ "$(sql "$admin" <<<'SHOW archive_mode')" = off ] || warn "If a replica replays the archive, restart its clients: they still read $1."
        elif ! renew "$1"; then
          warn "Open sessions on replicas still read the previous data. Restart their clients, or end them with DROP DATABASE $1. The replicas: $found."
          [ -z "$scratch" ] || drop_database "$scratch" || true
          scratch=''
        fi
      }
    postgres-restore.sh: |
      #!/usr/bin/env bash
      . "${0%/*}/postgres-common.sh"
      . "${0%/*}/postgres-archive.sh"
      . "${0%/*}/postgres-roles.sh"
      . "${0%/*}/postgres-kept.sh"
      . "${0%/*}/capacity.sh"
      . "${0%/*}/postgres-space.sh"
      . "${0%/*}/postgres-room.sh"
      . "${0%/*}/postgres-replicas.sh"
      . "${0%/*}/postgres-load.sh"

      leftovers() {
        local commands=${scratch:+DROP DATABASE IF EXISTS $scratch;}
        if [[ $outcome = "$UNCHANGED" && -s $tmp/created ]]; then
          commands+=" DROP ROLE IF EXISTS $(sed 's/, /\n/g' "$tmp/created" | enumerate);"
        fi
        [ -z "$commands" ] || echo " To remove what may be left, run: ${commands# }"
      }
      progress() { echo "The restore was interrupted. $UNKNOWN$(outcome='' leftovers)" >"$log"; }

      clean_up() {
        stop_watching
        [ -n "$(leftovers)" ] || return 0
        for _ in {1..10}; do
          if pg_isready -q -t 3 -d "$home"; then break; fi
          sleep 1
        done
        [ -z "$scratch" ] || { drop_database "$scratch" && scratch=''; }
        if [[ $(leftovers) = *'DROP ROLE'* ]]; then sql "$home" <<<"DROP ROLE IF EXISTS $(<"$tmp/created")" && rm "$tmp/created"; fi
      }

      progress
      outcome=$UNCHANGED
      trap 'on_exit clean_up' EXIT
      read_dump
      restore
      outcome='The database was restored.'
      succeed
    postgres-roles.sh: |
      create_roles() {
        definitions dump "$tmp/all" | sed -nE 's/^-- Name: .*; Type: .*; Owner: //p' |
          sed -E 's/; Tablespace: .*//;/^-?$/d;s/"/""/g;s/.*/"&"/' | unmask >"$tmp/owners"
        entries 'ACL|DEFAULT ACL|POLICY|USER MAPPING' <"$tmp/all" >"$tmp/list"
        definitions dump "$tmp/list" >"$tmp/grants"
        if [ "$mode" = exact ]; then
          cat "$tmp/properties" >>"$tmp/grants"
          sed -nE "s/^ALTER DATABASE $DB OWNER TO (.*);$/\1/p" "$tmp/properties" | unmask >>"$tmp/owners"
        fi
        sed -nE "s/^(GRANT|REVOKE|ALTER DEFAULT) .* (TO|FROM) ($NAME)( WITH GRANT OPTION)?;$/\3/p
          s/^(ALTER ROLE|CREATE USER MAPPING FOR) ($NAME) .*/\2/p
          /^CREATE POLICY /{s/ (USING|WITH CHECK) \(.*/;/;s/.* TO ($NAME(, $NAME)*);$/\1/p;}" "$tmp/grants" |
          { grep -oE "$NAME" || true; } | unmask >"$tmp/grantees"

        sql "$home" -v mode="$mode" -v super="$super" -v encoding="$encoding" -v tmp="$tmp" >"$tmp/created" <<'SQL'
      \set owners `sort -u :'tmp'/owners`
      \set grantees `sort -u :'tmp'/grantees`
      \set record `cat :'tmp'/record`
      BEGIN;
      \encoding :encoding
      SELECT set_config('minutehand.owners', :'owners', true), set_config('minutehand.grantees', :'grantees', true) \g /dev/null
      \encoding UTF8
      WITH named AS (
        SELECT (parse_ident(n))[1] AS name, bool_or(kind = 'owners') AS owns
        FROM unnest(ARRAY['owners', 'grantees']) kind, unnest(string_to_array(current_setting('minutehand.' || kind), E'\n')) n
        WHERE kind = 'grantees' OR :'super' OR :'mode' = 'exact' GROUP BY 1
      ), recorded AS (SELECT r->>'name' AS name, r FROM jsonb_array_elements(:'record'::jsonb->'roles') r),
      me AS (SELECT rolsuper OR rolcreaterole AS can FROM pg_roles WHERE rolname = current_user)
      SELECT coalesce(jsonb_object_agg(name, coalesce(r, '{}') || jsonb_build_object('owns', owns)), '{}') AS missing,
        coalesce(string_agg(quote_ident(name), ', ' ORDER BY name), '') AS names, bool_or(NOT can) IS TRUE AS stuck
      FROM named FULL JOIN recorded USING (name), me
      WHERE name <> 'public' AND name NOT IN (SELECT rolname FROM pg_roles) AND (owns IS NOT NULL
        OR :'super' OR (can AND :'mode' = 'exact' AND r @> '{"superuser":false,"replication":false,"bypassrls":false}')) \gset
      \if :stuck
        SELECT format('The server lacks the roles %s. Create them, or restore as a role with CREATEROLE.', :'names') \g :tmp/failure
        \quit
      \endif
      SELECT concat_ws(' ', format('CREATE ROLE %I', name), 'CONNECTION LIMIT ' || (r->>'limit')::int, 'VALID UNTIL ' || quote_literal(r->>'until'),
        (SELECT string_agg(CASE r->>a WHEN 'true' THEN a WHEN 'false' THEN 'no' || a END, ' ')
          FROM unnest('{superuser,inherit,createrole,createdb,login,replication,bypassrls}'::text[]) a))
      FROM jsonb_each(:'missing') m(name, r) \gexec
      SELECT format('GRANT %I TO %I', role, member) || CASE
        WHEN :SERVER_VERSION_NUM >= 160000 AND inherit IS NOT NULL
          THEN format(' WITH ADMIN %s, INHERIT %s, SET %s', (admin AND member <> current_user)::text, inherit::text, set::text)
        WHEN admin THEN ' WITH ADMIN OPTION' ELSE '' END
      FROM jsonb_to_recordset(:'record'::jsonb->'members') m(role text, member text, admin bool, inherit bool, set bool)
      WHERE :'missing'::jsonb ?| ARRAY[role, member] AND ARRAY[role, member] <@ array(SELECT rolname::text FROM pg_roles) \gexec
      SELECT format('GRANT %I TO CURRENT_USER', name) || CASE WHEN :SERVER_VERSION_NUM >= 160000 THEN ' WITH INHERIT true, SET true' ELSE '' END
      FROM jsonb_each(:'missing') m(name, r) WHERE r->>'owns' = 'true' AND NOT pg_has_role(name, 'USAGE') \gexec
      SELECT format('ALTER ROLE %I SET %I TO %s', name, s[1],
        CASE WHEN s[1] ~ '^search_path$|_libraries$|_tablespaces$' THEN (SELECT coalesce(string_agg(quote_literal(btrim(item[1], '"')), ', '), quote_literal(''))
          FROM regexp_matches(s[2], '"[^"]*"|[^, ]+', 'g') item) ELSE quote_literal(s[2]) END)
      FROM jsonb_each(:'missing') m(name, r), jsonb_array_elements_text(r->'settings') t, regexp_match(t, '^(\w+)=(.*)') s \gexec
      SELECT string_agg(format('%I in %I', member, role), ', ') FROM jsonb_to_recordset(:'record'::jsonb->'members') m(role text, member text)
      WHERE NOT pg_has_role(to_regrole(quote_ident(member)), to_regrole(quote_ident(role)), 'MEMBER') \g :tmp/memberships
      \echo -n :names
      COMMIT;
      SQL
        [ ! -s "$tmp/failure" ]
        [ ! -s "$tmp/created" ] || echo "Created the roles $(<"$tmp/created")."
        [ -z "$(<"$tmp/memberships")" ] ||
          warn "Existing roles lack memberships that they had at the backup. Grant those that are needed: $(<"$tmp/memberships")."
        [ ! -s "$tmp/created" ] ||
          warn "Roles were created without passwords. Run ALTER ROLE ... LOGIN PASSWORD for those that log in: $(<"$tmp/created")."
      }
    postgres-room.sh: |
      needs='' watcher=''

      room() {
        local answer
        answer=$({
          needs
          cat <<'SQL'
      BEGIN;
      SET LOCAL minutehand.volumes = '[]';
      SELECT set_config('minutehand.paths', string_agg(' pg_tblspc/' || oid, ''), true) FROM pg_tablespace WHERE oid >= 16384 \g /dev/null
      DO $do$ BEGIN
        CREATE TEMPORARY TABLE volume(path text, device text, blocks numeric, block numeric);
        EXECUTE format('COPY pg_temp.volume FROM PROGRAM %L (DELIMITER '' '')', 'for p in base pg_wal' || current_setting('minutehand.paths')
          || '; do echo $p $(stat -c %d $p/) $(stat -fc "%a %S" $p/); done');
        PERFORM set_config('minutehand.volumes', jsonb_agg(v)::text, true) FROM pg_temp.volume v;
      EXCEPTION WHEN OTHERS THEN NULL; END $do$;
      WITH wanted(path, bytes) AS (
        SELECT coalesce('pg_tblspc/' || oid, 'base'), value::numeric
        FROM jsonb_each_text(:'size'::jsonb->'tablespaces') LEFT JOIN pg_tablespace ON spcname = key AND oid >= 16384
        UNION ALL VALUES ('base', :sort), ('pg_wal', :log)
      ), measured AS (SELECT * FROM jsonb_to_recordset(current_setting('minutehand.volumes')::jsonb) v(path text, device text, blocks numeric, block numeric)),
      -- Every role can measure the tablespace of its database, which includes the databases that it cannot connect to.
      used(base, total) AS MATERIALIZED (
        SELECT base, :wal + greatest(base, (SELECT sum(pg_database_size(oid)) FROM pg_database
          WHERE has_database_privilege(oid, 'CONNECT') AND current_setting('minutehand.paths') <> ''))
        FROM pg_database, coalesce(CASE dattablespace WHEN 1663 THEN pg_tablespace_size(dattablespace) END,
          (SELECT sum(pg_database_size(oid)) FROM pg_database WHERE has_database_privilege(oid, 'CONNECT') AND dattablespace = 1663)) base
        WHERE datname = current_database()),
      places(rank, place, need, free) AS (
        SELECT 1, 'of the stated capacity', :need, :stated - total FROM used
        UNION ALL SELECT 2, 'on the volume of ' || string_agg(DISTINCT replace(path, 'base', 'the data'), ' and '), sum(bytes), min(blocks * block)
        FROM wanted JOIN measured USING (path) GROUP BY device
        -- A file system keeps up to 7% of a volume for itself.
        UNION ALL SELECT 3, format('on the application''s %s of %s', name, pg_size_pretty(size)), sum(bytes), size * 0.93 - sum(taken)
        FROM used, LATERAL (VALUES ('base', base, 'volume', :declared::numeric),
          ('pg_wal', :wal, CASE WHEN :declared_log IS NULL THEN 'volume' ELSE 'WAL volume' END, coalesce(:declared_log, :declared::numeric))) d(path, taken, name, size)
        JOIN (SELECT path, sum(bytes) AS bytes FROM wanted GROUP BY path) w USING (path) GROUP BY name, size)
      SELECT need <= free, round(least(5, greatest(0.2, (free - need) / 2e9)), 1),
        format('Only %s are free %s, so %s are missing. Free some space%s, or enlarge the volume. If the server can hold %sMi in total, --parameter capacity with its true size overrides this check.',
        pg_size_pretty(greatest(0, floor(free))), place, pg_size_pretty(ceil(need - free)),
        (SELECT ', for example by dropping ' || min(datname::text) FROM pg_database WHERE datname ~ '^undo_.*_[0-9a-f]{8}$'), ceil((total + :need) / 1048576)), :'needs'
      FROM used LEFT JOIN places ON free IS NOT NULL ORDER BY rank, free - need LIMIT 1;
      ROLLBACK;
      SQL
        } | sql "${admin:-$home}" -v size="$1" -v logged="$2" -v reuse=true -v stated="${stated_capacity:-NULL}" \
          -v declared="${declared_capacity:-NULL}" -v declared_log="${declared_log_capacity:-NULL}") || return
        IFS='|' read -r fits pause shortage needs <<<"$answer"
      }

      guess_size() {
        local rows bytes most tables indexes
        script dump <(entries 'ROWS|BLOBS' <"$tmp/all") | wc -lc >"$tmp/counts"
        read -r rows bytes <"$tmp/counts"
        most=$((rows * 2000 + 3 * $(wc -c <dump)))
        tables=$(entries ROWS <"$tmp/all" | wc -l) indexes=$(entries 'INDEX|CONSTRAINT' <"$tmp/all" | wc -l)
        bytes=$((8000000 + (bytes < most ? bytes : most) + rows * 30 + rows * 25 * indexes / (tables ? tables : 1)))
        echo "{\"tablespaces\": {\"pg_default\": $bytes}, \"sort\": $((indexes ? rows * 20 : 0))}"
      }

      watch_space() {
        local reserve
        reserve=$(sql "$home" -v size="$1" <<'SQL'
      SELECT jsonb_build_object('sort', 0, 'tablespaces', jsonb_object_agg(key, least(value::numeric / 20, 5e8))) FROM jsonb_each_text(:'size'::jsonb->'tablespaces')
      SQL
        )
        while sleep "$pause"; do
          if ! room "$reserve" true || [ "$fits" != f ]; then continue; fi
          echo "The restore was stopped, because the server was about to run out of space. ${shortage%%, so *}. Free some space, or enlarge the volume." >"$tmp/stopped"
          sql "$home" <<<"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'minutehand load $key'" || true
        done
      }
      stop_watching() {
        [ -z "$watcher" ] || kill "$watcher" || true
        watcher=''
      }

      check_space() {
        local size
        read_capacity
        size=$(recorded size)
        [ -n "$size" ] || size=$(guess_size)
        if ! room "$size" true; then
          warn "The free space was not checked: $(cause)"
          return
        fi
        [ "$fits" != f ] || fail "The restore needs $needs. $shortage"
        echo "The restore needs $needs."
        if [ "$fits" = t ]; then
          watch_space "$size" >/dev/null 2>&1 3>&- &
          watcher=$!
        else
          echo "$UNKNOWN_CAPACITY"
        fi
      }
    postgres-session.sh: |
      . "${0%/*}/one-server.sh"
      export SERVER_FILE=${SERVER_FILE:-$tmp/server}

      IDENTITY="to_char(pg_postmaster_start_time() AT TIME ZONE 'UTC', 'YYYYMMDDHH24MISSUS')"

      run_psql() { PGCLIENTENCODING=UTF8 psql -XAtqw -v ON_ERROR_STOP=1 -d "$@"; }
      is_standby() { [[ $(<"$SERVER_FILE") = *'|t' ]]; }
      is_primary_at() { # HOST PORT
        [ "$(PGHOST=$1 PGPORT=$2 PGCONNECT_TIMEOUT=5 run_psql postgres -c 'SELECT pg_is_in_recovery()')" = f ]
      }

      choose_server() { # DATABASE
        local answer
        for _ in {1..30}; do
          answer=$(run_psql "$1" -c "SET search_path = pg_catalog; SELECT $IDENTITY, pg_is_in_recovery()") || return
          [[ $answer = *'|t' ]] || break
        done
        echo "$answer" >"$SERVER_FILE"
      }

      psql_missed() { # STATUS ERRORS
        case $1:$2 in
          1:*minutehand_other_server*) touch "$tmp/balanced" ;;
          '2:psql: error: '*'database "minutehand_new_'*'does not exist'*) touch "$tmp/balanced" ;;
          *) return 1 ;;
        esac
      }

      sql() { # DATABASE [OPTION...]
        local recorded
        [ -s "$SERVER_FILE" ] || choose_server "$1" || return
        IFS='|' read -r recorded _ <"$SERVER_FILE"
        until_reached psql_missed run_psql "$@" -c "
          SET statement_timeout = 0; SET lock_timeout = '${lock_timeout}s'; SET search_path = pg_catalog;
          SELECT 1 WHERE (CASE $IDENTITY WHEN '$recorded' THEN 'false' ELSE 'minutehand_other_server' END)::boolean;
          SET default_transaction_read_only = off; SET idle_in_transaction_session_timeout = 0;
          SET standard_conforming_strings = on; SET client_min_messages = warning;
          SET tcp_keepalives_idle = 20; SET tcp_keepalives_interval = 3" -f -
      }

      pg_dump_missed() { [[ $2 = *'SET TRANSACTION SNAPSHOT'* ]]; } # STATUS ERRORS

      dump_snapshot() ( # DATABASE OPTION...
        local snapshot
        rm -f "$tmp/snapshot"
        mkfifo "$tmp/snapshot"
        exec 8> >({ echo 'BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT pg_export_snapshot();' && cat; } |
          sql "$1" >"$tmp/snapshot")
        read -r snapshot <"$tmp/snapshot" || exit
        until_reached pg_dump_missed pg_dump -w --snapshot="$snapshot" -d "$@"
      )

      run_pg_dump() { # DATABASE OPTION...
        local status=0
        is_confirmed=true
        dump_snapshot "$@" 2>"$tmp/dump-errors" || status=$?
        if [ $status = "$NOT_REACHED" ] || grep -q 'too many connections' "$tmp/dump-errors"; then
          sql "$1" </dev/null || return
          if [ ! -e "$tmp/balanced" ]; then
            is_confirmed=false
            pg_dump -w -d "$@"
            return
          fi
        fi
        cat "$tmp/dump-errors" >&2
        return $status
      }
    postgres-space.sh: |
      
      needs() {
        cat <<'SQL'
      SELECT pg_size_bytes(current_setting('wal_segment_size')) AS segment, pg_size_bytes(current_setting('max_wal_size')) AS cycle,
        pg_size_bytes(current_setting('wal_keep_size')) AS keep, pg_size_bytes(current_setting('max_slot_wal_keep_size')) AS slot_keep,
        CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END - '0/0' AS lsn,
        (SELECT sum(value::numeric) FROM jsonb_each_text(:'size'::jsonb->'tablespaces')) AS data, (:'size'::jsonb->>'sort')::numeric AS sort,
        has_function_privilege('pg_ls_waldir()', 'EXECUTE') AND NOT pg_is_in_recovery() AS listable \gset

      -- A logical slot keeps the log of a whole transaction, even if its consumer is connected.
      SELECT coalesce(min(slot_name::text), '') AS slot FROM pg_replication_slots WHERE restart_lsn IS NOT NULL AND (NOT active OR slot_type = 'logical') \gset
      SELECT archiving AND (failing OR backlog > 8 * :segment::numeric OR NOT EXISTS (
          SELECT FROM pg_settings WHERE name IN ('archive_command', 'archive_library') AND setting <> '')) AS stuck, backlog
      FROM pg_stat_archiver, LATERAL (SELECT current_setting('archive_mode') <> 'off' AND NOT pg_is_in_recovery(),
          last_failed_time > coalesce(last_archived_time, '-infinity') IS TRUE) a(archiving, failing),
        regexp_match(CASE WHEN failing THEN last_failed_wal ELSE last_archived_wal END, '^\w{8}(\w{8})(\w{8})$') file,
        coalesce(:lsn - ('x' || file[1])::bit(32)::bigint * 4294967296 - ('x' || file[2])::bit(32)::bigint * :segment, 0) b,
        LATERAL (SELECT CASE WHEN archiving THEN b ELSE 0 END) c(backlog) \gset

      -- The size of the log, and its recycled files, which take new records without growing.
      \if :listable
        SELECT sum(size) AS wal, coalesce(sum(size) FILTER (WHERE name > pg_walfile_name(pg_current_wal_lsn())), 0) AS spare
        FROM pg_ls_waldir() WHERE name ~ '^\w{24}$' \gset
      \else
        -- Only a checkpoint removes files. It recycles as many as a recent burst has needed, such as a rewrite of the data.
        SELECT live + spare AS wal, spare FROM pg_control_checkpoint(),
          least(:lsn - :backlog, redo_lsn - '0/0', checkpoint_lsn - '0/0' - :keep, (SELECT min(restart_lsn) - '0/0' FROM pg_replication_slots)) oldest,
          LATERAL (SELECT (div(:lsn, :segment) + 1 - greatest(1, div(oldest, :segment))) * :segment) l(live),
          greatest(0, least(:lsn - live, least(:cycle, greatest(pg_size_bytes(current_setting('min_wal_size')), 2.0 * :data)) - (:lsn - (redo_lsn - '0/0')))) spare \gset
      \endif

      SELECT log, log + :data + :sort AS need, format('about %s of free space (%s of data, %s%s of write-ahead log%s)',
        pg_size_pretty(ceil(log + :data + :sort)), pg_size_pretty(:data::bigint), pg_size_pretty(nullif(:sort::bigint, 0)) || ' of temporary files, ',
        pg_size_pretty(ceil(log)), ', which ' || keeper || ' keeps') AS needs
      FROM (SELECT CASE WHEN :'stuck' THEN 'a failing or slow archiver' WHEN :'slot' <> '' AND :slot_keep < 0 THEN 'replication slot ' || :'slot' END,
        -- After a checkpoint, checksums make the first read of a new page write it to the log again.
        :segment + :logged::int * :data * CASE WHEN :data > :cycle / 2 AND 'on' IN (current_setting('data_checksums'), current_setting('wal_log_hints')) THEN 2 ELSE 1.05 END,
        -- max_wal_size is a soft limit.
        :cycle * 1.25 + 2 * :segment::numeric + greatest(:keep, CASE WHEN :'slot' <> '' THEN :slot_keep END)) w(keeper, written, most),
        LATERAL (SELECT greatest(0, least(written - :spare * :reuse::int, CASE WHEN keeper IS NULL THEN greatest(most - :wal * :reuse::int, :segment) END))) l(log) \gset
      SQL
      }
    postgres-tls.sh: |
      
      use_ca() {
        local ca=${DB_CA_FILE-$(ca_file)}
        [[ -n $ca && -z ${PGSSLROOTCERT:-} ]] || return 0
        export PGSSLMODE=${PGSSLMODE:-verify-ca}
        if [[ $PGSSLMODE = verify-* ]]; then export PGSSLROOTCERT=$ca; fi
      }
    postgres-verify.sh: |
      #!/usr/bin/env bash
      . "${0%/*}/postgres-common.sh"
      . "${0%/*}/postgres-archive.sh"
      . "${0%/*}/postgres-roles.sh"
      . "${0%/*}/postgres-kept.sh"
      . "${0%/*}/postgres-load.sh"
      . "${0%/*}/postgres-extensions.sh"

      progress() { :; }
      check_space() { :; }
      stop_watching() { :; }
      leave_replicas() { :; }

      unset "${!PG@}"
      SERVER_FILE=$tmp/server
      PGHOST=$tmp
      [ ${#tmp} -lt 80 ] || PGHOST=$(mktemp -d)
      export PGHOST PGDATA=$tmp/data PGUSER=minutehand_verify
      stop() {
        pg_ctl -s -m immediate stop
        [ "$PGHOST" = "$tmp" ] || rm -rf "$PGHOST"
      }
      trap 'on_exit stop' EXIT

      options+=(--no-tablespaces)
      read_dump
      sed -Ei "1s/ TABLESPACE = $NAME//" "$tmp/properties"
      server=$(dumped from) client=$(dumped by) image=$(postgres -V | sed -E 's/[^0-9]*([0-9]+).*/\1/')
      [ "$server" = "$client" ] ||
        fail "The backup is from PostgreSQL $server but pg_dump was $client, so a test would not prove it. Set the BackupClass parameter image to postgres:$server, or use the chart's class postgres-$server, and take a new backup."
      [ "$server" -le "$image" ] || fail "The backup is from PostgreSQL $server, and a test on $image would not prove it. $(use_image "$server")."

      as_named=()
      if ! id -un >/dev/null 2>&1; then
        for wrapper in {/usr,}/lib{/*,}/libnss_wrapper.so ''; do [ ! -s "$wrapper" ] || break; done
        [ -n "$wrapper" ] || fail "User $UID is not in /etc/passwd, and the image has no nss_wrapper. Apply the current strategy, and run the pod as user 999."
        echo "postgres:x:$UID:$(id -g)::$tmp:/bin/false" >"$tmp/passwd"
        as_named=("LD_PRELOAD=$wrapper" "NSS_WRAPPER_PASSWD=$tmp/passwd" NSS_WRAPPER_GROUP=/etc/group)
      fi
      env "${as_named[@]}" initdb --no-sync --auth=trust --username="$PGUSER" --encoding=UTF8 --locale=C >/dev/null

      mapfile -t locales < <(definitions dump "$tmp/all" --create | grep -aE '^CREATE (DATABASE|COLLATION) ' | grep -oE '[a-z]{2,3}_[A-Z]{2}\.[-A-Za-z0-9]+' | sort -u)
      for locale in "${locales[@]}"; do
        ! command -v localedef >/dev/null || [ -z "$(env LC_ALL="$locale" locale 2>&1 >/dev/null)" ] || export LOCPATH=$tmp
      done
      for locale in ${LOCPATH:+"${locales[@]}" en_US.utf8}; do
        charset=${locale#*.}
        localedef -i "${locale%.*}" -f "${charset/utf8/UTF-8}" "$tmp/$locale" 2>&3 || true
      done

      locks=$(sed -nE 's/.*"locks": ([0-9]+).*/\1/p' "$tmp/record")
      cat >>"$PGDATA/postgresql.conf" <<CONF
      listen_addresses = ''
      unix_socket_directories = '$PGHOST'
      max_connections = 100
      max_locks_per_transaction = $((${locks:-6400} < 1000 ? 10 : ${locks:-6400} / 100))
      dynamic_shared_memory_type = mmap # /dev/shm has 64 MB in a pod.
      huge_pages = off
      fsync = off
      full_page_writes = off
      autovacuum = off
      max_wal_size = 256MB
      cron.database_name = restored
      cron.launch_active_jobs = off
      CONF
      start() {
        echo "shared_preload_libraries = '${1#,}'" >"$PGDATA/postgresql.auto.conf"
        rm -f "$tmp/server.log"
        pg_ctl -s -w -l "$tmp/server.log" start 2>/dev/null 3>&-
      }
      libraries=$({
        echo "${PRELOAD_LIBRARIES:-$(sed -nE 's/.*"preload": "((\\.|[^"\\])*)".*/\1/p' "$tmp/record")}"
        sed -nE 's/.* EXTENSION - (pg_stat_statements|pgaudit|pg_cron) $/\1/p' "$tmp/all"
      } | tr -cs 'A-Za-z0-9_$/.-' '\n' | awk 'NF && !seen[$0]++' | paste -sd,)
      loaded='' skipped=''
      if ! start "$libraries"; then
        [ -z "${PRELOAD_LIBRARIES:-}" ] ||
          fail "The test server did not start: $(grep -am1 -o 'FATAL.*' "$tmp/server.log"). Check the parameters preloadLibraries and image."
        for library in ${libraries//,/ }; do
          if start "$loaded,$library"; then
            loaded+=,$library
            pg_ctl -s -m fast stop
          else
            skipped+=", $library"
          fi
        done
        start "$loaded" || fail "The test server did not start: $(grep -am1 FATAL "$tmp/server.log")"
        skipped="The server preloads ${skipped#, }, which this image cannot load. Set the parameter image to the server's image."
        echo "$skipped"
      fi
      outcome=$skipped

      skip_absent_extensions
      cp "$tmp/warnings" "$tmp/test-warnings"
      home=postgres
      user=$(recorded user) real_mode=$(recorded mode)
      user=${user:-$PGUSER} real_mode=${real_mode:-$mode}
      export PGDATABASE=restored

      mode=exact SECONDS=0
      if grep -q ' EXTENSION - pg_cron $' "$tmp/all"; then
        sed 1q "$tmp/properties" | execute | sql postgres -v db="$PGDATABASE" -c "\\encoding $encoding"
      fi
      (restore)
      PGUSER=$user mode=$real_mode
      if [[ $mode != exact || $(sql "$PGDATABASE" <<<'SHOW is_superuser') != on ]]; then
        outcome="The dump loads, but role $user cannot restore it in mode $mode." SECONDS=0
        (
          connect
          find_foreign
          [ -z "$(foreign_table)" ] || fail "PGUSER does not own $(foreign_table). $USE_OWNER, and take a new backup."
          restore
        )
      fi
      seconds=$SECONDS outcome=$skipped

      if [ -n "${CHECK:-}" ]; then
        forget_errors
        result=$(PGCLIENTENCODING=UTF8 psql -XAtqw -P null=NULL -c "$CHECK") || fail "The check failed: $(cause)"
        [ "$result" != f ] || fail 'The check returned false. Inspect the data of this Backup.'
        [ "$result" = t ] || fail 'The check did not return true. It must return one row with one boolean.'
      fi
      echo "{\"restoreSeconds\":$seconds}" | cat - "$tmp/test-warnings" >"$log"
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
