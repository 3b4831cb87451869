# Generated from charts/minutehand/scripts by "npm run gen".
# Backs up the output of the BackupClass's dump command to S3 or another back end of rclone. See docs/backups/backups.md.
apiVersion: jobdriver.backups.cozystack.io/v1alpha1
kind: JobBackupStrategy
metadata: { name: command-s3, annotations: { kustomize.toolkit.fluxcd.io/substitute: disabled } }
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
    - dataClaim
    - path
  overridableParameters: [ encryptionSecret, capacity, database, discardExcluded ]
  artifact:
    uri: '{% unless Parameters.bucket contains ":" %}s3://{% endunless %}{{ Parameters.bucket | replace_first: ":", "://" }}/{{ BackupJob.Namespace }}/{{ BackupJob.Name }}.{{ BackupJob.UID | slice: 0, 8 }}.dump'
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
      securityContext:
        runAsUser:
          $json: |-
            {% if Parameters.dataClaim %}
            {% assign ofPod = Application.spec.template.spec.securityContext.runAsUser | default: 999 %}
            {% assign id = Application.spec.template.spec.containers[0].securityContext.runAsUser | default: ofPod %}{{ id | json }}
            {% endif %}
        runAsNonRoot:
          $json: |-
            {% if Parameters.dataClaim %}
            {% assign ofPod = Application.spec.template.spec.securityContext.runAsUser | default: 999 %}
            {% assign id = Application.spec.template.spec.containers[0].securityContext.runAsUser | default: ofPod %}{% if id == 0 %}false{% endif %}
            {% endif %}
        runAsGroup:
          $json: |-
            {% if Parameters.dataClaim %}
            {% assign ofPod = Application.spec.template.spec.securityContext.runAsGroup | default: nil %}
            {% assign id = Application.spec.template.spec.containers[0].securityContext.runAsGroup | default: ofPod %}{{ id | json }}
            {% endif %}
        fsGroup:
          $json: |-
            {% if Parameters.dataClaim %}
            {{ Application.spec.template.spec.securityContext.fsGroup | default: nil | json }}
            {% endif %}
        fsGroupChangePolicy: OnRootMismatch
      affinity:
        $json: |-
          {% if Parameters.dataClaim and Application.status.replicas > 0 %}
          { "podAffinity": { "requiredDuringSchedulingIgnoredDuringExecution": [
            { "topologyKey": "kubernetes.io/hostname", "labelSelector": {{ Application.spec.selector | json }} }
          ] } }
          {% endif %}
      volumes:
        - { name: secret, secret: { secretName: "{{ Target.Secret }}", optional: true } }
        - $json: '{% if Target.WorkloadSecret %}{"name":"workload","secret":{"secretName":"{{ Target.WorkloadSecret }}","optional":true}}{% endif %}'
        - $json: '{% if Target.BackupSecret %}{"name":"own","secret":{"secretName":"{{ Target.BackupSecret }}","optional":true}}{% endif %}'
        - $json: |-
            {% if Parameters.dataClaim %}
            { "name": "data", "persistentVolumeClaim": { "claimName": {{ Parameters.dataClaim | json }} } }
            {% endif %}
      initContainers:
        - name: dump
          image: "{{ Parameters.image }}"
          command:
            - sh
            - /scripts/command.sh
            - dump
            - $json: "{% if Format %}\"/scripts/{{ Format | replace: 'mariadb', 'mysql' }}-dump.sh\"{% endif %}"
          resources:
            requests:
              ephemeral-storage: "{% assign stored = Previous.Artifact.SizeBytes | default: 0 | times: 2 %}{{ stored | divided_by: 1048576 | ceil | plus: 256 }}Mi"
          volumeMounts:
            - { name: secret, mountPath: /secret, readOnly: true }
            - $json: '{% if Target.WorkloadSecret %}{"name":"workload","mountPath":"/workload","readOnly":true}{% endif %}'
            - $json: '{% if Target.BackupSecret %}{"name":"own","mountPath":"/own","readOnly":true}{% endif %}'
            - $json: |-
                {% if Parameters.dataClaim %}
                { "name": "data", "mountPath": "/data" }
                {% endif %}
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
            - { name: DATA_DIRECTORY, value: "{% if Parameters.dataClaim %}/data{% endif %}" }
            - name: PLAN_PATH
              value: '{{ Parameters.path | default: "" | replace: "$", "$$" }}'
            - name: FORMAT
              value: '{% if Format %}{{ Format }}{% else %}{{ Parameters.format | default: "" | replace: "$", "$$" }}{% endif %}'
            - name: COMMAND
              value: '{% unless Format %}{{ Parameters.dump | default: "" | replace: "$", "$$" }}{% endunless %}'
            - name: ATOMIC
              value: '{{ Parameters.atomic | default: "" | replace: "$", "$$" }}'
            - name: DATABASES
              value: '{{ Parameters.databases | default: "" | replace: "$", "$$" }}'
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
              value: '{% unless Parameters.bucket contains ":" %}s3://{% endunless %}{{ Parameters.bucket | replace_first: ":", "://" }}/{{ BackupJob.Namespace }}/{{ BackupJob.Name }}.{{ BackupJob.UID | slice: 0, 8 }}.dump'
            - { name: BACKUP_JOB_UID, value: "{{ BackupJob.UID }}" }
            - { name: RECORD, value: '{{ BackupJob.Record | replace: "$", "$$" }}' }
            - { name: PARAMETERS, value: '{{ Parameters | json | replace: "$", "$$" }}' }
            - name: KEY_SECRET
              value: '{{ Parameters.encryptionSecret | default: "backup-encryption" }}'
  restoreTemplate:
    spec:
      securityContext:
        runAsUser:
          $json: |-
            {% if Parameters.dataClaim %}
            {% assign ofPod = Application.spec.template.spec.securityContext.runAsUser | default: 999 %}
            {% assign id = Application.spec.template.spec.containers[0].securityContext.runAsUser | default: ofPod %}{{ id | json }}
            {% endif %}
        runAsNonRoot:
          $json: |-
            {% if Parameters.dataClaim %}
            {% assign ofPod = Application.spec.template.spec.securityContext.runAsUser | default: 999 %}
            {% assign id = Application.spec.template.spec.containers[0].securityContext.runAsUser | default: ofPod %}{% if id == 0 %}false{% endif %}
            {% endif %}
        runAsGroup:
          $json: |-
            {% if Parameters.dataClaim %}
            {% assign ofPod = Application.spec.template.spec.securityContext.runAsGroup | default: nil %}
            {% assign id = Application.spec.template.spec.containers[0].securityContext.runAsGroup | default: ofPod %}{{ id | json }}
            {% endif %}
        fsGroup:
          $json: |-
            {% if Parameters.dataClaim %}
            {{ Application.spec.template.spec.securityContext.fsGroup | default: nil | json }}
            {% endif %}
        fsGroupChangePolicy: OnRootMismatch
      affinity:
        $json: |-
          {% if Parameters.dataClaim and Application.status.replicas > 0 %}
          { "podAffinity": { "requiredDuringSchedulingIgnoredDuringExecution": [
            { "topologyKey": "kubernetes.io/hostname", "labelSelector": {{ Application.spec.selector | json }} }
          ] } }
          {% endif %}
      volumes:
        - { name: secret, secret: { secretName: "{{ Target.Secret }}", optional: true } }
        - $json: '{% if Target.WorkloadSecret %}{"name":"workload","secret":{"secretName":"{{ Target.WorkloadSecret }}","optional":true}}{% endif %}'
        - $json: '{% if Target.BackupSecret %}{"name":"own","secret":{"secretName":"{{ Target.BackupSecret }}","optional":true}}{% endif %}'
        - $json: |-
            {% if Parameters.dataClaim %}
            { "name": "data", "persistentVolumeClaim": { "claimName": {{ Parameters.dataClaim | json }} } }
            {% endif %}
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
            - { name: EXTENSION, value: dump }
            - { name: SIZE, value: '{{ Backup.Artifact.SizeBytes | default: "" }}' }
            - name: KEY_SECRET
              value: '{{ Parameters.encryptionSecret | default: "backup-encryption" }}'
      containers:
        - name: restore
          image: "{{ Parameters.image }}"
          command:
            - sh
            - /scripts/command.sh
            - restore
            - $json: "{% if Format %}\"/scripts/{{ Format | replace: 'mariadb', 'mysql' }}-restore.sh\"{% endif %}"
          resources:
            requests:
              ephemeral-storage: "{% assign stored = Backup.Artifact.SizeBytes | default: 0 | times: 2 %}{{ stored | divided_by: 1048576 | ceil | plus: 64 }}Mi"
          volumeMounts:
            - { name: secret, mountPath: /secret, readOnly: true }
            - $json: '{% if Target.WorkloadSecret %}{"name":"workload","mountPath":"/workload","readOnly":true}{% endif %}'
            - $json: '{% if Target.BackupSecret %}{"name":"own","mountPath":"/own","readOnly":true}{% endif %}'
            - $json: |-
                {% if Parameters.dataClaim %}
                { "name": "data", "mountPath": "/data" }
                {% endif %}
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
            - { name: DATA_DIRECTORY, value: "{% if Parameters.dataClaim %}/data{% endif %}" }
            - name: PLAN_PATH
              value: '{{ Parameters.path | default: "" | replace: "$", "$$" }}'
            - name: FORMAT
              value: '{% if Format %}{{ Format }}{% else %}{{ Parameters.format | default: "" | replace: "$", "$$" }}{% endif %}'
            - name: COMMAND
              value: '{% unless Format %}{{ Parameters.restore | default: "" | replace: "$", "$$" }}{% endunless %}'
            - name: ATOMIC
              value: '{{ Parameters.atomic | default: "" | replace: "$", "$$" }}'
            - name: DATABASE
              value: '{{ Parameters.database | default: "" | replace: "$", "$$" }}'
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
            - { name: EXTENSION, value: dump }
            - { name: SIZE, value: '{{ Backup.Artifact.SizeBytes | default: "" }}' }
            - name: KEY_SECRET
              value: '{{ Parameters.encryptionSecret | default: "backup-encryption" }}'
      containers:
        - name: verify
          image: "{{ Parameters.image }}"
          command:
            - sh
            - /scripts/command.sh
            - test
            - $json: "{% if Format %}\"/scripts/{{ Format | replace: 'mariadb', 'mysql' }}-test.sh\"{% endif %}"
          resources:
            requests:
              ephemeral-storage: "{% assign stored = Backup.Artifact.SizeBytes | default: 0 | times: 2 %}{{ Backup.Artifact.DataBytes | default: stored | times: 2 | plus: stored | divided_by: 1048576 | ceil | plus: 384 }}Mi"
          volumeMounts: [ { name: passwd, mountPath: /etc/passwd, subPath: passwd, readOnly: true } ]
          env:
            - { name: CHECK, value: '{{ Verify.Check | replace: "$", "$$" }}' }
            - name: FORMAT
              value: '{% if Format %}{{ Format }}{% else %}{{ Parameters.format | default: "" | replace: "$", "$$" }}{% endif %}'
            - name: COMMAND
              value: '{% unless Format %}{{ Parameters.test | default: "" | replace: "$", "$$" }}{% endunless %}'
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
            - { name: EXTENSION, value: dump }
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
      #!/bin/sh
      export UNKNOWN_CAPACITY="The capacity of the server is unknown, so its free space is not checked. To have it checked, pass --parameter capacity with the size of its volumes."

      read_capacity() {
        set -- "${REQUESTED_CAPACITY:-${CAPACITY:-${PLAN_CAPACITY:-}}}"
        stated_capacity=$([ -z "$1" ] || printf '%s\n' "$1" | awk '
          NR > 1 || !/^[0-9]+(\.[0-9]+)?([kKMGTP]i?)?B?$/ { exit 1 }
          { bytes = $0 + 0
            if (match(toupper($0), /[KMGTP]/))
              for (power = index("KMGTP", toupper(substr($0, RSTART, 1))); power > 0; power--) bytes *= index($0, "i") ? 1024 : 1000
            printf "%.0f\n", bytes }') ||
          fail "The capacity \"$1\" is not a size. Give the size of the server's volumes, such as 20Gi."
        export stated_capacity declared_capacity="${DECLARED_CAPACITY:-}" declared_log_capacity="${DECLARED_LOG_CAPACITY:-}"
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
    command.sh: |
      #!/bin/sh
      set -eu
      . "${0%/*}/connection.sh"
      . "${0%/*}/contents.sh"
      . "${0%/*}/capacity.sh"
      step=$1 script=${2:-} outcome=
      case ${FORMAT:-} in mariadb | mysql) engine=mysql ;; *) engine=other ;; esac
      log=${TERMINATION_LOG:-/dev/termination-log}
      UNCHANGED='The target was not changed.'
      PARTLY='The restore is not atomic, so the target may be partly restored. Run it again.'

      fail() {
        printf '%.600s%s\n' "$1" "${outcome:+ $outcome}" | tee "$log" >&2
        exit 1
      }

      [ "$step" != restore ] || outcome=$UNCHANGED
      [ -n "$script${COMMAND:-}" ] || fail "The BackupClass has no parameter $step. Set it to a shell command."
      [ -z "${DATABASE:-}" ] || { [ -n "$script" ] && [ "$engine" = mysql ]; } || printf %s "${COMMAND:-}" | grep -qE '[$][{]?DATABASE([^A-Za-z0-9_]|$)' ||
        fail 'The restore command of this Backup cannot select a database. Remove the parameter database to restore everything.'
      shell=$(command -v bash || echo sh) options='-eo pipefail'
      if ! "$shell" -c 'set -o pipefail' 2>/dev/null; then
        options=-e
        ! printf %s "${COMMAND:-}" | sed 's/||//g' | grep -q '|' ||
          fail "The shell of this image cannot detect a failure inside a pipeline. Use an image with bash, or temporary files in the command $step."
      fi

      if ! has_own_secret; then
        find_login
        export DB_HOST DB_PORT DB_USER DB_PASSWORD DB_NAME
      fi
      export DB_CA_FILE="${DB_CA_FILE-$(ca_file)}"
      [ "$step" != restore ] || read_capacity
      if [ -n "${DATA_DIRECTORY:-}" ]; then
        case /${PLAN_PATH:-}/ in */../*) fail "$ANNOTATION.path must not contain '..'." ;; esac
        export DATA_PATH="$DATA_DIRECTORY/${PLAN_PATH:-}"
      fi

      export DUMP="$PWD/dump" TERMINATION_LOG="$log"
      if [ -n "$script" ]; then set -- "$script"; else set -- -c "$COMMAND"; fi
      mkdir -p scratch
      run() {
        (cd scratch && HOME=$PWD exec "$shell" $options "$@") 2>errors
      }
      status=0 began=$(date +%s)
      if [ "$step" = dump ]; then
        run "$@" >partial </dev/null || status=$?
      else
        [ "$step" != restore ] || [ "${ATOMIC:-}" = true ] || outcome=$PARTLY
        [ "$step" != restore ] || echo "The restore was interrupted. Run it again." >"$log"
        run "$@" <dump || status=$?
      fi
      cat errors >&2
      if [ "$status" != 0 ]; then
        case $step$status in restore137 | restore143) exit "$status" ;; esac
        cause=$(sed -E '/^(warning|note): /d; /^[[:space:]]*$/d' errors | tail -n 3 | tr '\n' ' ' | tail -c 550 | sed 's/[. ]*$//')
        [ "$step$status" != restore99 ] || { outcome=$UNCHANGED && fail "${cause:-The restore command has rejected the Backup}."; }
        [ "$step$status" != restore98 ] || { outcome='' && fail "${cause:-The restore command has failed}."; }
        [ -z "$script" ] || [ -z "$cause" ] || fail "$cause."
        fail "The $step command exited with $status${cause:+: $cause}."
      fi
      rm -rf scratch

      case $step in
        dump)
          [ -s partial ] || fail 'The dump command printed nothing. It must write the dump to standard output.'
          mv partial dump
          [ -n "$script" ] || [ "${ATOMIC:-}" = true ] || echo 'note: A restore is not atomic: if it fails, the target can be partly restored.'
          ;;
        test) printf '{"restoreSeconds":%d}\n' $(($(date +%s) - began)) ;;
      esac >"$log"
      sed -nE '/^(warning|note): /p' errors | cut -c -500 | head -n 7 >>"$log"
    connection.sh: |
      #!/bin/sh

      ANNOTATION=minutehand.dev/parameter

      has_own_secret() { [ -z "${SECRET_DIRECTORY:-}" ] || env | grep -q '^OWN_'; }

      secret_keys() (cd "$SECRET_DIRECTORY" 2>/dev/null && for key in *; do [ ! -e "$key" ] || printf ' %s' "$key"; done)

      first_value() ( # SOURCES
        IFS=,
        for source in $1; do
          case $source in
            =*) printf %s "${source#=}" && exit ;;
            @*) value=$(printenv "${source#@}") || true ;;
            *) value=$(cat "$SECRET_DIRECTORY/$source" 2>/dev/null) || true ;;
          esac
          [ -z "$value" ] || { printf %s "$value" && exit; }
        done
        exit 1
      )

      ca_file() {
        local directory="${SECRET_DIRECTORY:-}"
        if has_own_secret; then directory=${BACKUP_DIRECTORY:-/nonexistent}; fi
        [ ! -s "$directory/ca.crt" ] || echo "$directory/ca.crt"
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
        [ -z "${PLAN_PASSWORD_KEY:-}" ] || what="no key $PLAN_PASSWORD_KEY"
        fail "Secret $SECRET has $what. Set the Plan's annotation $ANNOTATION.passwordKey to one of:$(secret_keys)."
      }

      read_address() {
        : "${DB_HOST:=$(first_value host,PGHOST,=)}" "${DB_PORT:=$(first_value port,PGPORT,=)}"
        : "${DB_NAME:=$(first_value dbname,PGDATABASE,=)}"
      }

      resolves() { getent hosts "$1.$NAMESPACE.svc" >/dev/null 2>&1; }

      use_default_address() {
        if [ -n "${CANDIDATES:-}" ]; then
          fail "The Services $CANDIDATES may lead to different servers. Name one in the Plan's annotation $ANNOTATION.service."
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
        [ -z "${PLAN_SERVICE:-}" ] || : "${DB_PORT:=${SERVICE_PORT:-}}"
        [ -n "$DB_HOST" ] || use_default_address
      }

      find_primary_pod() { # COMMAND, which gets a host and a port
        local pod
        [ -n "${PODS:-}" ] || return 1
        case $DB_HOST in "$SERVICE" | "$SERVICE.$NAMESPACE" | "$SERVICE.$NAMESPACE.svc"*) ;; *) return 1 ;; esac
        for pod in $PODS; do
          if "$1" "$pod.$NAMESPACE.svc" "$POD_PORT" >/dev/null 2>&1; then
            DB_HOST=$pod.$NAMESPACE.svc DB_PORT=$POD_PORT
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
      #!/bin/sh
      export CONTENTS="${CONTENTS:-$PWD/contents}"

      record() { printf '%s %s\n' "$1" "$(printf %s "$2" | tr '\n' ' ')" >>"$CONTENTS"; } # KIND TEXT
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
    mysql-archive.sh: |
      
      read_dump() {
        gzip -d <"$DUMP" | sed G | fold -b -w 262144 | awk -v OFS='\t' -v engine="${engine:-}" '
          { line = $0; while ((getline piece) > 0 && piece != "") line = line piece; $0 = line }
          /^DELIMITER ;;?$/ { code = $2 == ";;" }
          !code && /^-- Current Database: `/ {
            name = substr($0, 22); db = substr(name, 2, length(name) - 2); gsub(/``/, "`", db)
            skip = ENVIRON["DATABASE"] != "" && ENVIRON["DATABASE"] "" != db
            if (db == "mysql" && !skip && !ENVIRON["SYSTEM"]) { skip = 1; print "" >"has-system" }
          }
          skip { next }
          { row = !code && /^(INSERT INTO |\()/ }
          '"$1"
      }

      scan_dump() {
        read_dump '
          function list(kind, text) { if (!seen[kind, text]++) print kind, text }
          row {
            statement = (/^I/ ? 0 : statement) + length($0) + 1; if (statement > longest) longest = statement
            text += length($0); overhead += (1 + gsub(/\),\(/, "")) * 20 * (1 + keys); next
          }
          db == "" && sub(/^-- minutehand /, "") { sub(/ /, "\t"); print }
          db == "" && /^-- Server version/ { list("engine", /MariaDB/ ? "mariadb" : "mysql") }
          !code && /^\/\*!40000 DROP DATABASE / { list("replaces", db) }
          db == "" { next }
          { list("database", db) }
          /^(CREATE|\/\*!500|\/\*!501)/ && match($0, /DEFINER=[`"][^`"]*[`"](@[`"][^`"]*[`"])?/) {
            definer = substr($0, RSTART + 8, RLENGTH - 8); gsub(/"/, "`", definer); list("definer", definer)
            if (match($0, / (TRIGGER|FUNCTION|PROCEDURE|EVENT) /)) list("kind", db OFS substr($0, RSTART + 1, RLENGTH - 2))
          }
          /^\/\*!50(003|106) DROP (FUNCTION|PROCEDURE|PACKAGE|EVENT)/ { sub(/;;$/, ";"); list("drop", db OFS $0) }
          /^\/\*!50003 SET time_zone += \047[A-Za-z]/ { list("zone", $5) }
          !code && /^CREATE TABLE / { keys = 0; overhead += 114688 }
          !code && /^  ([A-Z]+ )?KEY [`"]/ { keys++ }
          END { printf "longest\t%.0f\ntext\t%.0f\noverhead\t%.0f\n", longest, text, overhead }' >contents 2>error ||
          fail "The dump cannot be read: $(cause)"
        mapfile -t names < <(listed database)
        [ ${#names[@]} != 0 ] || [ -f has-system ] || [ -z "${DATABASE:-}" ] || fail "The Backup has no database $DATABASE"
      }
      has_whole_databases() { listed replaces | grep . >/dev/null || [ -n "$(listed account)" ]; }
      load_as_written() { SYSTEM=1 read_dump '{ print }' | client 2>error; }
      listed() { # KIND [DATABASE]
        KEY=$1$'\t'${2:+$2$'\t'} awk 'index($0, ENVIRON["KEY"]) == 1 { print substr($0, length(ENVIRON["KEY"]) + 1) }' contents
      }

      statements() {
        read_dump '
          function print_defaults(   parts, count, i, bare, inside, column) {
            count = split(substr($0, 2, length($0) - 3), parts, ",")
            for (i = 1; i <= count; i++) {
              if (!inside) column++
              if (!(column in generated)) printf "%s%s", (i > 1 ? "," : "("), parts[i]
              else if (!inside) printf "%sDEFAULT", (i > 1 ? "," : "(")
              bare = parts[i]; gsub(/\\./, "", bare); inside = (inside + gsub(/\047/, "", bare)) % 2
            }
            print substr($0, length($0) - 1)
          }
          row && rejected && /^INSERT/ && (at = index($0, " VALUES (")) { print substr($0, 1, at + 6); $0 = substr($0, at + 8) }
          row { if (rejected && /^\(.*\)[,;]$/) print_defaults(); else print; next }
          !code && /^CREATE TABLE / { columns = rejected = 0; split("", generated) }
          !code && /^  `/ && ++columns && / GENERATED ALWAYS AS / && engine != ENVIRON["FORMAT"] { generated[columns] = rejected = 1 }
          !code && /^(\/\*!40000 DROP DATABASE|LOCK TABLES) / { next }
          !code && sub(/^CREATE DATABASE \/\*!32312 IF NOT EXISTS\*\//, "ALTER DATABASE") { print "/*M!100500 ALTER DATABASE " name " COMMENT \047\047 */;" }
          ENVIRON["STANDS_FOR"] != "" && (at = index($0, own = "DEFINER=" ENVIRON["STANDS_FOR"])) {
            $0 = substr($0, 1, at + 7) "CURRENT_USER" substr($0, at + length(own))
          }
          { print }'
      }
    mysql-common.sh: |
      export LC_ALL=C MYSQL_PWD=${DB_PASSWORD:-}

      OWN=minutehand_restore JOURNAL=minutehand_restore
      IS_OWN="left(table_name, ${#OWN}) = '$OWN'"
      SETTINGS='max_allowed_packet|lower_case_table_names|log_bin|log_bin_trust_function_creators|binlog_format|sql_mode|secure_timestamp'
      SETTINGS+='|innodb_(page_size|strict_mode|default_row_format|force_primary_key)|sql_require_primary_key|explicit_defaults_for_timestamp'

      . "${0%/*}/connection.sh"
      . "${0%/*}/mysql-tls.sh"
      options=(--default-character-set=utf8mb4 --max-allowed-packet=1G) quiet=()
      if [ "$FORMAT" = mariadb ]; then
        quiet=(--skip-print-query-on-error)
      else
        options+=(--get-server-public-key)
      fi

      fail() {
        echo "$1" >&2
        exit 1
      }
      . "${0%/*}/mysql-session.sh"
      ANY_KEY='/*!80400 , restrict_fk_on_non_standard_key = 0 */'
      SESSION="SET NAMES utf8mb4, sql_mode = '', autocommit = 1, foreign_key_checks = 0, group_concat_max_len = 1073741824,
        lock_wait_timeout = ${LOCK_TIMEOUT_SECONDS:-30} /*M!100304 , system_versioning_alter_history = KEEP */ $ANY_KEY;"
      sql() { { echo "$SESSION" && use_database && if [ $# = 0 ]; then cat; else printf '%s\n' "$1"; fi; } | client --raw; }
      use_database() { [ -z "${db:-}" ] || echo "USE $(identifier "$db");"; }
      identifier() { printf '`%s`' "${1//\`/\`\`}"; }
      literal() { printf "convert(from_base64('%s') USING utf8mb4)" "$(printf %s "$1" | base64 -w0)"; }
      quoted() { printf "concat('\`', replace(%s, '\`', '\`\`'), '\`')" "$1"; }
      cause() { { grep -a ^ERROR error || tail -n 1 error; } | sed -E '1!d; s/ \([0-9A-Z]{5}\)( at line [0-9]+)?//; s/\.$//' | cut -c -220; }

      connect() {
        if find_primary_pod is_primary_at; then set_host "$DB_HOST"; fi
        if ! choose_server 2>error && ! { grep -q '^ERROR 2026' error && try_other_names; }; then
          if [ -n "${DB_CA_FILE:-}" ] && grep -q '^ERROR 2026' error; then fail "$(cause). $(tls_advice)"; fi
          grep -q '^ERROR 1045' error || fail "$(cause)"
          fail "$(cause). $(login_advice)"
        fi
        read_account
      }

      read_account() {
        local answer
        answer=$(sql 'SELECT version(), current_user()' 2>error) || fail "$(cause)"
        account=${answer#*$'\t'} engine=mysql
        account=$(identifier "${account%@*}")@$(identifier "${account##*@}")
        [[ $answer != *MariaDB*$'\t'* ]] || engine=mariadb
        [ "$FORMAT $engine" != 'mysql mariadb' ] || fail 'The server is MariaDB. Use the class mariadb for it.'
        [ $engine = mariadb ] || SESSION+=' /*!80003 SET information_schema_stats_expiry = 0 */;'
        sql 'SHOW GRANTS' | sed -nE 's/^GRANT ([A-Z_, ]+) ON ((\*|`([^`]|``)+`)\.\*) TO .*/\1\t\2/p' >grants
      }

      may() {
        local list level
        while IFS=$'\t' read -r list level; do
          [[ ,${list//, /,}, == *,"$1",* || $list == 'ALL PRIVILEGES' ]] || continue
          [ "$level" != '*.*' ] || return 0
          [[ $# == 1 || "$(identifier "$2").*" != $(sed 's/[][*?]/\\&/g; s/%/*/g; s/\\_/\n/g; s/_/?/g; s/\n/_/g' <<<"$level") ]] || return 0
        done <grants
        return 1
      }

      is_half_restored() { [ "$(sql "SELECT count(*) FROM information_schema.tables WHERE table_schema = database() AND table_name = '$JOURNAL'")" = 1 ]; }
      put_back_command() { printf "%s -Nre 'SELECT script FROM %s' %q | %s -c --binary-mode %q" "$engine" $JOURNAL "$1" "$engine" "$1"; }
      replica_status() { client --column-names --vertical <<<"SHOW $([ "$engine" = mysql ] && echo REPLICA || echo ALL SLAVES) STATUS"; }
    mysql-dump.sh: |
      . "${0%/*}/contents.sh"
      . "${0%/*}/mysql-common.sh"

      fact() { sed "s/^/-- minutehand $1 /" >>facts; }

      lacks() { for kind; do printf '%s\t%s\n' "$db" "$kind"; done | fact lacks; }

      select_databases() {
        local name
        sql 'SHOW DATABASES' | sed -E '/^(mysql|sys|(information|performance)_schema|lost\+found|#mysql50#.*)$/d' >visible
        if [ "${DATABASES:-*}" = '*' ]; then
          cp visible names
          may SELECT || may 'SHOW DATABASES' ||
            record uncertain "The user $DB_USER cannot see whether the server has other databases. Name those to back up in the Plan's parameter databases, or back up as root."
        else
          tr , '\n' <<<"$DATABASES" | sed 's/^ *//; s/ *$//; /^$/d' | awk '!seen[$0]++' >names
          while IFS= read -r name; do grep -qxFe "$name" names || record excluded "database $name"; done <visible
        fi
        mapfile -t names <names
        [ ${#names[@]} != 0 ] || fail "The server has no database that the user $DB_USER can see"
      }

      check_replica() {
        local lag signs="'Slave_running', 'Com_change_master', 'Com_change_replication_source'"
        if ! replica_status >replica 2>error; then
          local advice
          advice="Grant $([ "$engine" = mysql ] && echo REPLICATION CLIENT || echo SLAVE MONITOR) to the user $DB_USER."
          sql "SELECT @@read_only /*M! OR @@gtid_slave_pos <> '' */; SHOW GLOBAL STATUS WHERE variable_name IN ($signs)" >replica
          if grep -qvwE '0|OFF' replica; then
            record uncertain "The server may be a replica, and its lag cannot be read. $advice"
          else
            record unchecked "The state of replication was not read. $advice"
          fi
          return
        fi
        lag=$(sed -nE 's/^ *Seconds_Behind_(Master|Source): ([0-9]+)$/\2/p' replica | sort -n | tail -n 1)
        [ -z "$lag" ] || record lagSeconds "$lag"
        if grep -qE '^ *(Slave|Replica)_(IO|SQL)_Running: [^Y]' replica; then
          record stale 'The server is a replica that has stopped replicating. Repair it, or back up the primary. If it is the primary now, run RESET REPLICA ALL.'
        elif [ "${lag:-0}" -gt 60 ]; then
          record stale "The server is a replica that was $lag seconds behind. Let it catch up, or back up the primary."
        fi
      }

      check_whole() {
        ! is_half_restored ||
          fail "A restore of $db is running or was interrupted. Let it finish, run it again, or put the old data back with: $(put_back_command "$db")"
      }

      check_privileges() {
        local kinds='' grant=''
        may SELECT "$db" || kinds+=', tables' grant+=', SELECT'
        may TRIGGER "$db" || kinds+=', triggers' grant+=', TRIGGER'
        may EVENT "$db" || kinds+=', events' grant+=', EVENT' flags+=(--skip-events)
        lacks ${kinds//,/}
        [ -z "$kinds" ] || record uncertain "Any ${kinds#, } of $db may be left out. Grant ${grant#, } on it to the user $DB_USER."
        grant=$([ "$engine" = mysql ] && echo 'SHOW_ROUTINE on *.*' || echo 'SELECT on mysql.proc')
        kinds=$(sql 'SELECT min(routine_name) FROM information_schema.routines WHERE routine_schema = database() AND routine_definition IS NULL')
        if [ "$kinds" != NULL ]; then
          flags+=(--skip-routines)
          record missing "All routines are left out, because the user $DB_USER cannot read $db.$kinds. Back up as root. Or grant it $grant, and restore as root."
        elif ! { may SELECT || may SHOW_ROUTINE || may EXECUTE "$db" || may 'ALTER ROUTINE' "$db" || sql 'DO (SELECT count(body) FROM mysql.proc)' 2>error; }; then
          lacks routines
          record uncertain "Any routines of $db may be left out. Grant $grant to the user $DB_USER."
        fi
      }

      check_history() {
        local table
        table=$(sql "SELECT table_name $TABLES AND table_type = 'SYSTEM VERSIONED' LIMIT 1")
        [ -n "$table" ] || return 0
        if [[ $("$dumper" --help) == *--dump-history* ]] && [ "$(sql "DO @@system_versioning_insert_history; SELECT count(*) FROM information_schema.columns
          WHERE table_schema = database() AND generation_expression = 'ROW START' AND data_type = 'bigint'" 2>error)" = 0 ]; then
          flags=(--dump-history "${flags[@]}")
        else
          flags+=(--loose-skip-dump-history)
          record missing "The history of system-versioned tables, such as $db.$table, is left out. It needs MariaDB 10.11, and versioning by time in all tables."
        fi
      }

      check_floats() {
        local column
        column=$(sql "SELECT concat(table_name, '.', column_name) FROM information_schema.columns
          WHERE table_schema = database() AND data_type = 'float' AND numeric_scale IS NULL LIMIT 1")
        [ -z "$column" ] || record unchecked "The dump rounds FLOAT columns, such as $db.$column, to six digits. Use DOUBLE for values with more."
      }

      TABLES='FROM information_schema.tables t WHERE table_schema = database()'
      dumper=mariadb-dump flags=() total=0 dumped=0
      [ "$FORMAT" = mariadb ] || dumper=mysqldump flags=(--set-gtid-purged=OFF --column-statistics=0)
      connect
      [ "$engine" = "$FORMAT" ] || echo "warning: The server is MySQL, but this class dumps and tests with MariaDB's programs. Use the class mysql." >&2
      select_databases
      check_replica
      fact account <<<"$account"
      fact grant <grants
      sql 'SHOW GLOBAL VARIABLES' | grep -E "^($SETTINGS)"$'\t' | fact setting
      for db in "${names[@]}"; do
        if ! size=$(sql "SELECT coalesce(sum(data_length + index_length), 0) $TABLES" 2>error); then
          if [ "${DATABASES:-*}" != '*' ] || ! grep -q '^ERROR 1044' error; then fail "$(cause). The user $DB_USER sees the databases $(paste -sd, visible | cut -c -200)"; fi
          record missing "The user $DB_USER cannot read the database $db. Back up as root, or name those to back up in the Plan's parameter databases."
          continue
        fi
        check_whole
        check_privileges
        check_history
        check_floats
        [ "$engine" = "$FORMAT" ] || [ -z "$(sql 'SELECT 1 FROM information_schema.triggers WHERE trigger_schema = database() AND action_order > 1')" ] ||
          record uncertain "MariaDB's dump program may lose the order of the triggers of $db on MySQL. Use the class mysql."
        record databases "$db"
        readable[dumped++]=$db total=$((total + size))
        fact size <<<"$size"$'\t'"$db"
        sql "SELECT concat('warning: ', table_schema, '.', table_name, ' uses ', engine, ', so its dump is consistent only if nothing writes to it.')
          $TABLES AND t.engine IN (SELECT engine FROM information_schema.engines WHERE transactions = 'NO') LIMIT 1" >&2
        mapfile -t -O ${#flags[@]} flags < <(sql "SELECT concat('--ignore-table=', table_schema, '.', table_name) $TABLES AND $IS_OWN")
      done
      [ $dumped != 0 ] || fail "The user $DB_USER cannot read any database"
      for db in "${readable[@]}"; do
        [[ " ${flags[*]} " != *' --skip-routines '* ]] || lacks routines
        [[ " ${flags[*]} " != *' --skip-events '* ]] || lacks events
      done
      for kind in views triggers routines events; do
        echo "SELECT DISTINCT definer FROM information_schema.$kind WHERE hex(definer) NOT IN (SELECT hex(concat(user, '@', host)) FROM mysql.user);"
      done | db='' sql 2>error | fact orphan || true
      echo "$total" >../data-bytes
      echo 'note: Users and grants are not included.' >&2

      run_dump "$dumper" --single-transaction --routines --events --no-tablespaces "${flags[@]}" \
        --skip-add-locks --add-drop-database --databases -- "${readable[@]}"
      cat dump.gz
      for db in "${readable[@]}"; do check_whole; done
    mysql-journal.sh: |
      DRAFT=${OWN}_draft PROBE=${OWN}_probe
      TABLES='FROM information_schema.tables WHERE table_schema = database()'
      IS_ASIDE="table_name LIKE '$OWN\_old\_%'"
      ASIDE="concat('${OWN}_old_', left(sha2(table_name, 256), 16))"
      NAME=$(quoted table_name)
      CONSTRAINTS="FROM information_schema.table_constraints WHERE table_schema = database()
        AND (constraint_type = 'FOREIGN KEY' OR constraint_type = 'CHECK' AND version() NOT LIKE '%MariaDB%')"
      PROGRAMS="FROM (SELECT routine_type kind, $(quoted routine_name) name, 0 place FROM information_schema.routines WHERE hex(routine_schema) = hex(database())
        UNION ALL SELECT 'EVENT', $(quoted event_name), 0 FROM information_schema.events WHERE hex(event_schema) = hex(database())
        UNION ALL SELECT 'TRIGGER', $(quoted trigger_name), action_order FROM information_schema.triggers WHERE event_object_schema = database()) p"

      lacks() { grep -qx "$1" < <(listed lacks "$db"); } # routines|events|triggers|tables
      keeps() { # KIND
        local words='FUNCTION|PROCEDURE|PACKAGE'
        case $1 in events) words=EVENT ;; routines) ;; *) return 1 ;; esac
        lacks "$1" && ! grep -qE " DROP ($words) " < <(listed drop "$db")
      }
      programs() {
        local replaced="kind = 'TRIGGER' OR name = '\`$PROBE\`'"
        keeps events || replaced+=" OR kind = 'EVENT'"
        keeps routines || replaced+=" OR kind <> 'EVENT'"
        echo "$PROGRAMS WHERE $replaced ORDER BY kind, place"
      }

      dynamic() { printf "SET @s = coalesce((%s), 'DO 0'); PREPARE s FROM @s; EXECUTE s;\n" "$1"; }
      drop_tables() { # CONDITION
        dynamic "SELECT concat('DROP VIEW ', group_concat($NAME)) $TABLES AND table_type = 'VIEW' AND $1"
        dynamic "SELECT concat('DROP TABLE ', group_concat($NAME)) $TABLES AND table_type <> 'VIEW' AND $1"
      }
      in_mode() { sed -E "s/^(\/\*!50003 )?(DROP|SHOW CREATE) PACKAGE .*/SET sql_mode = ORACLE; & SET sql_mode = '';/"; }
      drop_programs() { sql "SELECT concat('DROP ', kind, ' IF EXISTS ', name, ';') $(programs)" | in_mode; }

      save_constraints() {
        local line table name keep version='!'
        [ "$engine" = mysql ] || version='M!100502'
        sql "SELECT DISTINCT concat('SHOW CREATE TABLE ', $NAME, ';') $CONSTRAINTS" | sql | while IFS= read -r line; do
          if [[ $line == *$'\tCREATE TABLE '* ]]; then
            table=${line%%$'\t'*} keep=''
          elif [[ $line =~ ^\ \ KEY\ (\`([^\`]|\`\`)+\`) ]]; then
            keep+="/*$version RENAME INDEX ${BASH_REMATCH[1]} TO ${BASH_REMATCH[1]}, */ "
          elif [[ ${line%,} =~ ^\ \ CONSTRAINT\ \`(([^\`]|\`\`)+)\`\ (.*) ]]; then
            name=${BASH_REMATCH[1]//\`\`/\`}
            [[ $engine == mysql || ${BASH_REMATCH[3]} == FOREIGN* ]] || continue
            echo "CREATE TABLE $PROBE LIKE $(identifier "$table"); ALTER TABLE $PROBE $keep ADD ${BASH_REMATCH[3]}; DROP TABLE $PROBE;" >&3
            dynamic "SELECT if(count(*), NULL, $(literal "ALTER TABLE $(identifier "$table") $keep ADD ${line%,}")) $CONSTRAINTS
              AND hex(concat(table_name, '.', constraint_name)) = hex($(literal "$table.$name"))"
          fi
        done
      }
      save_programs() {
        local kind table field text probe context
        {
          use_database
          echo 'SET character_set_results = binary;'
          sql "SELECT concat('SELECT ', quote(kind), ';\nSHOW CREATE ', kind, ' ', name, ';') $(programs)" | in_mode
        } | client | tr '\t' '\037' |
          while read -r kind && IFS=$'\037' read -ra field; do
            context="sql_mode = '${field[1]}'"
            [ "$kind" != EVENT ] || context+=", time_zone = '${field[2]}'" field=("${field[@]:0:2}" "${field[@]:3}")
            context+=", character_set_client = ${field[3]}, collation_connection = ${field[4]}"
            printf -v text %b "${field[2]}"
            [[ $text == CREATE* ]] || fail "The user $DB_USER cannot read the routine $db.${field[0]}, so it could not put it back. $AS_ROOT"
            echo "ALTER DATABASE COLLATE ${field[5]};"
            program "$context" "$text"
            [[ $text =~ ^CREATE(\ DEFINER=([\`\"][^\`\"]*[\`\"]@?)+)? ]]
            probe="${BASH_REMATCH[0]} $kind $PROBE"
            case $kind in
              TRIGGER)
                table=$(sql "SELECT action_timing, event_manipulation, $(quoted event_object_table) FROM information_schema.triggers
                  WHERE event_object_schema = database() AND hex(trigger_name) = hex($(literal "${field[0]}"))")
                [[ ${text^^} =~ FOR[[:space:]]+EACH[[:space:]]+ROW.* ]]
                echo "CREATE TABLE $PROBE LIKE ${table##*$'\t'};"
                program "$context" "$probe ${table%$'\t'*} ON $PROBE ${text: -${#BASH_REMATCH[0]}}"
                echo "DROP TABLE $PROBE;"
                ;;
              FUNCTION | PROCEDURE)
                program "$context" "${text/ $kind ?"${field[0]}"?/ $kind $PROBE}"
                echo "DROP $kind $PROBE;"
                ;;
              EVENT) echo "$probe ON SCHEDULE EVERY 1 DAY DISABLE DO DO 0; DROP EVENT $PROBE;" ;;
            esac >&3
          done
      }
      program() { printf "SET %s;\nDELIMITER ;;;;\n%s\n;;;;\nDELIMITER ;\nSET NAMES utf8mb4, sql_mode = '';\n" "$1" "$2"; }

      routine_grants() {
        sql "SELECT concat('GRANT ', replace(proc_priv, 'Grant', 'GRANT OPTION'), ' ON ', p.routine_type, ' ', $(quoted db), '.', $(quoted p.routine_name),
            ' TO ', quote(user), if(host = '', '', concat('@', quote(host))), ';')
          FROM mysql.procs_priv p JOIN information_schema.routines r ON hex(concat(routine_schema, '.', lower(r.routine_name), r.routine_type))
            = hex(concat(db, '.', lower(p.routine_name), p.routine_type)) WHERE hex(db) = hex(database()) AND proc_priv <> ''" 2>/dev/null || true
      }

      put_back_script() {
        local count back
        count=$(sql "SELECT count(*) $TABLES AND NOT $IS_OWN")
        back=$(sql "SELECT coalesce(concat('RENAME TABLE ', group_concat($ASIDE, ' TO ', $NAME)), 'DO 0') $TABLES AND NOT $IS_OWN")
        echo "$SESSION SET lock_wait_timeout = 600, @aside = (SELECT count(*) = $count $TABLES AND $IS_ASIDE); DO (SELECT 1 FROM $JOURNAL);"
        dynamic "SELECT if(count(*) IN (0, $count), NULL, 'DO \`Some old tables are gone. Rename the others back by hand\`') $TABLES AND $IS_ASIDE"
        drop_tables "@aside AND NOT $IS_OWN"
        listed drop "$db" | in_mode
        drop_programs
        dynamic "SELECT if(@aside, $(literal "$back"), NULL)"
        save_constraints
        save_programs
        routine_grants | tee -a routine-grants
        sql "SELECT concat('ALTER DATABASE COLLATE ', default_collation_name /*M!100500 , ' COMMENT ', quote(schema_comment) */, ';')
          FROM information_schema.schemata WHERE schema_name = database()"
        echo "DROP VIEW $JOURNAL;"
      }

      draft_journal() {
        local in
        put_back_script >script 3>rehearsal
        sql <rehearsal 2>error || fail "The present contents of $db could not be put back after a failure: $(cause). $(advice 'Repair or drop that object.')"
        sql "CREATE SQL SECURITY INVOKER VIEW $DRAFT AS SELECT from_base64('$(base64 -w0 script)') AS script"
        [ "$(sql "SELECT script FROM $DRAFT")" = "$(<script)" ] || fail "The server cannot store the definitions of $db. Raise max_allowed_packet."
        sql "SELECT concat('CREATE SEQUENCE ', $(quoted table_schema), '.', $NAME, ';') $TABLES AND table_type = 'SEQUENCE'" >>sequences
        in="$(quoted table_schema), '.'"
        sql "SELECT concat($in, $NAME, ' TO ', $in, if(table_name = '$DRAFT', '$JOURNAL', $ASIDE)) $TABLES" >>renames
      }

      free_names() {
        {
          drop_programs
          sql "SELECT concat('ALTER TABLE ', $NAME, group_concat(' DROP ', constraint_type, $(quoted constraint_name)), ';') $CONSTRAINTS GROUP BY table_name"
        } >drops
        sql <drops
      }

      put_back() { sql "SELECT script FROM $JOURNAL" >script && sql <script; }

      clean_up() {
        local safe="$IS_OWN AND NOT EXISTS (SELECT 1 $TABLES AND table_name = '$JOURNAL')"
        drop_programs | sed "/\`$PROBE\`/!d" | sql || return 1
        sql "SET foreign_key_checks = 1; $(drop_tables "$safe")" 2>/dev/null && return 0
        sql "SELECT concat('RENAME TABLE ', $NAME, ' TO ', $ASIDE, ', ', $ASIDE, ' TO ', $NAME, ';') $TABLES AND table_type <> 'VIEW'
          AND hex($ASIDE) IN (SELECT hex(table_name) $TABLES AND $safe)" >script && sql "$(drop_tables "$safe") $(<script)"
      }
    mysql-load.sh: |
      . "${0%/*}/mysql-common.sh"
      . "${0%/*}/mysql-archive.sh"
      . "${0%/*}/mysql-journal.sh"
      shopt -s inherit_errexit

      AS_ROOT='Use root, through the parameters secret, user and passwordKey.'
      created=() claimed=() phase=checking

      each() { local db && for db in "${names[@]}"; do "$@"; done; }
      if_killed() { echo "The restore was interrupted. $1" >"${TERMINATION_LOG:-/dev/termination-log}"; }
      how_to_recover() {
        echo "The old data is kept on the server. Run the restore again, or put it back${names[1]:+ in each database} with: $(put_back_command "${names[0]}")"
      }
      advice() {
        case $(cause) in
          'ERROR 141'[89]*) echo 'Set log_bin_trust_function_creators=1 on the server.' ;;
          'ERROR 1044'* | 'ERROR 114'[23]* | 'ERROR 1227'* | 'ERROR 1370'*) echo "$AS_ROOT" ;;
          'ERROR 1205'*) echo 'Another session holds a lock. Stop the application, or end its open transactions.' ;;
          'ERROR 1062'* | 'ERROR 1050'*) echo 'Stop the application during the restore.' ;;
          'ERROR 1114'* | 'ERROR 1021'*) echo 'Enlarge the volume.' ;;
          *) echo "${1:-}" ;;
        esac
      }
      must() { sql "$2" 2>error || fail "$1: $(cause). $(advice)"; } # PROBLEM SQL

      lock() {
        local db locks=1 answer
        for db in "${names[@]}"; do locks+=" AND get_lock(sha2($(literal "$OWN $db"), 224), 70)"; done
        coproc holder {
          {
            echo "SET wait_timeout = 60; SELECT $locks;"
            while read -rt 10 || [ $? -gt 128 ]; do echo 'DO 0;'; done
          } | client --unbuffered
        }
        read -r answer <&"${holder[0]}"
        [ "$answer" = 1 ] || fail 'Another restore of these databases is running. Wait for it.'
      }

      claim() {
        local privilege name=$db
        for privilege in SELECT INSERT CREATE DROP ALTER 'CREATE VIEW' TRIGGER; do
          may "$privilege" "$db" || fail "The user $DB_USER lacks the privilege $privilege on $db. Grant it ALL on that database, or use root."
        done
        if ! sql 'DO 0' 2>error; then
          db='' must "The database $name cannot be created" "CREATE DATABASE $(identifier "$name")"
          created+=("$db")
        elif is_half_restored; then
          phase=recovering
          [ "$(sql "SELECT hex(definer) = hex(current_user()) FROM information_schema.views WHERE table_schema = database() AND table_name = '$JOURNAL'")" = 1 ] ||
            fail "Another user's restore of $db was interrupted, and only that user should resume it."
          put_back
          echo "The old data of $db was put back after an interrupted restore."
          phase=checking
        fi
        claimed+=("$db")
        clean_up
      }

      check_damage() {
        local damaged
        sql "SELECT concat($(quoted table_schema), '.', $NAME) $TABLES AND table_type <> 'VIEW' AND coalesce(engine, 'InnoDB') = 'InnoDB'" >tables
        sed 's/.*/SHOW CREATE TABLE &;/' tables | client --force >/dev/null 2>error || true
        damaged=$(sed -n "$(sed -nE 's/^ERROR (1030|1812|1877|1932) .* at line ([0-9]+):.*/\2p/p' error)" tables | sed '6,$d' | paste -sd,)
        [ -z "$damaged" ] ||
          fail "Damaged tables cannot be set aside. Copy their files if you need them, and restore again after: SET foreign_key_checks = 0; DROP TABLE $damaged;"
      }

      check_definers() {
        local db=${names[0]} definer missing=''
        while read -r definer; do
          must "The user $DB_USER cannot create the objects of $definer" "CREATE DEFINER=$definer VIEW $PROBE AS SELECT 1; SHOW WARNINGS; DROP VIEW $PROBE" >warnings
          if grep -qw 1449 warnings && ! grep -qxF "orphan"$'\t'"${definer//\`/}" contents; then missing+=", $definer"; fi
        done < <(listed definer | grep -vxF "${STANDS_FOR:-$account}")
        [ -z "$missing" ] || fail "The server lacks accounts that the Backup's objects run as. Run CREATE USER for ${missing#, }, and grant the privileges that they had."
      }

      check_left_out() {
        local kind
        for kind in tables triggers routines events; do
          lacks $kind || continue
          [ "$(sql "SELECT count(*) FROM information_schema.$kind WHERE ${kind%s}_schema = database()")" != 0 ] || continue
          if keeps $kind; then
            echo "warning: The Backup lacks the $kind of $db, so the present ones were kept." >&2
          elif [ "${DISCARD_EXCLUDED:-}" != true ]; then
            fail "The Backup may lack $kind of $db, and a restore would drop the present ones. Save them, and pass --parameter discardExcluded=true."
          fi
        done
      }

      check_programs() {
        local kind try
        for kind in $(listed kind "$db"); do
          case $kind in
            TRIGGER) try="CREATE TABLE $PROBE (i int PRIMARY KEY); CREATE TRIGGER $PROBE AFTER INSERT ON $PROBE FOR EACH ROW DO 0; DROP TABLE $PROBE" ;;
            FUNCTION) try="CREATE FUNCTION $PROBE() RETURNS int NO SQL RETURN 0; DROP FUNCTION $PROBE; DROP FUNCTION IF EXISTS $PROBE" ;;
            *) try="DROP $kind IF EXISTS $PROBE" ;;
          esac
          must "The user $DB_USER cannot create the ${kind,,}s of $db" "$try"
        done
      }

      check_packet() {
        local limit need=$((($(listed longest) + 1024 >> 20) + 1 << 20))
        limit=$(sql 'SELECT @@global.max_allowed_packet') raise='' lower=''
        [ $need -gt "$limit" ] || return 0
        raise="SET GLOBAL max_allowed_packet = $need;" lower="SET GLOBAL max_allowed_packet = $limit;"
        sql "$lower" 2>error || fail "A row of the dump exceeds the server's max_allowed_packet. Restore as root, or have root run: ${raise%;}"
      }

      load() {
        sql "$raise" && {
          echo "$lower SET autocommit = 1, lock_wait_timeout = 600 /*M!100101 , max_statement_time = 0 */ $ANY_KEY;"
          statements
        } | client
      }

      settle() {
        local status=$? db
        set +e
        if [ $phase = loading ]; then
          phase=checking
          for db in "${names[@]}"; do
            { sql "DROP VIEW IF EXISTS $DRAFT; DO (SELECT 1 FROM $JOURNAL)" && put_back; } 2>error ||
              grep -q "^ERROR 1146.*\.$JOURNAL'" error || { phase=recovering && cat error; }
          done
        fi
        [ $phase != recovering ] || { echo "The restore is half done. $(how_to_recover)" >&2 && exit 98; }
        for db in "${claimed[@]}"; do
          clean_up 2>error || echo "warning: Drop the tables and views ${OWN}_* of $db: $(cause)." >&2
        done
        [ $phase != finished ] || exit $((status ? 98 : 0))
        for db in "${created[@]}"; do
          sql "DROP DATABASE $(identifier "$db")" 2>error && continue
          echo "No data was changed, but the new, empty database $db may be left." >&2
          exit 98
        done
        exit 99
      }

      restore_system() {
        [ -f has-system ] || return 0
        if_killed 'The database mysql may be partly restored. Run the restore again before the server restarts.'
        DATABASE=mysql load_as_written ||
          fail "The database mysql may be partly restored, and all others are restored: $(cause)."
      }

      restore_as_written() {
        local partly='The dump does not replace whole databases, so the target may be partly restored.'
        phase=finished
        if_killed "$partly Run the restore again."
        load_as_written || fail "The dump does not load: $(cause). $partly"
        rm -f has-system
        echo 'note: The dump was loaded as it is written. For an exact and atomic restore, dump with --add-drop-database --databases.' >&2
      }

      close_journal() { echo "$(identifier "$db").$JOURNAL TO $(identifier "$db").$DRAFT"; }

      restore() {
        has_whole_databases || { restore_as_written && return; }
        [ ${#names[@]} != 0 ] || { phase=finished && return; }
        if_killed "$(how_to_recover)"
        lock
        each claim
        "$@"
        each check_damage
        each check_left_out
        check_packet
        check_definers
        each check_programs
        each draft_journal

        phase=loading
        must 'The present tables cannot be set aside' "RENAME TABLE $(paste -sd, renames)"
        sed 's/;$/ NOCACHE;/' sequences | sql
        each free_names
        sed s/CREATE/DROP/ sequences | sql
        load 2>error || fail "The dump does not load: $(cause). $(advice)"
        client --force <routine-grants 2>error || true

        phase=recovering
        sql "RENAME TABLE $(each close_journal | paste -sd,)"
        phase=finished
        if_killed "The Backup is loaded. Drop the old tables and views ${OWN}_*, or run the restore again."
      }
    mysql-primary.sh: |
      
      is_replica() {
        if replica_status >replica 2>error; then
          [ -s replica ]
          return
        fi
        sql 'SHOW GLOBAL STATUS' >replica || fail 'The state of replication cannot be read'
        grep -qE $'^Slaves?_running\t(ON|[1-9])' replica && return
        grep -qE $'^Com_change_(master|replication_source)\t[1-9]' replica && grep -qx $'Com_reset\t0' replica
      }

      connect_to_primary() {
        local problem use_primary="Name the primary's Service with --parameter service."
        connect
        for _ in {1..30}; do
          if [[ ! $(sql 'SELECT @@read_only') =~ ^(0|OFF)$ ]]; then
            problem="The server is read-only. $use_primary"
          elif is_replica; then
            problem="The server is a replica. $use_primary If it is the primary now, run STOP REPLICA; RESET REPLICA ALL."
          else
            is_other="($is_other) OR concat(@@read_only) NOT IN ('0', 'OFF')"
            read_account
            return
          fi
          choose_server 2>error || fail "$(cause)"
        done
        fail "$problem"
      }
    mysql-restore.sh: |
      . "${0%/*}/mysql-load.sh"
      . "${0%/*}/mysql-room.sh"
      . "${0%/*}/mysql-primary.sh"

      trap settle EXIT
      scan_dump
      connect_to_primary
      restore check_room
      restore_system
    mysql-room.sh: |
      
      sum() { awk -F '\t' -v column="$1" '{ total += $column } END { printf "%.0f\n", total }'; }

      guess_logs() {
        [ -z "${stated_capacity:-}" ] || { echo "$1" && return; }
        sql "SHOW GLOBAL STATUS; SHOW GLOBAL VARIABLES LIKE 'binlog_expire_logs_seconds'" | awk -v data="$1" '{ of[$1] = $2 } END {
          bytes = ("Binlog_bytes_written" in of) ? of["Binlog_bytes_written"] : of["Innodb_os_log_written"]
          kept = of["binlog_expire_logs_seconds"]; if (kept > 0 && kept < of["Uptime"]) bytes *= kept / of["Uptime"]
          printf "%.0f\n", (bytes > data ? bytes : data) }'
      }

      used_bytes() {
        local data files logs fixed spaces=innodb_sys_tablespaces redo=innodb_log_file_size
        [ "$engine" = mariadb ] || spaces=innodb_tablespaces redo=innodb_redo_log_capacity
        local tables="FROM information_schema.tables WHERE table_schema NOT IN ('information_schema', 'performance_schema')"
        if files=$(sql "SELECT file_size FROM information_schema.$spaces" 2>error | sum 1); then
          data=$(sql "SELECT data_length + index_length $tables AND engine <> 'InnoDB'" | sum 1)
        else
          sql "SELECT concat('ANALYZE LOCAL TABLE ', $(quoted table_schema), '.', $NAME, ';') $tables AND engine = 'InnoDB'" | client --force >error 2>&1 || true
          data=$(sql "SELECT data_length + index_length + data_free + 98304 $tables" | sum 1) files=$((64 << 20))
        fi
        logs=$(sql 'SHOW BINARY LOGS' 2>error | sum 2) || logs=$((logged * $(guess_logs "$data")))
        fixed=$(sql "SHOW GLOBAL VARIABLES LIKE '$redo'" | sum 2)
        echo $((data + files + logs + fixed + (32 << 20)))
      }

      check_room() {
        local capacity=${stated_capacity:-${declared_capacity:-}} free logged text need recorded
        [ -n "$capacity" ] || { echo "${UNKNOWN_CAPACITY:-}" && return; }
        logged=$(sql 'SELECT @@log_bin + 0')
        free=$((capacity - $(used_bytes)))
        text=$(listed text)
        recorded=$(listed size | awk -F '\t' 'ENVIRON["DATABASE"] == "" || ENVIRON["DATABASE"] == $2' | sum 1)
        need=$((text * (recorded > text / 2 ? 2 : 3) / 2 + $(listed overhead)))
        need=$(((need > recorded ? need : recorded) * 3 / 2 + logged * text * 5 / 4 + (16 << 20)))
        [ $need -le "$free" ] || fail "The restore needs about $((need >> 20)) MiB. The server uses about $(((capacity - free) >> 20)) of $((capacity >> 20)) MiB, so $((((need - free) >> 20) + 1)) MiB of room are missing. \
      Free some space, or enlarge the volume. If it has the room, state its size with --parameter capacity."
      }
    mysql-session.sh: |
      . "${0%/*}/one-server.sh"

      SERVER_IDENTITY="sha2(concat_ws(' ', hex(@@hostname), @@port, @@server_id, hex(@@datadir)), 256)"
      is_other=false on_connect=''

      any_client() {
        "$FORMAT" "${server[@]}" "${options[@]}" "${quiet[@]}" \
          --connect-timeout=30 --skip-reconnect --binary-mode --comments --skip-column-names "$@"
      }

      is_primary_at() ( # HOST PORT
        DB_PORT=$2 set_host "$1"
        [[ $(any_client <<<'SELECT @@read_only') =~ ^(0|OFF)$ && -z $(any_client <<<'SHOW REPLICA STATUS') ]]
      )

      choose_server() {
        local answer identity cluster status=performance_schema.global_status
        answer=$(any_client <<<"SELECT $SERVER_IDENTITY, version(); SHOW GLOBAL STATUS LIKE 'wsrep_cluster_state_uuid'") ||
          return
        identity=${answer%%$'\t'*}
        cluster=$(sed -n 's/^wsrep_cluster_state_uuid\t\(.*[1-9a-f].*\)/\1/p' <<<"$answer")
        if [ -z "$cluster" ]; then
          is_other="$SERVER_IDENTITY <> '$identity'" on_connect=''
          return
        fi
        [[ $answer != *MariaDB* ]] || status=information_schema.global_status
        is_other="NOT EXISTS (SELECT 1 FROM $status
          WHERE variable_name = 'wsrep_cluster_state_uuid' AND variable_value = '$cluster')"
        on_connect=', wsrep_sync_wait = 15'
      }

      server_check() { echo "(SELECT 1 UNION SELECT 2 FROM DUAL WHERE $is_other)" | tr '\n' ' '; }

      client_missed() { [[ $2 =~ (^|$'\n')'ERROR 1242 (21000): ' ]]; } # STATUS ERRORS
      client() { until_reached client_missed any_client --init-command="SET @checked = $(server_check)$on_connect" "$@"; }

      dump_missed() { [[ $2 == *'(1242)'* ]]; } # STATUS ERRORS
      dump_to_file() { { cat facts && "$@"; } | gzip >dump.gz; } # COMMAND...
      run_dump() { # PROGRAM OPTION...
        until_reached dump_missed dump_to_file "$1" "${server[@]}" "${options[@]}" --where="$(server_check)" "${@:2}"
      }
    mysql-test.sh: |
      . "${0%/*}/mysql-load.sh"

      log_in() {
        DB_USER=$1 server=(--no-defaults --socket="$PWD/socket" --user="$1")
        [ "$FORMAT" != mariadb ] || server+=(--skip-ssl-verify-server-cert)
      }

      start_server() {
        local name value log=(--skip-log-bin)
        local settings=(--no-defaults --datadir="$PWD/data" --tmpdir="$PWD" --innodb-flush-log-at-trx-commit=0 --skip-innodb-doublewrite)
        while read -r name value; do
          [ "$name $value" != 'log_bin ON' ] || log=(--log-bin=binlog --server-id=1 --binlog-do-db="$OWN")
          [[ $name == log_bin || ! $name =~ ^($SETTINGS)$ ]] || settings+=("--loose-$name=$value")
        done < <(listed setting)
        if [ "$FORMAT" = mariadb ]; then
          mariadb-install-db "${settings[@]}" --innodb-force-primary-key=0 --auth-root-authentication-method=normal --skip-test-db --force
        else
          settings+=(--secure-file-priv=NULL --performance-schema=OFF --loose-mysqlx=OFF)
          mysqld "${settings[@]}" --initialize-insecure
        fi >server.log 2>&1 || fail "$(grep -i error server.log)"
        "${FORMAT}d" "${settings[@]}" "${log[@]}" --socket="$PWD/socket" --pid-file="$PWD/pid" --skip-networking --event-scheduler=OFF >server.log 2>&1 &
        pid=$!
        trap 'kill -9 $pid' EXIT
        disown
        until sql 'DO 0' 2>error; do
          kill -0 $pid 2>error || { trap - EXIT && fail "$(grep -i error server.log)"; }
          sleep 0.2
        done
      }

      surroundings() {
        listed definer | sed -E '/@/s/.*/CREATE USER &;\nGRANT ALL ON *.* TO &;/; t; s/.*/CREATE ROLE &;\nGRANT ALL ON *.* TO &;/'
        listed zone | sed "s/.*/INSERT INTO mysql.time_zone () VALUES (); INSERT INTO mysql.time_zone_name VALUES (&, last_insert_id());\
          INSERT INTO mysql.time_zone_transition_type (time_zone_id, transition_type_id) VALUES (last_insert_id(), 0);/"
        echo "CREATE USER $OWN@localhost;"
        awk -F '\t' -v user="$OWN@localhost" '{ for (i = split($1, list, ","); i; i--) print "GRANT", list[i], "ON", $2, "TO", user ";" }' grants
      }

      exec </dev/null
      scan_dump
      listed grant >grants
      log_in root
      start_server
      surroundings | client --force 2>error || true
      if [ "$(listed engine)" = "$FORMAT" ] && may CREATE "${names[0]:-}"; then
        STANDS_FOR=$(listed account)
        export STANDS_FOR
        log_in "$OWN"
        DB_USER=$STANDS_FOR
      else
        echo 'note: The test ran as root. A restore needs a user that may create everything in the Backup.' >&2
      fi
      connect
      TERMINATION_LOG=/dev/null restore true
      TERMINATION_LOG=/dev/null restore_system
      each clean_up
      [ -n "${CHECK:-}" ] || exit 0
      [ ${#names[@]} != 1 ] || server+=(--database="${names[0]}")
      answer=$(client <<<"$CHECK" 2>error) || fail "The check failed: $(cause)"
      [ "$answer" = 1 ] || fail "The check did not return 1. Write it as a condition, such as SELECT count(*) > 0 FROM ${names[0]}.TABLE"
    mysql-tls.sh: |
      
      set_host() { # HOST
        server=(--protocol=tcp --host="$1" --port="${DB_PORT:-3306}" --user="${DB_USER:-}")
        case $FORMAT:${DB_CA_FILE:+verified} in
          mariadb:verified) server+=(--ssl-ca="$DB_CA_FILE" --ssl-verify-server-cert) ;;
          mariadb:) server+=(--ssl --skip-ssl-verify-server-cert) ;;
          mysql:verified) server+=(--ssl-ca="$DB_CA_FILE" --ssl-mode=VERIFY_CA) ;;
        esac
      }

      try_other_names() {
        local name
        [[ $FORMAT == mariadb && -n ${DB_CA_FILE:-} && $DB_HOST == *.*.svc ]] || return 1
        for name in "$DB_HOST.cluster.local" "${DB_HOST%.svc}" "${DB_HOST%.*.svc}"; do
          set_host "$name"
          if choose_server 2>other-error; then return 0; fi
          if grep -q '^ERROR 1045' other-error; then cp other-error error; fi
        done
        return 1
      }

      tls_advice() {
        local name=''
        [ "$FORMAT" != mariadb ] || name=" for the name $DB_HOST"
        echo "The Secret has ca.crt, so the server needs TLS with a certificate from that CA$name. Correct one of them"
      }

      set_host "${DB_HOST:-}"
    one-server.sh: |
      
      NOT_REACHED=75

      until_reached() { # MISSED COMMAND...
        local missed="$1" attempts=100 status errors
        shift
        while [ $attempts -gt 0 ]; do
          status=0
          { errors=$("$@" 2>&1 >&9 9>&-) || status=$?; } 9>&1
          if [ $status = 0 ] || ! "$missed" $status "$errors"; then
            [ -z "$errors" ] || printf '%s\n' "$errors" >&2
            return $status
          fi
          attempts=$((attempts - 1))
        done
        echo 'ERROR: The address no longer leads to the server that this run started on, as after a restart or failover.' \
          "Use a Service that selects only the primary" >&2
        return $NOT_REACHED
      }
    sqlite-common.sh: |
      #!/bin/sh
      DAMAGE='malformed|not a database|unsupported file format'

      fail() {
        printf '%s\n' "$1" >&2
        exit "${failure:-1}"
      }
      cause() { sed -E '/^\*\*\*/d; s/^[A-Za-z ]*[Ee]rror[^:]*: (in prepare, |stepping, )?//; s/ \([0-9]+\)$//; q' reply | cut -c -150; }
      header() { od -An -tu1 -j"$1" -N"$2" "$3" | xargs; } # OFFSET COUNT FILE
      uses_wal() { [ "$(header 18 1 "$1")" = 2 ]; }

      query() { sqlite3 -bail -readonly 'file:copy?immutable=1' "$1" </dev/null; }
      tables() { query "SELECT replace(name, '\"', '\"\"') FROM sqlite_master WHERE type = 'table' AND name NOT GLOB 'sqlite_*'"; }

      passes() { # SUBJECT SQL
        if query "$2" >reply 2>&1; then
          [ "$(cat reply)" != ok ] || return 0
        else
          grep -qE "$DAMAGE" reply || return 1
        fi
        fail "$1 is damaged, encrypted or too new for SQLite $(sqlite3 -version | cut -d ' ' -f 1): $(cause)."
      }
      check() { # SUBJECT PRAGMA
        local whole=true table
        passes "$1" "PRAGMA $2(1)" || whole=false
        tables >names 2>reply || fail "$1 cannot be read: $(cause)."
        while IFS= read -r table; do
          if passes "$1" "SELECT 'ok' FROM (SELECT count(*) FROM \"$table\" WHERE 0)" && { $whole || passes "$1" "PRAGMA $2(\"$table\")"; }; then continue; fi
          printf '%s (%s)\n' "$table" "$(cause)"
          passes "$1" "SELECT 'ok' FROM (SELECT count(*) FROM \"$table\" NOT INDEXED)" || true
        done <names >skipped
      }
      skipped() {
        echo "The integrity check skipped $(wc -l <skipped) of $(wc -l <names) tables, which need the application's own SQLite: $(head -n 5 skipped | sed '$!s/$/, /' | tr -d '\n'). Their data is included."
      }

      find_file() {
        [ ! -d "${DATA_PATH:-.}" ] || fail 'The parameters dataClaim and path name no file. Set them to the claim, and the database file in it.'
        file=$DATA_PATH
        [ ! -L "$file" ] || file=$(readlink -f "$file") || fail "$PLAN_PATH is a broken link. Set the parameter path to the file itself."
        directory=${file%/*}
      }
      denied() { # VERB PATH
        echo "User $(id -u) cannot $1 $2 ($(stat -c 'owner %u, mode %a' "$2")). Set runAsUser to the owner, in the application's securityContext or the class's pods.securityContext."
      }
      obstacle() {
        local path="$directory"
        [ ! -e "$file" ] || (true >>"$file") 2>/dev/null || { denied write "$file" && return; }
        while [ ! -d "$path" ]; do path=${path%/*}; done
        if mktemp "$path/.minutehand-XXXXXX" >reply 2>&1; then rm "$(cat reply)"; else grep -q 'No space' reply || denied write "$path"; fi
      }
    sqlite-dump.sh: |
      #!/bin/sh
      . "${0%/*}/contents.sh"
      . "${0%/*}/sqlite-common.sh"

      find_file
      [ -f "$file" ] || fail "The Plan's parameters dataClaim and path name no file that user $(id -u) can see: $PLAN_PATH. The path starts at the root of the claim, not of the application's container."
      (true <"$file") 2>/dev/null || fail "$(denied read "$file")"
      reason=$(obstacle)

      copy_closed() { uses_wal "$file" && [ ! -e "$file-wal" ] && cat "$file" >copy && [ ! -e "$file-wal" ] && cmp -s "$file" copy; }
      if [ -z "$reason" ] || ! copy_closed 2>/dev/null; then
        rm -f copy
        sqlite3 -bail "$file" '.timeout 60000' BEGIN 'SELECT count(*) FROM sqlite_master' '.backup copy' >/dev/null 2>reply ||
          fail "Cannot copy $PLAN_PATH: $(cause). ${reason:-It must be an intact, unencrypted database that the application does not keep locked.}"
      fi
      check 'The database' quick_check

      record databases "$PLAN_PATH"
      [ -s names ] || record missing "$PLAN_PATH has no table. Set the Plan's parameters dataClaim and path to the file that the application uses."
      [ ! -s skipped ] || record unchecked "$(skipped)"
      [ -z "$reason" ] || echo "warning: A restore would fail. $reason" >&2
      echo "$(stat -c '%a %u %g' "$file") $(stat -Lc %a "$directory")" >../roles
      wc -c <copy >../data-bytes
      cat copy
    sqlite-restore.sh: |
      #!/bin/sh
      . "${0%/*}/sqlite-common.sh"
      failure=99

      if_killed() { echo "The restore was interrupted. $1 Run it again." >"${TERMINATION_LOG:-/dev/termination-log}"; }
      target() { sqlite3 -bail -cmd '.timeout 15000' "$file" "$@" </dev/null >/dev/null 2>reply; }
      rejected() {
        ! grep -qE 'locked|busy' reply || fail "The application keeps $PLAN_PATH locked. Stop it, and restore again."
        fail "Cannot write $PLAN_PATH: $(cause). Check the claim's free space, and the owner of the file and of its -wal and -shm."
      }

      need_room() { # BYTES
        local needed=$(($1 * 21 / 20 + 262144)) free
        if [ -n "${stated_capacity:-}" ]; then
          free=$((stated_capacity - $({ du -sk "$DATA_DIRECTORY" 2>/dev/null || true; } | cut -f 1) * 1024))
        else
          free=$(($(stat -fc '%a * %S' "$DATA_DIRECTORY")))
        fi
        [ $needed -le $free ] ||
          fail "The restore needs $((needed / 1048576 + 1)) MiB of free space on the claim: $(((needed - free) / 1048576 + 1)) MiB are missing. Enlarge the claim or delete files. If it is larger, state its size with --parameter capacity=SIZE."
      }

      overwrite() {
        local old growth
        old=$(wc -c <"$file")
        growth=$((size > old ? size - old : 0))
        if [ "$old" = 0 ]; then
          need_room "$size"
        elif [ "$(header 16 2 "$file")" != "$(header 16 2 copy)" ]; then
          need_room $((old + growth))
          if uses_wal "$file"; then
            target 'PRAGMA journal_mode = delete' || rejected
            trap "target 'PRAGMA journal_mode = wal' || true" EXIT
          fi
        elif uses_wal "$file"; then
          need_room $((size + growth))
        else
          need_room "$size"
        fi
        if target '.restore copy'; then
          target '.timeout 2000' 'PRAGMA wal_checkpoint(TRUNCATE)' || true
        else
          grep -qE "$DAMAGE" reply || rejected
          create
        fi
      }

      create() {
        local mode=644 owner='' group='' directory_mode=755 aside suffix moved=''
        aside=.damaged-$(date -u +%Y%m%dT%H%M%SZ)
        while [ -e "$file$aside" ]; do aside=$aside-2; done
        [ ! -f ../roles ] || read -r mode owner group directory_mode <../roles
        [ ! -e "$file" ] || { stat -c '%a %u %g' "$file" >current && read -r mode owner group <current; }
        need_room "$size"
        trap 'rm -f "$new"' EXIT
        {
          mkdir -p -m "$directory_mode" "$directory" && (umask 077 && cat copy >"$new") && sync "$new"
        } 2>reply || rejected
        chgrp "$group" "$new" 2>/dev/null || true
        chmod "$mode" "$new" 2>/dev/null || true

        if_killed "Any previous files are at $PLAN_PATH or $PLAN_PATH$aside."
        for suffix in '' -wal -shm -journal; do
          [ -e "$file$suffix" ] || continue
          mv "$file$suffix" "$file$aside$suffix" 2>reply || fail "Cannot move $PLAN_PATH$suffix aside: $(cause). $moved"
          failure=98 moved="The unreadable files were moved to $PLAN_PATH$aside*."
        done
        mv "$new" "$file" 2>reply || fail "Cannot create $PLAN_PATH: $(cause). $moved"
        sync "$directory" || true
        [ -n "$moved" ] || echo "warning: $PLAN_PATH did not exist and was created. Check that the application uses this path, and restart it." >&2
        [ -z "$moved" ] || echo "warning: $moved Restart the application, which may still have them open, and delete them later." >&2
        [ -z "$owner" ] || [ "$owner" = "$(stat -c %u "$file")" ] ||
          echo "warning: $PLAN_PATH belonged to user $owner, and now belongs to user $(id -u). Check that the application can write it." >&2
      }

      if_killed 'SQLite undoes an unfinished restore when it next opens the file, so keep its -journal or -wal.'
      find_file
      ln -sf "$DUMP" copy
      size=$(wc -c <copy) new=$file.minutehand-new
      [ "$size" -gt 0 ] || fail 'The Backup is empty. Use another one.'
      check 'The Backup' quick_check
      reason=$(obstacle)
      [ -z "$reason" ] || fail "$reason"
      rm -f "$new"

      if [ ! -e "$file" ] || { [ ! -s "$file" ] && [ -s "$file-wal" ]; }; then
        create
      elif target ".dbconfig no_ckpt_on_close $([ -e "$file-wal" ] && echo on || echo off)" 'BEGIN IMMEDIATE; SELECT count(*) FROM sqlite_master; ROLLBACK'; then
        overwrite
      elif grep -qE "$DAMAGE" reply; then
        create
      else
        need_room "$size"
        rejected
      fi
    sqlite-test.sh: |
      #!/bin/sh
      . "${0%/*}/sqlite-common.sh"

      ln -sf "$DUMP" copy
      check 'The Backup' integrity_check
      [ ! -s skipped ] || echo "note: $(skipped)" >&2
      [ -z "${CHECK:-}" ] || [ "$(printf '%s\n' "$CHECK" | sqlite3 -safe -bail "$DUMP")" = 1 ] || fail 'The check did not return 1. Write it as a condition, such as SELECT count(*) > 0 FROM TABLE.'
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
