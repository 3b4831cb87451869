# Generated from scripts/ by "npm run gen".
# Backs up the output of the BackupClass's dump command to S3. See docs/backups/backups.md.
apiVersion: jobdriver.backups.cozystack.io/v1alpha1
kind: JobBackupStrategy
metadata: { name: command-s3, annotations: { kustomize.toolkit.fluxcd.io/substitute: disabled } }
spec:
  activeDeadlineSeconds: 14400
  planParameters: [ secret, passwordKey, user, service, port, databases, dataClaim, path ]
  overridableParameters: [ encryptionSecret, database ]
  artifact:
    uri: "s3://{{ Parameters.bucket }}/{{ BackupJob.Namespace }}/{{ BackupJob.Name }}.{{ BackupJob.UID | slice: 0, 8 }}.dump"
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
            {{ Application.spec.template.spec.containers[0].securityContext.runAsUser | default: ofPod | json }}
            {% endif %}
        runAsGroup:
          $json: |-
            {% if Parameters.dataClaim %}
            {% assign ofPod = Application.spec.template.spec.securityContext.runAsGroup | default: nil %}
            {{ Application.spec.template.spec.containers[0].securityContext.runAsGroup | default: ofPod | json }}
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
        - name: secret
          secret: { secretName: "{{ Parameters.secret | default: Release.Name }}", optional: true }
        - $json: |-
            {% if Parameters.dataClaim %}
            { "name": "data", "persistentVolumeClaim": { "claimName": {{ Parameters.dataClaim | json }} } }
            {% endif %}
      initContainers:
        - name: dump
          image: "{{ Parameters.image }}"
          command: [ sh, /scripts/command.sh, dump ]
          resources:
            requests:
              ephemeral-storage: "{% assign stored = Previous.Artifact.SizeBytes | default: 0 | times: 2 %}{{ stored | divided_by: 1048576 | ceil | plus: 256 }}Mi"
          volumeMounts:
            - { name: secret, mountPath: /secret, readOnly: true }
            - $json: |-
                {% if Parameters.dataClaim %}
                { "name": "data", "mountPath": "/data" }
                {% endif %}
          envFrom:
            - $json: |-
                {% unless Parameters.secret or Parameters.passwordKey or Parameters.user or Parameters.service or Parameters.port %}
                { "secretRef": { "name": "{{ Release.Name }}-backup", "optional": true } }
                {% endunless %}
            - $json: |-
                {% unless Parameters.secret or Parameters.passwordKey or Parameters.user or Parameters.service or Parameters.port %}
                { "prefix": "OWN_", "secretRef": { "name": "{{ Release.Name }}-backup", "optional": true } }
                {% endunless %}
          env:
            - { name: SECRET_DIRECTORY, value: /secret }
            - { name: SECRET, value: "{{ Parameters.secret | default: Release.Name }}" }
            - { name: NAMESPACE, value: "{{ Release.Namespace }}" }
            - { name: SERVICE, value: "{{ Release.Name }}" }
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
            - name: COMMAND
              value: '{{ Parameters.dump | default: "" | replace: "$", "$$" }}'
            - name: ATOMIC
              value: '{{ Parameters.atomic | default: "" | replace: "$", "$$" }}'
            - name: DATABASES
              value: '{{ Parameters.databases | default: "" | replace: "$", "$$" }}'
      containers:
        - name: upload
          image: docker.io/rclone/rclone:1.73
          command: [ sh, /scripts/upload.sh ]
          envFrom:
            - { secretRef: { name: backup-s3 } }
            - prefix: ENCRYPTION_
              secretRef:
                name: '{{ Parameters.encryptionSecret | default: "backup-encryption" }}'
                optional: true
          env:
            - name: URI
              value: "s3://{{ Parameters.bucket }}/{{ BackupJob.Namespace }}/{{ BackupJob.Name }}.{{ BackupJob.UID | slice: 0, 8 }}.dump"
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
            {{ Application.spec.template.spec.containers[0].securityContext.runAsUser | default: ofPod | json }}
            {% endif %}
        runAsGroup:
          $json: |-
            {% if Parameters.dataClaim %}
            {% assign ofPod = Application.spec.template.spec.securityContext.runAsGroup | default: nil %}
            {{ Application.spec.template.spec.containers[0].securityContext.runAsGroup | default: ofPod | json }}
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
        - name: secret
          secret: { secretName: "{{ Parameters.secret | default: Release.Name }}", optional: true }
        - $json: |-
            {% if Parameters.dataClaim %}
            { "name": "data", "persistentVolumeClaim": { "claimName": {{ Parameters.dataClaim | json }} } }
            {% endif %}
      initContainers:
        - name: download
          image: docker.io/rclone/rclone:1.73
          command: [ sh, /scripts/download.sh ]
          envFrom:
            - { secretRef: { name: backup-s3 } }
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
              value: s3://{{ Parameters.bucket }}/{{ Backup.Namespace }}/{{ Backup.Name }}
            - { name: EXTENSION, value: dump }
            - { name: SIZE, value: '{{ Backup.Artifact.SizeBytes | default: "" }}' }
            - name: KEY_SECRET
              value: '{{ Parameters.encryptionSecret | default: "backup-encryption" }}'
      containers:
        - name: restore
          image: "{{ Parameters.image }}"
          command: [ sh, /scripts/command.sh, restore ]
          resources:
            requests:
              ephemeral-storage: "{% assign stored = Backup.Artifact.SizeBytes | default: 0 | times: 2 %}{{ stored | divided_by: 1048576 | ceil | plus: 64 }}Mi"
          volumeMounts:
            - { name: secret, mountPath: /secret, readOnly: true }
            - $json: |-
                {% if Parameters.dataClaim %}
                { "name": "data", "mountPath": "/data" }
                {% endif %}
          envFrom:
            - $json: |-
                {% unless Parameters.secret or Parameters.passwordKey or Parameters.user or Parameters.service or Parameters.port %}
                { "secretRef": { "name": "{{ Release.Name }}-backup", "optional": true } }
                {% endunless %}
            - $json: |-
                {% unless Parameters.secret or Parameters.passwordKey or Parameters.user or Parameters.service or Parameters.port %}
                { "prefix": "OWN_", "secretRef": { "name": "{{ Release.Name }}-backup", "optional": true } }
                {% endunless %}
            - { secretRef: { name: "{{ Release.Name }}-restore", optional: true } }
          env:
            - { name: SECRET_DIRECTORY, value: /secret }
            - { name: SECRET, value: "{{ Parameters.secret | default: Release.Name }}" }
            - { name: NAMESPACE, value: "{{ Release.Namespace }}" }
            - { name: SERVICE, value: "{{ Release.Name }}" }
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
            - name: COMMAND
              value: '{{ Parameters.restore | default: "" | replace: "$", "$$" }}'
            - name: ATOMIC
              value: '{{ Parameters.atomic | default: "" | replace: "$", "$$" }}'
            - name: DATABASE
              value: '{{ Parameters.database | default: "" | replace: "$", "$$" }}'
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
            - { secretRef: { name: backup-s3 } }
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
              value: s3://{{ Parameters.bucket }}/{{ Backup.Namespace }}/{{ Backup.Name }}
            - { name: EXTENSION, value: dump }
            - { name: SIZE, value: '{{ Backup.Artifact.SizeBytes | default: "" }}' }
            - name: KEY_SECRET
              value: '{{ Parameters.encryptionSecret | default: "backup-encryption" }}'
      containers:
        - name: verify
          image: "{{ Parameters.image }}"
          command: [ sh, /scripts/command.sh, test ]
          resources:
            requests:
              ephemeral-storage: "{% assign stored = Backup.Artifact.SizeBytes | default: 0 | times: 2 %}{{ Backup.Artifact.DataBytes | default: stored | times: 2 | plus: stored | divided_by: 1048576 | ceil | plus: 384 }}Mi"
          volumeMounts: [ { name: passwd, mountPath: /etc/passwd, subPath: passwd, readOnly: true } ]
          env:
            - { name: CHECK, value: '{{ Verify.Check | replace: "$", "$$" }}' }
            - name: COMMAND
              value: '{{ Parameters.test | default: "" | replace: "$", "$$" }}'
  checkTemplate:
    spec:
      containers:
        - name: check
          image: docker.io/rclone/rclone:1.73
          command: [ sh, /scripts/check.sh ]
          envFrom:
            - { secretRef: { name: backup-s3 } }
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
            - { secretRef: { name: backup-s3 } }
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
              value: s3://{{ Parameters.bucket }}/{{ Backup.Namespace }}/{{ Backup.Name }}
            - { name: EXTENSION, value: dump }
            - name: ARTIFACTS
              value: '{{ Replacement.Artifacts | default: "" | replace: "$", "$$" }}'
            - name: KEY_SECRET
              value: '{{ Replacement.Parameters.encryptionSecret | default: "backup-encryption" }}'
  scripts:
    artifact.sh: |
      #!/bin/sh
      # The record and the encryption of an artifact.

      # Prints a top-level string of the record. These follow the nested Backup.
      recorded() { sed -n 's/.*"'"$1"'":"\([^"]*\)"[^}]*}$/\1/p' record; }
      is_encrypted() { [ "$(head -c 8 "$1" | tr '\0' 0)" = RCLONE00 ]; }
      # Prints the encryption header and the first block, which is authenticated by itself.
      first_block() { rclone cat --count 65584 "$1" 2>rclone.log; }

      # Makes ":crypt:" the decrypted view of the directory "stored". Fails if the variable has no usable passphrase.
      use_passphrase() { # VARIABLE
        passphrase=$(eval "printf %s \"\${$1:-}\"" | tr -d '\r')
        # rclone would use the first line only.
        [ -n "$passphrase" ] && [ "$(printf %s "$passphrase" | wc -l)" -eq 0 ] || return
        RCLONE_CRYPT_PASSWORD=$(printf '%s\n' "$passphrase" | rclone obscure -)
        export RCLONE_CRYPT_PASSWORD RCLONE_CRYPT_REMOTE=stored RCLONE_CRYPT_FILENAME_ENCRYPTION=off RCLONE_CRYPT_SUFFIX=none
        unset RCLONE_CRYPT_PASSWORD2 RCLONE_CRYPT_NO_DATA_ENCRYPTION RCLONE_CRYPT_PASS_BAD_BLOCKS
      }

      # Selects the passphrase that decrypts a file of "stored": the current one, or one that was kept as PASSPHRASE_NAME.
      find_passphrase() { # FILE
        for variable in $(env | sed -nE 's/^((DEFAULT_)?ENCRYPTION_PASSPHRASE(_[A-Za-z0-9_]*)?)=.*/\1/p'); do
          if use_passphrase "$variable" && rclone cat --count 1 ":crypt:$1" >/dev/null 2>&1; then return; fi
        done
        return 1
      }
      undecryptable() { # URI
        echo "The passphrase does not decrypt $1. Add the one it was taken with to Secret $KEY_SECRET, as the key PASSPHRASE_OLD."
      }
    check.sh: |
      #!/bin/sh
      # Reports the state of each artifact in ARTIFACTS. It changes nothing in the storage.
      set -eu
      . "${0%/*}/storage.sh"
      . "${0%/*}/artifact.sh"
      . "${0%/*}/inspect.sh"

      print_state() { echo "$state $URI"; }
      inspect_all print_state
      printf '{"artifacts":"%s"}' "$states" >"${TERMINATION_LOG:-/dev/termination-log}"
    command.sh: |
      #!/bin/sh
      # Runs COMMAND, which a BackupClass gives for the step $1: dump, restore or test.
      # A dump prints the data. The other steps get it on standard input, and as the file DUMP.
      # A restore that exits with 99 has changed nothing.
      set -eu
      . "${0%/*}/connection.sh"
      step=$1 outcome=
      log=${TERMINATION_LOG:-/dev/termination-log}
      UNCHANGED='The target was not changed.'
      PARTLY='The restore is not atomic, so the target may be partly restored. Run it again.'

      fail() {
        printf '%.500s%s\n' "$1" "${outcome:+ $outcome}" | tee "$log" >&2
        exit 1
      }

      [ "$step" != restore ] || outcome=$UNCHANGED
      [ -n "${COMMAND:-}" ] || fail "The BackupClass has no parameter $step. Set it to a shell command."
      [ -z "${DATABASE:-}" ] || printf %s "$COMMAND" | grep -qE '[$][{]?DATABASE([^A-Za-z0-9_]|$)' ||
        fail 'The restore command of this Backup cannot select a database. Remove the parameter database to restore everything.'
      # Without pipefail, "dump | gzip" would succeed after the dump has failed.
      shell=$(command -v bash || echo sh) options='-eo pipefail'
      if ! "$shell" -c 'set -o pipefail' 2>/dev/null; then
        options=-e
        ! printf %s "$COMMAND" | sed 's/||//g' | grep -q '|' ||
          fail "The shell of this image cannot detect a failure inside a pipeline. Use an image with bash, or temporary files in the command $step."
      fi

      if ! has_own_secret; then
        read_server ''
        read_password password
        export DB_HOST DB_PORT DB_USER DB_PASSWORD DB_NAME
      fi
      if [ -n "${DATA_DIRECTORY:-}" ]; then
        case /${PLAN_PATH:-}/ in */../*) fail "$ANNOTATION.path must not contain '..'." ;; esac
        export DATA_PATH="$DATA_DIRECTORY/${PLAN_PATH:-}"
      fi

      # Each command has its own directory, so its files cannot be taken for the dump.
      export DUMP="$PWD/dump"
      mkdir -p scratch
      run() {
        # shellcheck disable=SC2086
        (cd scratch && HOME=$PWD exec "$shell" $options -c "$COMMAND") 2>errors
      }
      status=0 began=$(date +%s)
      if [ "$step" = dump ]; then
        run >partial </dev/null || status=$?
      else
        [ "$step" != restore ] || [ "${ATOMIC:-}" = true ] || outcome=$PARTLY
        [ "$step" != restore ] || echo "The restore was interrupted. Run it again." >"$log"
        run <dump || status=$?
      fi
      cat errors >&2
      if [ "$status" != 0 ]; then
        cause=$(sed -E '/^(warning|note): /d; /^[[:space:]]*$/d' errors | tail -n 3 | tr '\n' ' ' | tail -c 400 | sed 's/[. ]*$//')
        [ "$step$status" != restore99 ] || { outcome=$UNCHANGED && fail "${cause:-The restore command has rejected the Backup}."; }
        fail "The $step command exited with $status${cause:+: $cause}."
      fi
      rm -rf scratch

      case $step in
        dump)
          [ -s partial ] || fail 'The dump command printed nothing. It must write the dump to standard output.'
          mv partial dump
          [ "${ATOMIC:-}" = true ] || echo 'note: A restore is not atomic: if it fails, the target can be partly restored.'
          ;;
        test) printf '{"restoreSeconds":%d}\n' $(($(date +%s) - began)) ;;
      esac >"$log"
      sed -nE '/^(warning|note): /p' errors | cut -c -500 | head -n 7 >>"$log"
    connection.sh: |
      #!/bin/sh
      # Finds the server in an existing Secret, which is mounted at SECRET_DIRECTORY. PLAN_* are the Plan's parameters.

      ANNOTATION=minutehand.dev/parameter

      # Whether the Secret <application>-backup exists. It then has the whole connection.
      has_own_secret() { [ -z "${SECRET_DIRECTORY:-}" ] || env | grep -q '^OWN_'; }

      # Prints the value of the first key that the Secret has.
      secret_value() ( # KEY[,KEY...]
        IFS=,
        for key in $1; do
          if [ -f "$SECRET_DIRECTORY/$key" ]; then exec cat "$SECRET_DIRECTORY/$key"; fi
        done
      )

      # Sets DB_HOST, DB_PORT, DB_USER and DB_NAME, unless the restore Secret has. A Plan can name only a Service of its own namespace.
      read_server() { # DEFAULT_USER
        case ${PLAN_SERVICE:-} in *[!a-z0-9-]*) fail "$ANNOTATION.service must be the name of a Service in this namespace." ;; esac
        case ${PLAN_PORT:-} in *[!0-9]*) fail "$ANNOTATION.port must be a number." ;; esac
        case ${PLAN_PASSWORD_KEY:-} in *[!-._,A-Za-z0-9]*) fail "$ANNOTATION.passwordKey must be a key of a Secret." ;; esac
        keys=$(cd "$SECRET_DIRECTORY" && echo *)
        [ "$keys" != '*' ] || [ -z "${PLAN_SECRET:-}" ] || fail "Secret $SECRET does not exist in this namespace. Correct $ANNOTATION.secret."
        : "${DB_HOST:=${PLAN_SERVICE:+$PLAN_SERVICE.$NAMESPACE.svc}}" "${DB_HOST:=$(secret_value host,PGHOST)}" "${DB_HOST:=$SERVICE.$NAMESPACE.svc}"
        : "${DB_PORT:=${PLAN_PORT:-$(secret_value port,PGPORT)}}" "${DB_NAME:=$(secret_value dbname,PGDATABASE)}"
        : "${DB_USER:=${PLAN_USER:-$(secret_value username,user,POSTGRES_USER,PGUSER)}}" "${DB_USER:=$1}"
      }

      # Sets DB_PASSWORD. It must exist if the Plan names its key, or if a second argument is given.
      read_password() { # DEFAULT_KEYS [required]
        : "${DB_PASSWORD:=$(secret_value "${PLAN_PASSWORD_KEY:-$1}")}"
        [ -z "$DB_PASSWORD" ] && [ -n "${PLAN_PASSWORD_KEY:-}${2:-}" ] || return 0
        [ "$keys" != '*' ] || fail "Secret $SECRET does not exist. Name the Secret with the password in the Plan's annotation $ANNOTATION.secret, or create the Secret <application>-backup."
        fail "Secret $SECRET has no key ${PLAN_PASSWORD_KEY:-$1}. Set the Plan's annotation $ANNOTATION.passwordKey to one of: $keys."
      }
    delete.sh: |
      #!/bin/sh
      # Deletes the artifact at URI and the files next to it. Succeeds if they are already gone.
      # It deletes nothing unless the artifacts in ARTIFACTS, which replace this one, are intact.
      set -eu
      . "${0%/*}/storage.sh"
      . "${0%/*}/artifact.sh"
      . "${0%/*}/inspect.sh"

      own=$URI
      locate "$own"
      keep="To remove only the record, delete the Backup with kubectl."
      # STEM ends with the Backup's namespace and name, so a copied Backup cannot delete the original's data.
      case $URI in
        "$STEM.$EXTENSION" | "$STEM".[0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f]."$EXTENSION") ;;
        *) fail "$URI belongs to another Backup: the artifact of this one would be named after $STEM. $keep" ;;
      esac
      ! on_volume || [ -d "$directory" ] || fail "The directory of $URI does not exist, so the claim may be bound to another volume. $keep"

      list
      # Two clusters can have written the same key if it has no uid.
      if [ "$URI" = "$STEM.$EXTENSION" ] && [ -n "${CHECKSUM:-}" ] && exists "" && exists .sha256; then
        storage read cat "$object.sha256" >sha256
        [ "sha256:$(cat sha256)" = "$CHECKSUM" ] || fail "$URI belongs to another Backup, which has overwritten it. $keep"
      fi

      # Minutehand reads these sentences: it records the loss, and makes a Backup that was not deleted restorable again.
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
      # Fetches the artifact at URI, checks it, and leaves ./dump and ./roles decrypted.
      set -eu
      outcome=" The target was not changed."
      . "${0%/*}/storage.sh"
      . "${0%/*}/artifact.sh"

      # Without a recorded URI, the artifact has the name of the Backup.
      locate "${URI:-$STEM.$EXTENSION}"
      list
      exists "" || fail "The artifact $URI does not exist. Use another Backup."
      : >record
      if exists .json; then storage read cat "$object.json" >record; fi

      # A Backup has no checksum if its pod was deleted before a tick saw it.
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
      rm -rf stored listing record sha256 rclone.log
    inspect.sh: |
      #!/bin/sh
      # Compares artifacts with what their Backups record, and downloads as little as possible.
      # shellcheck disable=SC2154

      # A storage error ends the pod, unless it affects only the content of an older artifact, such as one in an archive tier.
      read_failed() {
        [ -n "$states" ] || explain read
        return 1
      }

      # Whether the file was written after the checksum file, and in the last three days. A copied bucket is thus not read daily.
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

      # Sets state to P (present), M (missing), C (changed) or U (undecryptable). An unknown size or checksum is "-".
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
          # A damaged first block does not decrypt either.
          if ! find_passphrase head; then
            state=U
            if [ "$3" = listing ] && differs "" "$sum"; then state=C; fi
          fi
        fi
      }

      # Sets states to one letter for each line of ARTIFACTS, and runs a command after each.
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
    storage.sh: |
      #!/bin/sh
      # Shared by the storage containers. VOLUME is where a claim is mounted. CLAIM is its name, if URIs can name others.
      export RCLONE_CONFIG=/dev/null RCLONE_S3_NO_CHECK_BUCKET=true
      # An ETag is not always an MD5 sum, so the scripts compare SHA-256 sums themselves.
      export RCLONE_IGNORE_CHECKSUM=true RCLONE_S3_USE_MULTIPART_ETAG=false

      fail() {
        printf '%.550s%s\n' "$1" "${outcome:-}" | tee "${TERMINATION_LOG:-/dev/termination-log}" >&2
        exit 1
      }

      # Sets URI, and the rclone paths of that artifact.
      locate() { # URI
        URI=$1
        object=
        # shellcheck disable=SC2254
        case $URI in
          */../*) fail "The URI $URI contains '..'. Correct the Backup or its BackupClass." ;;
          s3://?*/?*) [ -n "${VOLUME:-}" ] && [ -z "${RCLONE_S3_PROVIDER:-}${RCLONE_S3_ENDPOINT:-}" ] || object=:s3:${URI#s3://} ;;
          pvc://${CLAIM:-?*}/?*) object=${VOLUME:+$VOLUME/${URI#pvc://*/}} ;;
        esac
        [ -n "$object" ] || fail "This strategy cannot use the URI '$URI'. ${unreachable:-Correct the Backup or its BackupClass.}"
        # A bucket parameter that ends in a slash doubles it. Some servers have stored such a key as it is, and others cannot list it.
        case $object in
          *//*) rclone lsf "${object%/*}/" 2>/dev/null | grep -qxF -- "${object##*/}" || object=$(printf %s "$object" | tr -s /) ;;
        esac
        directory=${object%/*}/
        name=${object##*/}
      }
      on_volume() { [ "${URI#pvc:}" != "$URI" ]; }

      explain() { # ACTION
        cat rclone.log >&2
        cause=$(tail -n 1 rclone.log | sed 's/.*api error //; s/.*last error was: //; s/.*request send failed, //; s/.*Failed to [a-z]*: //' | tail -c 250)
        case $cause in
          *"no space left"*) fail "Cannot $1 $URI: the disk is full. Free space on the volume or the node." ;;
        esac
        ! on_volume || fail "Cannot $1 $URI: $cause. Check that user $(id -u) can use the volume."
        case $cause in
          *NoSuchBucket* | *"directory not found"*) fail "The bucket of $URI does not exist. Check its name, and the endpoint in Secret backup-s3." ;;
          *InvalidAccessKeyId* | *SignatureDoesNotMatch* | *AccessDenied* | *Forbidden*)
            fail "Access to $1 $URI was denied (${cause%%:*}). Check the credentials in Secret backup-s3 and their permissions." ;;
          *) fail "Cannot $1 $URI: $cause. Check the settings in Secret backup-s3." ;;
        esac
      }

      storage() { # ACTION RCLONE_ARGUMENT...
        action=$1
        shift
        rclone "$@" 2>rclone.log || explain "$action"
      }

      # rclone reads a missing object as an empty directory and succeeds, so only a listing shows what exists.
      list() {
        : >listing
        if on_volume && [ ! -e "$directory" ]; then return; fi
        storage list lsf --files-only --format tsp --separator / --time-format unixnano --use-server-modtime "$directory" >listing
      }
      # Prints the modification time (1) or size (2) of the file with this suffix.
      listed() { FILE=$name$1 awk -F / -v field="$2" '$3 == ENVIRON["FILE"] { print $field }' listing; } # SUFFIX FIELD
      exists() { [ -n "$(listed "$1" 2)" ]; } # SUFFIX
      # rclone is several times faster than BusyBox's sha256sum. The Secret's settings must not change its output.
      checksum() { env -i PATH="$PATH" RCLONE_CONFIG=/dev/null rclone hashsum sha256 - | sed 's/^/sha256:/; s/ .*//' | grep .; }
    upload.sh: |
      #!/bin/sh
      # Stores ./dump and ./roles at URI, reads them back, and writes the record last.
      set -eu
      . "${0%/*}/storage.sh"
      . "${0%/*}/artifact.sh"

      warning=
      data=$([ ! -f data-bytes ] || tr -dc 0-9 <data-bytes)
      report() { printf '{"sizeBytes":%d,"checksum":"%s"%s}%s' "$size" "$sum" "${data:+,\"dataBytes\":$data}" "$warning" >"${TERMINATION_LOG:-/dev/termination-log}"; }
      # Compares the dump with its checksum, and the small files with their originals.
      read_back() { # SUFFIX [FILE]
        rclone cat "$object$1" | if [ -z "$1" ]; then [ "$(checksum)" = "$sum" ]; else cmp -s - "$2"; fi ||
          fail "$URI$1 cannot be read back as it was written. Check the storage and the permission to read it."
      }
      put() { # FILE SUFFIX
        # In the background, because a trap waits for a foreground command.
        # Some servers deny a request for a missing key to credentials that are limited to a prefix.
        rclone copyto --no-check-dest "$1" "$object$2" 2>rclone.log &
        wait $! || explain write
        ! on_volume || sync "$object$2" "$directory"
        read_back "$2" "$1"
      }

      # Prints a warning if the Plan's previous artifact was encrypted through the same Secret, which no longer decrypts it.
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
        # An earlier pod of this Job has finished the upload.
        sum=$(recorded checksum)
        size=$(sed 's/.*"sizeBytes":\([0-9]*\).*/\1/' record)
        read_back ""
        report
        exit
      fi

      # A misspelled parameter or Secret key also counts as a request, so that it cannot lead to plaintext.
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
        "$RECORD" "$taken" "$size" "$sum" "$encrypted" "$roles" "$secret" "$BACKUP_JOB_UID" >record

      # The key contains the BackupJob's uid, so files without a record are from a failed pod of this Job.
      discard() {
        rclone lsf --files-only "$directory" >listing || return 0
        grep -qxF -- "$name.json" listing || rclone delete "$directory" --include "/$name" --include "/$name.{sha256,roles,*.partial}" || true
      }
      trap discard EXIT
      # An evicted pod must stop at once, because its replacement writes the same key.
      trap 'trap - EXIT; kill $! || true; exit 143' TERM
      put stored/dump ""
      [ -z "$roles" ] || put stored/roles .roles
      put stored/sha256 .sha256
      put record .json
      trap - EXIT
      report
