# Generated from scripts/ by "npm run gen".
# Backs up one PostgreSQL database to a volume. See docs/backups.md for the Secrets.
# Set the BackupClass parameter "image" to the server's version.
apiVersion: jobdriver.backups.cozystack.io/v1alpha1
kind: JobBackupStrategy
metadata: { name: postgres-volume }
spec:
  activeDeadlineSeconds: 14400
  overridableParameters: [ encryptionSecret, restoreMode, capacity, preloadLibraries ]
  artifact:
    uri: "pvc://{{ Parameters.claim }}/{{ BackupJob.Namespace }}/{{ BackupJob.Name }}.{{ BackupJob.UID | slice: 0, 8 }}.pgdump"
  template:
    spec:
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
      initContainers:
        - name: dump
          image: '{{ Parameters.image | default: "docker.io/library/postgres:17" }}'
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ ALL ] }
          terminationMessagePolicy: FallbackToLogsOnError
          workingDir: /work
          volumeMounts: [ { name: work, mountPath: /work }, { name: tmp, mountPath: /tmp } ]
          envFrom: [ { secretRef: { name: "{{ Release.Name }}-backup" } } ]
          env:
            - { name: DEFAULT_RESTORE_MODE, value: '{{ Parameters.restoreMode | default: "" }}' }
            - name: RESTORE_USER
              valueFrom: { secretKeyRef: { name: "{{ Release.Name }}-restore", optional: true, key: PGUSER } }
            - name: RESTORE_MODE
              valueFrom:
                secretKeyRef: { name: "{{ Release.Name }}-restore", optional: true, key: RESTORE_MODE }
          command: [ bash, -c ]
          args:
            - |
              # Writes ./dump, and ./roles: a JSON object with what a restore needs and pg_dump leaves out.
              # RESTORE_USER names the role that restores, if it is not PGUSER.
              set -euo pipefail
              shopt -s inherit_errexit
              export LC_ALL=C PGCONNECT_TIMEOUT=${PGCONNECT_TIMEOUT:-30} PGAPPNAME=minutehand
              log=${TERMINATION_LOG:-/dev/termination-log}
              mode=${RESTORE_MODE:-${DEFAULT_RESTORE_MODE:-merge}}
              lock_timeout=${LOCK_TIMEOUT_SECONDS:-60}
              tmp=$$(mktemp -d "$PWD/tmp.XXXXXX")
              UNCHANGED='The database was not changed.'
              UNKNOWN='The database is either unchanged or completely restored: run the restore again.'
              outcome=''
              touch "$tmp/warnings"
              exec 3>&2 2>>"$tmp/errors"

              warn() { echo "warning: $*" >>"$tmp/warnings"; }
              fail() {
                echo "$*" >"$tmp/failure"
                exit 1
              }
              forget_errors() {
                cat "$tmp/errors" >&3
                : >"$tmp/errors"
              }

              # Prints the first error of a PostgreSQL program, and its usual fix.
              cause() {
                local error fix='See the log of the pod'
                error=$$(grep -aEm1 '(ERROR|FATAL|error):' "$tmp/errors" || tail -n1 "$tmp/errors")
                error=$$(sed -E 's/^.*(ERROR|FATAL|error): +//' <<<"$error")
                case $error in
                  *'depend on it'*)
                    error+=$$(sed -n '/^DETAIL: .* depends on /{s/^DETAIL: */: /p;q}' "$tmp/errors")
                    fix='Drop that object, or restore as a superuser with RESTORE_MODE=exact' ;;
                  *'lock timeout'* | *'statement timeout'* | *deadlock*) fix='End the transaction that holds the lock, or raise LOCK_TIMEOUT_SECONDS' ;;
                  *'being accessed'*) fix='End its sessions and prepared transactions' ;;
                  *'permission denied'* | *'must be '* | *'must have '*) fix='Grant that privilege, or use another PGUSER' ;;
                  *'version mismatch'* | *'unsupported version'*)
                    error+=$$(sed -n 's/.*server version: /: the server is /p' "$tmp/errors")
                    fix="Set the BackupClass parameter image to the server's major version" ;;
                  *'out of shared memory'*) fix='Raise max_locks_per_transaction' ;;
                  *'is not available'* | *locale* | *collation*) fix='Use a server and an image that have it' ;;
                  *'input file'* | *uncompress*) fix='The dump is damaged: use another Backup' ;;
                  *authentication* | 'database '*' does not exist' | *'connection to server'*) fix='Check the server and the Secret' ;;
                esac
                echo "${error:0:330}. $fix."
              }

              # on_exit [COMMAND] writes the message of a failure, and then runs the command.
              on_exit() {
                local status=$?
                set +e
                if [ "$status" != 0 ]; then
                  [ -s "$tmp/failure" ] || cause >"$tmp/failure"
                  [[ $outcome != "$UNCHANGED" || ! -e $tmp/committing ]] || outcome=$UNKNOWN
                  echo "$$(head -c 500 "$tmp/failure")${outcome:+ $outcome}" | tee "$log" >&2
                fi
                forget_errors
                "$@" 2>&3
                rm -rf "$tmp"
              }
              succeed() { cut -c-500 "$tmp/warnings" | tee "$log"; }

              # sql DATABASE [OPTION...] runs standard input, without the limits that are meant for the application.
              sql() {
                PGCLIENTENCODING=UTF8 psql -XAtqw -v ON_ERROR_STOP=1 -d "$@" -c "
                  SET statement_timeout = 0; SET lock_timeout = '${lock_timeout}s'; SET search_path = pg_catalog;
                  SET default_transaction_read_only = off; SET idle_in_transaction_session_timeout = 0;
                  SET client_min_messages = warning; SET tcp_keepalives_idle = 20; SET tcp_keepalives_interval = 3" -f -
              }

              # Prints a major version from the header of the dump: `from` for the server, `by` for pg_dump.
              dumped() { pg_restore -l dump | sed -nE "s/^; +Dumped $1 .* version: ([0-9]+).*/\1/p"; }
              trap on_exit EXIT

              pg_dump -w --format=custom --file=dump --lock-wait-timeout="${LOCK_TIMEOUT_SECONDS:-600}s" --dbname="$PGDATABASE"

              server=$$(dumped from) client=$$(dumped by)
              [ "$server" = "$client" ] ||
                warn "The server is PostgreSQL $server and pg_dump is $client, so a restore may fail. Set the BackupClass parameter image to postgres:$server."
              [[ $mode =~ ^(exact|merge)$ ]] || warn "A restore will reject the mode \"$mode\". Use exact or merge."

              sql "$PGDATABASE" -v mode="$mode" -v user="${RESTORE_USER:-}" >>"$tmp/warnings" <<'SQL' ||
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
                'public', to_regnamespace('public') IS NOT NULL,
                'extensions', array(SELECT jsonb_build_object('name', extname, 'owner', pg_get_userbyid(extowner), 'schema', nspname)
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
                warn "Roles and privileges could not be checked: $$(cause)"
              [ -s roles ] || rm -f roles
              succeed
      containers:
        - name: upload
          image: docker.io/rclone/rclone:1.73
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ ALL ] }
          terminationMessagePolicy: FallbackToLogsOnError
          workingDir: /work
          volumeMounts:
            - { name: work, mountPath: /work }
            - { name: tmp, mountPath: /tmp }
            - { name: backups, mountPath: /backups, readOnly: false }
          envFrom:
            - prefix: ENCRYPTION_
              secretRef:
                name: '{{ Parameters.encryptionSecret | default: "backup-encryption" }}'
                optional: true
          env:
            - name: URI
              value: "pvc://{{ Parameters.claim }}/{{ BackupJob.Namespace }}/{{ BackupJob.Name }}.{{ BackupJob.UID | slice: 0, 8 }}.pgdump"
            - { name: BACKUP_JOB_UID, value: "{{ BackupJob.UID }}" }
            - { name: RECORD, value: '{{ BackupJob.Record | replace: "$", "$$" }}' }
            - { name: PARAMETERS, value: '{{ Parameters | json | replace: "$", "$$" }}' }
            - name: KEY_SECRET
              value: '{{ Parameters.encryptionSecret | default: "backup-encryption" }}'
            - { name: VOLUME, value: /backups }
          command: [ sh, -c ]
          args:
            - |
              # Stores ./dump and ./roles at URI, reads them back, and writes the record last.
              set -eu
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
                case $URI in
                  */../*) fail "The URI $URI contains '..'. Correct the Backup or its BackupClass." ;;
                  s3://?*/?*) [ -n "${VOLUME:-}" ] && [ -z "${RCLONE_S3_PROVIDER:-}${RCLONE_S3_ENDPOINT:-}" ] || object=:s3:${URI#s3://} ;;
                  pvc://${CLAIM:-?*}/?*) object=${VOLUME:+$VOLUME/${URI#pvc://*/}} ;;
                esac
                [ -n "$object" ] || fail "This strategy cannot use the URI '$URI'. ${unreachable:-Correct the Backup or its BackupClass.}"
                # A bucket parameter that ends in a slash doubles it. Some servers have stored such a key as it is, and others cannot list it.
                case $object in
                  *//*) rclone lsf "${object%/*}/" 2>/dev/null | grep -qxF -- "${object##*/}" || object=$$(printf %s "$object" | tr -s /) ;;
                esac
                directory=${object%/*}/
                name=${object##*/}
              }
              on_volume() { [ "${URI#pvc:}" != "$URI" ]; }

              explain() { # ACTION
                cat rclone.log >&2
                cause=$$(tail -n 1 rclone.log | sed 's/.*api error //; s/.*last error was: //; s/.*Failed to [a-z]*: //' | tail -c 250)
                case $cause in
                  *"no space left"*) fail "Cannot $1 $URI: the disk is full. Free space on the volume or the node." ;;
                esac
                ! on_volume || fail "Cannot $1 $URI: $cause. Check that user $$(id -u) can use the volume."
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
              exists() { [ -n "$$(listed "$1" 2)" ]; } # SUFFIX
              checksum() { sha256sum | sed 's/^/sha256:/; s/ .*//'; }
              # The record and the encryption of an artifact.

              # Prints a top-level string of the record. These follow the nested Backup.
              recorded() { sed -n 's/.*"'"$1"'":"\([^"]*\)"[^}]*}$/\1/p' record; }
              is_encrypted() { [ "$$(head -c 8 "$1" | tr '\0' 0)" = RCLONE00 ]; }
              # Prints the encryption header and the first block, which is authenticated by itself.
              first_block() { rclone cat --count 65584 "$1" 2>rclone.log; }

              # Makes ":crypt:" the decrypted view of the directory "stored". Fails if the variable has no usable passphrase.
              use_passphrase() { # VARIABLE
                passphrase=$$(eval "printf %s \"\${$1:-}\"" | tr -d '\r')
                # rclone would use the first line only.
                [ -n "$passphrase" ] && [ "$$(printf %s "$passphrase" | wc -l)" -eq 0 ] || return
                RCLONE_CRYPT_PASSWORD=$$(printf '%s\n' "$passphrase" | rclone obscure -)
                export RCLONE_CRYPT_PASSWORD RCLONE_CRYPT_REMOTE=stored RCLONE_CRYPT_FILENAME_ENCRYPTION=off RCLONE_CRYPT_SUFFIX=none
                unset RCLONE_CRYPT_PASSWORD2 RCLONE_CRYPT_NO_DATA_ENCRYPTION RCLONE_CRYPT_PASS_BAD_BLOCKS
              }

              # Selects the passphrase that decrypts a file of "stored": the current one, or one that was kept as PASSPHRASE_NAME.
              find_passphrase() { # FILE
                for variable in $$(env | sed -nE 's/^((DEFAULT_)?ENCRYPTION_PASSPHRASE(_[A-Za-z0-9_]*)?)=.*/\1/p'); do
                  if use_passphrase "$variable" && rclone cat --count 1 ":crypt:$1" >/dev/null 2>&1; then return; fi
                done
                return 1
              }
              undecryptable() { # URI
                echo "The passphrase does not decrypt $1. Add the one it was taken with to Secret $KEY_SECRET, as the key PASSPHRASE_OLD."
              }

              warning=
              report() { printf '{"sizeBytes":%d,"checksum":"%s"}%s' "$size" "$sum" "$warning" >"${TERMINATION_LOG:-/dev/termination-log}"; }
              read_back() { # SUFFIX CHECKSUM
                [ "$$(rclone cat "$object$1" | checksum)" = "$2" ] ||
                  fail "$URI$1 cannot be read back as it was written. Check the storage and the permission to read it."
              }
              put() { # FILE SUFFIX
                # In the background, because a trap waits for a foreground command.
                # Some servers deny a request for a missing key to credentials that are limited to a prefix.
                rclone copyto --no-check-dest "$1" "$object$2" 2>rclone.log &
                wait $! || explain write
                ! on_volume || sync "$object$2" "$directory"
                read_back "$2" "$$(checksum <"$1")"
              }

              # Prints a warning if the Plan's previous artifact was encrypted through the same Secret, which no longer decrypts it.
              check_passphrase() (
                stem=$$(echo "$name" | sed -E 's/-[0-9]+(-manual)?\.[0-9a-f]{8}\.[a-z]+$//')
                previous=$$(grep -E "/$stem-[0-9]+(-manual)?\.[0-9a-f]{8}\.${name##*.}\.json$" listing | sort -n | sed -n '$s|.*/||p')
                [ -n "$previous" ] && rclone cat "$directory$previous" >record && grep -q '"encrypted":true' record || exit 0
                secret=$$(recorded passphraseSecret)
                [ "${secret:-$KEY_SECRET}" = "$KEY_SECRET" ] || exit 0
                first_block "$directory${previous%.json}" >stored/head && is_encrypted stored/head || exit 0
                find_passphrase head || printf '\nwarning: %s' "$$(undecryptable "${URI%/*}/${previous%.json}")"
              )

              locate "$URI"
              [ -s dump ] || fail "The dump is missing or empty. Read the log of the dump container."
              taken=$$(date -u -r dump +%Y-%m-%dT%H:%M:%SZ)
              ! on_volume || storage write mkdir "$directory"
              list
              mkdir -p stored
              warning=$$(check_passphrase)
              if exists .json; then
                storage read cat "$object.json" >record
                [ "$$(recorded backupJobUID)" = "$BACKUP_JOB_UID" ] || fail "$URI belongs to another Backup. Start a new backup."
                # An earlier pod of this Job has finished the upload.
                sum=$$(recorded checksum)
                size=$$(sed 's/.*"sizeBytes":\([0-9]*\).*/\1/' record)
                read_back "" "$sum"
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
              sum=$$(checksum <stored/dump)
              size=$$(wc -c <stored/dump)
              echo "${sum#sha256:}" >stored/sha256
              roles=
              [ ! -f stored/roles ] || roles=$$(checksum <stored/roles)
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
  restoreTemplate:
    spec:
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
      initContainers:
        - name: download
          image: docker.io/rclone/rclone:1.73
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ ALL ] }
          terminationMessagePolicy: FallbackToLogsOnError
          workingDir: /work
          volumeMounts:
            - { name: work, mountPath: /work }
            - { name: tmp, mountPath: /tmp }
            - { name: backups, mountPath: /backups, readOnly: true }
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
            - { name: EXTENSION, value: pgdump }
            - { name: SIZE, value: '{{ Backup.Artifact.SizeBytes | default: "" }}' }
            - name: KEY_SECRET
              value: '{{ Parameters.encryptionSecret | default: "backup-encryption" }}'
            - { name: VOLUME, value: /backups }
          command: [ sh, -c ]
          args:
            - |
              # Fetches the artifact at URI, checks it, and leaves ./dump and ./roles decrypted.
              set -eu
              outcome=" The target was not changed."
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
                case $URI in
                  */../*) fail "The URI $URI contains '..'. Correct the Backup or its BackupClass." ;;
                  s3://?*/?*) [ -n "${VOLUME:-}" ] && [ -z "${RCLONE_S3_PROVIDER:-}${RCLONE_S3_ENDPOINT:-}" ] || object=:s3:${URI#s3://} ;;
                  pvc://${CLAIM:-?*}/?*) object=${VOLUME:+$VOLUME/${URI#pvc://*/}} ;;
                esac
                [ -n "$object" ] || fail "This strategy cannot use the URI '$URI'. ${unreachable:-Correct the Backup or its BackupClass.}"
                # A bucket parameter that ends in a slash doubles it. Some servers have stored such a key as it is, and others cannot list it.
                case $object in
                  *//*) rclone lsf "${object%/*}/" 2>/dev/null | grep -qxF -- "${object##*/}" || object=$$(printf %s "$object" | tr -s /) ;;
                esac
                directory=${object%/*}/
                name=${object##*/}
              }
              on_volume() { [ "${URI#pvc:}" != "$URI" ]; }

              explain() { # ACTION
                cat rclone.log >&2
                cause=$$(tail -n 1 rclone.log | sed 's/.*api error //; s/.*last error was: //; s/.*Failed to [a-z]*: //' | tail -c 250)
                case $cause in
                  *"no space left"*) fail "Cannot $1 $URI: the disk is full. Free space on the volume or the node." ;;
                esac
                ! on_volume || fail "Cannot $1 $URI: $cause. Check that user $$(id -u) can use the volume."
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
              exists() { [ -n "$$(listed "$1" 2)" ]; } # SUFFIX
              checksum() { sha256sum | sed 's/^/sha256:/; s/ .*//'; }
              # The record and the encryption of an artifact.

              # Prints a top-level string of the record. These follow the nested Backup.
              recorded() { sed -n 's/.*"'"$1"'":"\([^"]*\)"[^}]*}$/\1/p' record; }
              is_encrypted() { [ "$$(head -c 8 "$1" | tr '\0' 0)" = RCLONE00 ]; }
              # Prints the encryption header and the first block, which is authenticated by itself.
              first_block() { rclone cat --count 65584 "$1" 2>rclone.log; }

              # Makes ":crypt:" the decrypted view of the directory "stored". Fails if the variable has no usable passphrase.
              use_passphrase() { # VARIABLE
                passphrase=$$(eval "printf %s \"\${$1:-}\"" | tr -d '\r')
                # rclone would use the first line only.
                [ -n "$passphrase" ] && [ "$$(printf %s "$passphrase" | wc -l)" -eq 0 ] || return
                RCLONE_CRYPT_PASSWORD=$$(printf '%s\n' "$passphrase" | rclone obscure -)
                export RCLONE_CRYPT_PASSWORD RCLONE_CRYPT_REMOTE=stored RCLONE_CRYPT_FILENAME_ENCRYPTION=off RCLONE_CRYPT_SUFFIX=none
                unset RCLONE_CRYPT_PASSWORD2 RCLONE_CRYPT_NO_DATA_ENCRYPTION RCLONE_CRYPT_PASS_BAD_BLOCKS
              }

              # Selects the passphrase that decrypts a file of "stored": the current one, or one that was kept as PASSPHRASE_NAME.
              find_passphrase() { # FILE
                for variable in $$(env | sed -nE 's/^((DEFAULT_)?ENCRYPTION_PASSPHRASE(_[A-Za-z0-9_]*)?)=.*/\1/p'); do
                  if use_passphrase "$variable" && rclone cat --count 1 ":crypt:$1" >/dev/null 2>&1; then return; fi
                done
                return 1
              }
              undecryptable() { # URI
                echo "The passphrase does not decrypt $1. Add the one it was taken with to Secret $KEY_SECRET, as the key PASSPHRASE_OLD."
              }

              # Without a recorded URI, the artifact has the name of the Backup.
              locate "${URI:-$STEM.$EXTENSION}"
              list
              exists "" || fail "The artifact $URI does not exist. Use another Backup."
              : >record
              if exists .json; then storage read cat "$object.json" >record; fi

              # A Backup has no checksum if its pod was deleted before a tick saw it.
              expected=${CHECKSUM:-$$(recorded checksum)}
              if [ -z "$expected" ]; then
                exists .sha256 || fail "The Backup has no checksum, and $URI.sha256 does not exist. Use another Backup."
                storage read cat "$object.sha256" >sha256
                expected=sha256:$$(cat sha256)
              fi

              storage read copyto "$object" stored/dump
              if [ "$$(checksum <stored/dump)" != "$expected" ]; then
                size=$$(wc -c <stored/dump)
                whole=${SIZE:-$$(sed -n 's/.*"sizeBytes":\([0-9]*\).*/\1/p' record)}
                [ "$size" -ge "${whole:-0}" ] || fail "The artifact $URI is truncated: it has $size of $whole bytes and does not match its checksum. Use another Backup."
                fail "The artifact $URI does not match its checksum: it was damaged or overwritten. Use another Backup."
              fi

              roles=$$(recorded rolesChecksum)
              if exists .roles; then
                storage read copyto "$object.roles" stored/roles
                [ -z "$roles" ] || [ "$$(checksum <stored/roles)" = "$roles" ] || fail "$URI.roles does not match its checksum. Use another Backup."
              elif [ -n "$roles" ]; then
                fail "$URI.roles does not exist, but the Backup was stored with it. Use another Backup."
              fi

              if is_encrypted stored/dump; then
                env | grep -qE '^(DEFAULT_)?ENCRYPTION_PASSPHRASE' ||
                  fail "$URI is encrypted, but Secret $KEY_SECRET is missing or has no key PASSPHRASE. Create it in this namespace."
                find_passphrase dump || fail "$$(undecryptable "$URI")"
                for file in stored/*; do storage decrypt moveto ":crypt:${file#*/}" "${file#*/}"; done
              else
                mv stored/* .
              fi
              rm -rf stored listing record sha256 rclone.log
      containers:
        - name: restore
          image: '{{ Parameters.image | default: "docker.io/library/postgres:17" }}'
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ ALL ] }
          terminationMessagePolicy: FallbackToLogsOnError
          workingDir: /work
          volumeMounts: [ { name: work, mountPath: /work }, { name: tmp, mountPath: /tmp } ]
          envFrom:
            - { secretRef: { name: "{{ Release.Name }}-backup" } }
            - { secretRef: { name: "{{ Release.Name }}-restore", optional: true } }
          env:
            - { name: DEFAULT_RESTORE_MODE, value: '{{ Parameters.restoreMode | default: "" }}' }
            - name: REQUESTED_RESTORE_MODE
              value: '{{ RestoreJob.Parameters.restoreMode | default: "" | replace: "$", "$$" }}'
            - name: REQUESTED_CAPACITY
              value: '{{ RestoreJob.Parameters.capacity | default: "" | replace: "$", "$$" }}'
          command: [ bash, -c ]
          args:
            - |
              # Restores ./dump into PGDATABASE, completely or not at all. See docs/postgresql.md.
              set -euo pipefail
              shopt -s inherit_errexit
              export LC_ALL=C PGCONNECT_TIMEOUT=${PGCONNECT_TIMEOUT:-30} PGAPPNAME=minutehand
              log=${TERMINATION_LOG:-/dev/termination-log}
              mode=${RESTORE_MODE:-${DEFAULT_RESTORE_MODE:-merge}}
              lock_timeout=${LOCK_TIMEOUT_SECONDS:-60}
              tmp=$$(mktemp -d "$PWD/tmp.XXXXXX")
              UNCHANGED='The database was not changed.'
              UNKNOWN='The database is either unchanged or completely restored: run the restore again.'
              outcome=''
              touch "$tmp/warnings"
              exec 3>&2 2>>"$tmp/errors"

              warn() { echo "warning: $*" >>"$tmp/warnings"; }
              fail() {
                echo "$*" >"$tmp/failure"
                exit 1
              }
              forget_errors() {
                cat "$tmp/errors" >&3
                : >"$tmp/errors"
              }

              # Prints the first error of a PostgreSQL program, and its usual fix.
              cause() {
                local error fix='See the log of the pod'
                error=$$(grep -aEm1 '(ERROR|FATAL|error):' "$tmp/errors" || tail -n1 "$tmp/errors")
                error=$$(sed -E 's/^.*(ERROR|FATAL|error): +//' <<<"$error")
                case $error in
                  *'depend on it'*)
                    error+=$$(sed -n '/^DETAIL: .* depends on /{s/^DETAIL: */: /p;q}' "$tmp/errors")
                    fix='Drop that object, or restore as a superuser with RESTORE_MODE=exact' ;;
                  *'lock timeout'* | *'statement timeout'* | *deadlock*) fix='End the transaction that holds the lock, or raise LOCK_TIMEOUT_SECONDS' ;;
                  *'being accessed'*) fix='End its sessions and prepared transactions' ;;
                  *'permission denied'* | *'must be '* | *'must have '*) fix='Grant that privilege, or use another PGUSER' ;;
                  *'version mismatch'* | *'unsupported version'*)
                    error+=$$(sed -n 's/.*server version: /: the server is /p' "$tmp/errors")
                    fix="Set the BackupClass parameter image to the server's major version" ;;
                  *'out of shared memory'*) fix='Raise max_locks_per_transaction' ;;
                  *'is not available'* | *locale* | *collation*) fix='Use a server and an image that have it' ;;
                  *'input file'* | *uncompress*) fix='The dump is damaged: use another Backup' ;;
                  *authentication* | 'database '*' does not exist' | *'connection to server'*) fix='Check the server and the Secret' ;;
                esac
                echo "${error:0:330}. $fix."
              }

              # on_exit [COMMAND] writes the message of a failure, and then runs the command.
              on_exit() {
                local status=$?
                set +e
                if [ "$status" != 0 ]; then
                  [ -s "$tmp/failure" ] || cause >"$tmp/failure"
                  [[ $outcome != "$UNCHANGED" || ! -e $tmp/committing ]] || outcome=$UNKNOWN
                  echo "$$(head -c 500 "$tmp/failure")${outcome:+ $outcome}" | tee "$log" >&2
                fi
                forget_errors
                "$@" 2>&3
                rm -rf "$tmp"
              }
              succeed() { cut -c-500 "$tmp/warnings" | tee "$log"; }

              # sql DATABASE [OPTION...] runs standard input, without the limits that are meant for the application.
              sql() {
                PGCLIENTENCODING=UTF8 psql -XAtqw -v ON_ERROR_STOP=1 -d "$@" -c "
                  SET statement_timeout = 0; SET lock_timeout = '${lock_timeout}s'; SET search_path = pg_catalog;
                  SET default_transaction_read_only = off; SET idle_in_transaction_session_timeout = 0;
                  SET client_min_messages = warning; SET tcp_keepalives_idle = 20; SET tcp_keepalives_interval = 3" -f -
              }

              # Prints a major version from the header of the dump: `from` for the server, `by` for pg_dump.
              dumped() { pg_restore -l dump | sed -nE "s/^; +Dumped $1 .* version: ([0-9]+).*/\1/p"; }
              # These functions turn an archive into SQL. A list is a file in the format of `pg_restore --list`.
              NAME='(("[^"]*")+|[A-Za-z0-9_$]+)'
              options=(--no-subscriptions)

              list() { pg_restore -l "$1" | sed '/^;/d'; }
              entries() { sed -nE "/^[0-9]+; [0-9]+ [0-9]+ ($1) /p"; }
              without() { sed -E "/^[0-9]+; [0-9]+ [0-9]+ ($1) /d"; }
              except() { grep -avxFf "$1" || [ $? = 1 ]; }

              # script ARCHIVE LIST [OPTION...]. The header would lift the lock timeout, and servers before 17 reject transaction_timeout.
              script() {
                pg_restore -f - "${options[@]}" -L "$2" "${@:3}" "$1" | sed -E "1,/^SET row_security/{/^SET lock_timeout/d
                  s/^SET transaction_timeout.*/SELECT set_config(name, '0', false) FROM pg_settings WHERE name = 'transaction_timeout';/}"
              }
              definitions() { script "$1" <(without 'TABLE DATA|BLOBS' <"$2") "${@:3}"; }

              # An attached index of a partition, and its constraint, cannot be dropped alone. They go with the parent's.
              drops() {
                awk 'NR == FNR { if ($4 $5 == "INDEXATTACH") attached[$6, $$(NF - 1)]; next }
                  !($4 ~ /^(INDEX|CONSTRAINT)$/ && ($5, $$(NF - 1)) in attached)' "$2" "$2" >"$tmp/drops"
                definitions "$1" "$tmp/drops" --clean --if-exists | sed -E '/^-- (Data for )?Name: /,${/^\\unrestrict /!d}'
              }

              # Prints CREATE DATABASE on the first line, then the owner, comment, settings and grants, all for the psql variable db.
              properties() {
                pg_restore -l --create "$1" | entries 'DATABASE|(ACL|COMMENT|SECURITY LABEL) - DATABASE' >"$tmp/list"
                script "$1" "$tmp/list" --create | sed -nE "
                  /^(CREATE|ALTER|COMMENT|SECURITY|GRANT|REVOKE|(RE)?SET SESSION) /!d
                  :more
                  /^([^'\"]|'[^']*'|\"[^\"]*\")*;$/!{N;bmore}
                  s/ DATABASE $NAME/ DATABASE :\"db\"/;s/ LOCALE_PROVIDER = libc//;p"
              }

              # Schemas and their grants come first: only a superuser can give an object to a role that lacks CREATE on its schema.
              FOUNDATION='SCHEMA|ACL - SCHEMA|EXTENSION'
              foundation() {
                # A dump has the schema public as a difference from its initial state.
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
                script dump <(entries 'SCHEMA|ACL - SCHEMA' <"$1")
                # A dump does not name the owner of an extension. If the owner cannot create it, the dump's own command follows.
                cat <<'SQL'
              DO $do$ DECLARE e jsonb; BEGIN
                FOR e IN SELECT jsonb_array_elements(current_setting('minutehand.record')::jsonb->'extensions') LOOP BEGIN
                  EXECUTE format('SET ROLE %I; CREATE EXTENSION IF NOT EXISTS %I SCHEMA %I; RESET ROLE', e->>'owner', e->>'name', e->>'schema');
                EXCEPTION WHEN OTHERS THEN NULL; END; END LOOP;
              END $do$;
              SQL
                script dump <(entries EXTENSION <"$1")
              }

              # Default privileges would add grants to the restored objects. Sets :redo to the commands that bring them back.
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

              # Replaces the properties of the current database, which are in the file $1, with those of the dump.
              set_properties() {
                cat <<'SQL'
              COMMENT ON DATABASE :"db" IS NULL;
              ALTER DATABASE :"db" CONNECTION LIMIT -1 IS_TEMPLATE false;
              SELECT format('REVOKE ALL ON DATABASE %I FROM %s CASCADE', datname, coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC')),
                format('GRANT ALL ON DATABASE %1$I TO %2$s; GRANT CONNECT, TEMPORARY ON DATABASE %1$I TO PUBLIC', datname, datdba::regrole)
                FROM pg_database, aclexplode(datacl) WHERE datname = :'db' \gexec
              SQL
                # A setting that is already equal is left alone, because only a superuser may be able to change it.
                except "$tmp/properties" <"$1" | sed -nE "s/^(ALTER .* :\"db\") SET ($NAME) TO .*/\1 RESET \2;/p"
                sed 1d "$tmp/properties" | except <(sed -nE '/^ALTER .* :"db" (SET|OWNER TO) .*;$/p' "$1")
              }
              # Creates the roles that the server lacks, and writes their names to $tmp/created. Existing roles stay as they are.
              create_roles() {
                # Roles are also read from the dump itself, because older Backups have no ./roles.
                definitions dump "$tmp/all" | sed -nE 's/^-- Name: .*; Type: .*; Owner: //;T;s/; Tablespace: .*//;/^-?$/d;s/"/""/g;s/.*/"&"/p' >"$tmp/owners"
                entries 'ACL|DEFAULT ACL|POLICY|USER MAPPING' <"$tmp/all" >"$tmp/list"
                script dump "$tmp/list" >"$tmp/grants"
                if [ "$mode" = exact ]; then
                  cat "$tmp/properties" >>"$tmp/grants"
                  sed -nE 's/^ALTER DATABASE :"db" OWNER TO (.*);$/\1/p' "$tmp/properties" >>"$tmp/owners"
                fi
                sed -nE "s/^(GRANT|REVOKE|ALTER DEFAULT) .* (TO|FROM) ($NAME)( WITH GRANT OPTION)?;$/\3/p
                  s/^(ALTER ROLE|CREATE USER MAPPING FOR) ($NAME) .*/\2/p
                  /^CREATE POLICY /{s/ (USING|WITH CHECK) \(.*/;/;s/.* TO ($NAME(, $NAME)*);$/\1/p}" "$tmp/grants" |
                  { grep -oE "$NAME" || true; } >"$tmp/grantees"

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
              COMMIT;
              \echo -n :names
              SQL
                [ ! -s "$tmp/failure" ]
                [ -z "$$(<"$tmp/memberships")" ] ||
                  warn "Existing roles lack memberships that they had at the backup. Grant those that are needed: $$(<"$tmp/memberships")."
                [ ! -s "$tmp/created" ] ||
                  warn "Roles were created without passwords. Run ALTER ROLE ... LOGIN PASSWORD for those that log in: $$(<"$tmp/created")."
              }
              USE_OWNER='Put the owner or a superuser into the restore Secret'
              scratch='' home=''

              digest() { sha256sum | cut -c-8; }

              # Names another database of the same server. PGDATABASE can be a URI or a connection string.
              sibling() {
                case $PGDATABASE in
                  postgres*://*\?*) echo "$PGDATABASE&dbname=$1" ;;
                  postgres*://*) echo "$PGDATABASE?dbname=$1" ;;
                  *=*) echo "$PGDATABASE dbname=$1" ;;
                  *) echo "$1" ;;
                esac
              }

              # Sets target (its name), exists, admin (another database, if one accepts us) and home (one of the two).
              connect() {
                local name
                exists=true admin='' home=$PGDATABASE
                target=$$(sql "$home" <<<'SELECT current_database()') || { exists=false target=$PGDATABASE; }
                for name in postgres template1; do
                  if [[ -z $admin && $name != "$target" ]] && sql "$$(sibling $name)" </dev/null; then admin=$$(sibling $name); fi
                done
                if ! $exists; then
                  [[ $mode = exact && $admin =~ ^(postgres|template1)$ ]] || exit 1
                  [ "$$(sql "$admin" -v db="$target" <<<"SELECT count(*) FROM pg_database WHERE datname = :'db'")" = 0 ] || exit 1
                  home=$admin
                fi
                forget_errors
                key=$$(digest <<<"$target")
                super=$$(sql "$home" <<<'SELECT rolsuper FROM pg_roles WHERE rolname = current_user')
              }

              # The lock belongs to an idle session, so it ends with the pod.
              lock() {
                coproc LOCK { sql "$home"; }
                echo "SELECT set_config(name, '0', false) FROM pg_settings WHERE name = 'transaction_timeout' \g /dev/null
                  BEGIN; SELECT pg_try_advisory_xact_lock($$((16#$key)));" >&"${LOCK[1]}"
                read -r <&"${LOCK[0]}"
                [ "$REPLY" = t ] || fail 'Another restore of this database is running. Wait until it has ended.'
              }

              # Runs SQL from the dump in a database.
              load() {
                cat <(
                  cat <<'SQL'
              \set record `cat :'tmp'/record`
              SET minutehand.record = :'record';
              \encoding :encoding
              SET standard_conforming_strings = on;
              SELECT set_config(name, '1s', false) FROM pg_settings WHERE name = 'client_connection_check_interval';
              SELECT current_database() AS db \gset
              SQL
                ) - | sql "$1" -o /dev/null -v mode="$mode" -v encoding="$encoding" -v client="$$(dumped by)" -v tmp="$tmp"
              }

              # Selects the entries of a list that PGUSER can (1) or cannot (0) replace. An entry ends with its owner, if it has one.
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
              foreign_table() { entries TABLE <"$tmp/foreign" | without 'TABLE DATA' | sed -n 1p | cut -d' ' -f4-; }

              drop_database() {
                sql "$admin" -v db="$1" <<<'ALTER DATABASE :"db" IS_TEMPLATE false; DROP DATABASE :"db" WITH (FORCE)'
              }
              databases() { sql "$admin" <<<"SELECT datname FROM pg_database WHERE datname ~ '$1' ORDER BY 1"; }

              # Creates the new database, and tries the steps that need special privileges. Returns 1 if the server rejects one.
              prepare_swap() {
                local name
                for name in $$(databases "^minutehand_new_${key}_[0-9]+$"); do drop_database "$name"; done
                forget_errors
                scratch=minutehand_new_${key}_$$(date +%s%N)
                sed -n '1p;/^ALTER DATABASE :"db" OWNER TO /p' "$tmp/properties" | sql "$admin" -v db="$scratch" -c "\\encoding $encoding" &&
                  { foundation "$tmp/all" && echo 'BEGIN;' && set_properties /dev/null && echo 'ROLLBACK;'; } | load "$$(sibling "$scratch")"
              }

              swap() {
                local prefix attempt undo oids renaming name status=0
                {
                  echo 'SET synchronous_commit = off;'
                  script dump <(without "$FOUNDATION" <"$tmp/all")
                  set_properties /dev/null
                } | load "$$(sibling "$scratch")"
                sql "$$(sibling "$scratch")" <<<'ANALYZE' 2>/dev/null || true

                # The pods of one Job have the same name, except for the last five characters.
                attempt=$$({ echo "${HOSTNAME%?????}" && head -c 65536 dump; } | digest)
                prefix=${target//[^a-z0-9]/_}
                prefix=undo_${prefix:0:20}_$key
                undo=${prefix}_$$(sql "$admin" <<<"SELECT to_char(now() AT TIME ZONE 'UTC', 'YYYYMMDD_HH24MISSMS')")_$attempt
                oids=$$(sql "$admin" -v db="$target" <<<"SELECT array_agg(oid) FROM pg_database WHERE datname = '$scratch' OR ($exists AND datname = :'db')")

                # RENAME holds new clients back and waits five seconds for the others, which a second session disconnects.
                # Unlike ALLOW_CONNECTIONS false, this leaves nothing behind if the pod is killed.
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
                  echo "SELECT format('SELECT pg_terminate_backend(%s)', pid) FROM pg_stat_activity WHERE datid = ANY('$oids') AND datid IN (
                    SELECT objid FROM pg_locks WHERE classid = 'pg_database'::regclass AND mode = 'AccessExclusiveLock') \gexec"
                  sleep 0.05
                done 2>/dev/null | sql "$admin" -v ON_ERROR_STOP=0 >/dev/null 2>&3 &
                wait "$renaming" || status=$?
                wait $! || true
                [ "$status" != 3 ] || outcome=$UNCHANGED
                [ "$status" = 0 ]
                scratch=''

                if ! $exists; then
                  warn "Database $target did not exist and was created."
                  return
                fi
                # After a retry, the first copy of this restore has the data that it replaced.
                local first=''
                for name in $$(databases "^${prefix}_[0-9_]{19}[0-9a-f]{8}$"); do
                  if [[ $name = "$undo" || ( -z $first && $name = *_$attempt ) ]]; then
                    first=$name
                    warn "The previous database is kept as $name until the next restore. Drop it to free its space."
                  else
                    drop_database "$name" || warn "The older copy $name could not be dropped."
                  fi
                done
              }

              # Dumps the target's schema, and the rows that PGUSER cannot replace.
              dump_target() {
                local skip
                sql "$home" -v encoding="$encoding" -0 >"$tmp/skip" <<'SQL' || return
              \encoding :encoding
              SELECT '--exclude-table-data=' || oid::regclass FROM pg_class WHERE relkind = 'r' AND oid >= 16384 AND pg_has_role(relowner, 'USAGE')
              SQL
                mapfile -d '' skip <"$tmp/skip"
                pg_dump -w -Fc -B -E "$encoding" -f "$tmp/target" --lock-wait-timeout="${lock_timeout}s" "${skip[@]}" -d "$home"
              }
              contents() { script "$@" | sed -E '1,/^SET row_security/d;/^\\unrestrict /d;/^-- (Data for )?Name: /d' | sha256sum; }

              # Objects of other roles, such as an administrator's extension, can stay if they already equal the backup's.
              foreign_is_equal() {
                list "$tmp/target" | mine 0 | awk -v mode="$mode" '{ id = $0; sub(/^[0-9]+; [0-9]+ [0-9]+ /, "", id) }
                  FILENAME == ARGV[1] { dumped[id]; next } mode == "exact" || id in dumped' "$tmp/foreign" - >"$tmp/target.foreign"
                [ "$$(contents dump "$tmp/foreign")" = "$$(contents "$tmp/target" "$tmp/target.foreign")" ]
              }
              name_foreign() {
                cut -d' ' -f4- "$tmp"/*foreign | sort | uniq -c | sort -sn | sed -E 's/^ *[0-9]+ //;s/ $//;4,$d' | paste -sd';'
              }

              # Without the privileges to assign the owners, a merge gives the objects to PGUSER, unless that locks an owner out.
              adopt() {
                local owners
                owners=$$(sql "$home" -v owners="$$(sort -u "$tmp/owners")" <<'SQL'
              SELECT string_agg(rolname, ', ') FROM pg_roles r, pg_database
              WHERE datname = current_database() AND pg_get_userbyid(datdba) <> current_user AND NOT rolsuper AND rolname !~ '^pg_'
                AND r.oid IN (SELECT to_regrole(unnest(string_to_array(:'owners', E'\n')))) AND NOT pg_has_role(r.oid, current_user, 'USAGE')
              SQL
                )
                [ -z "$owners" ] || fail "PGUSER cannot restore the objects of $owners with their owners. $USE_OWNER."
                warn "PGUSER now owns the restored objects, because it cannot assign the owners of: $$(name_foreign)."
                options+=(--no-owner)
                except <(entries '(COMMENT - )?EXTENSION' <"$tmp/foreign") <"$tmp/all" >"$tmp/mine"
              }

              # DROP TABLE silently takes these objects of other roles with it.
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
                    fail "The backup needs a database with $$(sed 's/.*template0 //;s/;$//;q' "$tmp/properties"). Create one, or set RESTORE_MODE=merge."
                  foreign_is_equal ||
                    fail "Objects that PGUSER does not own differ from the backup: $$(name_foreign). $USE_OWNER, or set RESTORE_MODE=merge."
                  list "$tmp/target" | mine 1 >"$tmp/target.mine"
                elif [ -s "$tmp/foreign" ] && ! { dump_target && foreign_is_equal; }; then
                  adopt
                fi
                forget_errors
                {
                  echo "BEGIN; SELECT array($ATTACHED) AS attached \gset"
                  if [ "$mode" = exact ]; then
                    drops "$tmp/target" "$tmp/target.mine"
                    echo 'SELECT count(lo_unlink(oid)) FROM pg_largeobject_metadata;'
                    cmp -s <(sed 1d "$tmp/properties") <(sed 1d "$tmp/target.properties") || set_properties "$tmp/target.properties"
                  else
                    drops dump "$tmp/mine"
                  fi
                  echo "SELECT format('DO %L', format('BEGIN RAISE USING MESSAGE = %L; END', 'must be owner of ' || name))
                    FROM (SELECT unnest(:'attached'::text[]) EXCEPT $ATTACHED) lost(name) \gexec"
                  reset_default_privileges
                  foundation "$tmp/mine"
                  # Without --single-transaction, large objects get a COMMIT of their own. The one at the end is removed.
                  script dump <(without "$FOUNDATION" <"$tmp/mine") --single-transaction | sed -E '1,/^SET row_security/{/^BEGIN;$/d}
                    /^COMMIT;$/{:more
                      $!{N;/\n(|--[^\n]*|\\unrestrict \w+)$/bmore};$s/^COMMIT;//}'
                  [ "$mode" = exact ] || printf '%s\n' "SELECT :'redo' \gexec"
                  printf '%s\n' 'SELECT \g :tmp/committing' 'COMMIT;'
                } | load "$home"
                [ -e "$tmp/committing" ] || fail 'The dump ends inside a statement. Use another Backup.'
                sql "$home" <<<'ANALYZE' 2>/dev/null || true
              }

              # Lists the roles that can log in and read a table. The owner of an empty database counts as one.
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
                encoding=$$(script dump /dev/null | sed -nE "s/^SET client_encoding = '(.*)';$/\1/p")
                if [ -s roles ]; then cat roles; else echo '{}'; fi >"$tmp/record"
              }

              restore() {
                local found reason='' owns=t
                [[ $mode =~ ^(exact|merge)$ ]] || fail "The restore mode \"$mode\" is unknown. Use exact or merge."
                connect
                lock
                if $exists; then
                  found=$$(sql "$home" <<<"SELECT string_agg(subname, ', ') FROM pg_subscription JOIN pg_database d ON d.oid = subdbid WHERE datname = current_database()")
                  [ -z "$found" ] || fail "A restore would break the subscriptions $found. Drop them first."
                  found=$$(sql "$home" <<<"SELECT string_agg(slot_name, ', ') FROM pg_replication_slots WHERE database = current_database()")
                  [[ -z $found || $mode = merge ]] || fail "A restore would break the replication slots $found. Stop their consumers and drop them first."
                  [ -z "$found" ] || warn "Resynchronize the consumers of the replication slots $found."
                  owns=$$(sql "$home" <<<"SELECT pg_has_role(datdba, 'USAGE') FROM pg_database WHERE datname = current_database()")
                  readers
                fi >"$tmp/readers"
                [ -z "$$(entries SUBSCRIPTION <"$tmp/all")" ] || warn 'The subscriptions of the backup were not restored. Create them again.'
                create_roles
                find_foreign

                if [ "$mode" = merge ]; then
                  in_place
                elif [ -z "$admin" ]; then
                  reason='PGUSER cannot connect to postgres or template1'
                elif $exists && [[ $owns = f || -s $tmp/foreign ]]; then
                  [[ $owns = t || -z $$(foreign_table) ]] || fail "PGUSER owns neither the database nor $$(foreign_table). $USE_OWNER."
                  reason='PGUSER does not own everything'
                elif prepare_swap; then
                  swap
                else
                  # A passing error, such as a full disk or a lost connection, must not cost the undo copy.
                  $exists && grep -aqE 'permission denied|must (be|have) |pg_hba|can only create extension' "$tmp/errors" || exit 1
                  reason=$$(cause)
                  drop_database "$scratch" 2>/dev/null || true
                  forget_errors
                  scratch=''
                fi
                if [ -n "$reason" ]; then
                  in_place
                  warn "The database was restored in place, without a copy for undo: ${reason%%. *}."
                fi
                if readers >"$tmp/readers.now" && found=$$(grep -vxFf "$tmp/readers.now" "$tmp/readers"); then
                  warn "These roles can no longer read any table, because the backup grants them none: ${found//$'\n'/, }."
                fi
              }

              clean_up() {
                [ -z "$scratch" ] || drop_database "$scratch"
                if [[ $outcome = "$UNCHANGED" && -s $tmp/created ]]; then sql "$home" <<<"DROP ROLE $$(<"$tmp/created")"; fi
              }

              echo "The restore was interrupted. $UNKNOWN" >"$log"
              outcome=$UNCHANGED
              trap 'on_exit clean_up' EXIT
              read_dump
              restore
              outcome='The database was restored.'
              succeed
  verifyTemplate:
    spec:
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
      initContainers:
        - name: download
          image: docker.io/rclone/rclone:1.73
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ ALL ] }
          terminationMessagePolicy: FallbackToLogsOnError
          workingDir: /work
          volumeMounts:
            - { name: work, mountPath: /work }
            - { name: tmp, mountPath: /tmp }
            - { name: backups, mountPath: /backups, readOnly: true }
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
            - { name: EXTENSION, value: pgdump }
            - { name: SIZE, value: '{{ Backup.Artifact.SizeBytes | default: "" }}' }
            - name: KEY_SECRET
              value: '{{ Parameters.encryptionSecret | default: "backup-encryption" }}'
            - { name: VOLUME, value: /backups }
          command: [ sh, -c ]
          args:
            - |
              # Fetches the artifact at URI, checks it, and leaves ./dump and ./roles decrypted.
              set -eu
              outcome=" The target was not changed."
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
                case $URI in
                  */../*) fail "The URI $URI contains '..'. Correct the Backup or its BackupClass." ;;
                  s3://?*/?*) [ -n "${VOLUME:-}" ] && [ -z "${RCLONE_S3_PROVIDER:-}${RCLONE_S3_ENDPOINT:-}" ] || object=:s3:${URI#s3://} ;;
                  pvc://${CLAIM:-?*}/?*) object=${VOLUME:+$VOLUME/${URI#pvc://*/}} ;;
                esac
                [ -n "$object" ] || fail "This strategy cannot use the URI '$URI'. ${unreachable:-Correct the Backup or its BackupClass.}"
                # A bucket parameter that ends in a slash doubles it. Some servers have stored such a key as it is, and others cannot list it.
                case $object in
                  *//*) rclone lsf "${object%/*}/" 2>/dev/null | grep -qxF -- "${object##*/}" || object=$$(printf %s "$object" | tr -s /) ;;
                esac
                directory=${object%/*}/
                name=${object##*/}
              }
              on_volume() { [ "${URI#pvc:}" != "$URI" ]; }

              explain() { # ACTION
                cat rclone.log >&2
                cause=$$(tail -n 1 rclone.log | sed 's/.*api error //; s/.*last error was: //; s/.*Failed to [a-z]*: //' | tail -c 250)
                case $cause in
                  *"no space left"*) fail "Cannot $1 $URI: the disk is full. Free space on the volume or the node." ;;
                esac
                ! on_volume || fail "Cannot $1 $URI: $cause. Check that user $$(id -u) can use the volume."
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
              exists() { [ -n "$$(listed "$1" 2)" ]; } # SUFFIX
              checksum() { sha256sum | sed 's/^/sha256:/; s/ .*//'; }
              # The record and the encryption of an artifact.

              # Prints a top-level string of the record. These follow the nested Backup.
              recorded() { sed -n 's/.*"'"$1"'":"\([^"]*\)"[^}]*}$/\1/p' record; }
              is_encrypted() { [ "$$(head -c 8 "$1" | tr '\0' 0)" = RCLONE00 ]; }
              # Prints the encryption header and the first block, which is authenticated by itself.
              first_block() { rclone cat --count 65584 "$1" 2>rclone.log; }

              # Makes ":crypt:" the decrypted view of the directory "stored". Fails if the variable has no usable passphrase.
              use_passphrase() { # VARIABLE
                passphrase=$$(eval "printf %s \"\${$1:-}\"" | tr -d '\r')
                # rclone would use the first line only.
                [ -n "$passphrase" ] && [ "$$(printf %s "$passphrase" | wc -l)" -eq 0 ] || return
                RCLONE_CRYPT_PASSWORD=$$(printf '%s\n' "$passphrase" | rclone obscure -)
                export RCLONE_CRYPT_PASSWORD RCLONE_CRYPT_REMOTE=stored RCLONE_CRYPT_FILENAME_ENCRYPTION=off RCLONE_CRYPT_SUFFIX=none
                unset RCLONE_CRYPT_PASSWORD2 RCLONE_CRYPT_NO_DATA_ENCRYPTION RCLONE_CRYPT_PASS_BAD_BLOCKS
              }

              # Selects the passphrase that decrypts a file of "stored": the current one, or one that was kept as PASSPHRASE_NAME.
              find_passphrase() { # FILE
                for variable in $$(env | sed -nE 's/^((DEFAULT_)?ENCRYPTION_PASSPHRASE(_[A-Za-z0-9_]*)?)=.*/\1/p'); do
                  if use_passphrase "$variable" && rclone cat --count 1 ":crypt:$1" >/dev/null 2>&1; then return; fi
                done
                return 1
              }
              undecryptable() { # URI
                echo "The passphrase does not decrypt $1. Add the one it was taken with to Secret $KEY_SECRET, as the key PASSPHRASE_OLD."
              }

              # Without a recorded URI, the artifact has the name of the Backup.
              locate "${URI:-$STEM.$EXTENSION}"
              list
              exists "" || fail "The artifact $URI does not exist. Use another Backup."
              : >record
              if exists .json; then storage read cat "$object.json" >record; fi

              # A Backup has no checksum if its pod was deleted before a tick saw it.
              expected=${CHECKSUM:-$$(recorded checksum)}
              if [ -z "$expected" ]; then
                exists .sha256 || fail "The Backup has no checksum, and $URI.sha256 does not exist. Use another Backup."
                storage read cat "$object.sha256" >sha256
                expected=sha256:$$(cat sha256)
              fi

              storage read copyto "$object" stored/dump
              if [ "$$(checksum <stored/dump)" != "$expected" ]; then
                size=$$(wc -c <stored/dump)
                whole=${SIZE:-$$(sed -n 's/.*"sizeBytes":\([0-9]*\).*/\1/p' record)}
                [ "$size" -ge "${whole:-0}" ] || fail "The artifact $URI is truncated: it has $size of $whole bytes and does not match its checksum. Use another Backup."
                fail "The artifact $URI does not match its checksum: it was damaged or overwritten. Use another Backup."
              fi

              roles=$$(recorded rolesChecksum)
              if exists .roles; then
                storage read copyto "$object.roles" stored/roles
                [ -z "$roles" ] || [ "$$(checksum <stored/roles)" = "$roles" ] || fail "$URI.roles does not match its checksum. Use another Backup."
              elif [ -n "$roles" ]; then
                fail "$URI.roles does not exist, but the Backup was stored with it. Use another Backup."
              fi

              if is_encrypted stored/dump; then
                env | grep -qE '^(DEFAULT_)?ENCRYPTION_PASSPHRASE' ||
                  fail "$URI is encrypted, but Secret $KEY_SECRET is missing or has no key PASSPHRASE. Create it in this namespace."
                find_passphrase dump || fail "$$(undecryptable "$URI")"
                for file in stored/*; do storage decrypt moveto ":crypt:${file#*/}" "${file#*/}"; done
              else
                mv stored/* .
              fi
              rm -rf stored listing record sha256 rclone.log
      containers:
        - name: verify
          image: '{{ Parameters.image | default: "docker.io/library/postgres:17" }}'
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ ALL ] }
          terminationMessagePolicy: FallbackToLogsOnError
          workingDir: /work
          volumeMounts: [ { name: work, mountPath: /work }, { name: tmp, mountPath: /tmp } ]
          env:
            - { name: DEFAULT_RESTORE_MODE, value: '{{ Parameters.restoreMode | default: "" }}' }
            - { name: CHECK, value: '{{ Verify.Check | replace: "$", "$$" }}' }
            - name: PRELOAD_LIBRARIES
              value: '{{ Parameters.preloadLibraries | default: "" | replace: "$", "$$" }}'
          command: [ bash, -c ]
          args:
            - |
              # Restores ./dump into a throwaway server, and runs the query in CHECK.
              set -euo pipefail
              shopt -s inherit_errexit
              export LC_ALL=C PGCONNECT_TIMEOUT=${PGCONNECT_TIMEOUT:-30} PGAPPNAME=minutehand
              log=${TERMINATION_LOG:-/dev/termination-log}
              mode=${RESTORE_MODE:-${DEFAULT_RESTORE_MODE:-merge}}
              lock_timeout=${LOCK_TIMEOUT_SECONDS:-60}
              tmp=$$(mktemp -d "$PWD/tmp.XXXXXX")
              UNCHANGED='The database was not changed.'
              UNKNOWN='The database is either unchanged or completely restored: run the restore again.'
              outcome=''
              touch "$tmp/warnings"
              exec 3>&2 2>>"$tmp/errors"

              warn() { echo "warning: $*" >>"$tmp/warnings"; }
              fail() {
                echo "$*" >"$tmp/failure"
                exit 1
              }
              forget_errors() {
                cat "$tmp/errors" >&3
                : >"$tmp/errors"
              }

              # Prints the first error of a PostgreSQL program, and its usual fix.
              cause() {
                local error fix='See the log of the pod'
                error=$$(grep -aEm1 '(ERROR|FATAL|error):' "$tmp/errors" || tail -n1 "$tmp/errors")
                error=$$(sed -E 's/^.*(ERROR|FATAL|error): +//' <<<"$error")
                case $error in
                  *'depend on it'*)
                    error+=$$(sed -n '/^DETAIL: .* depends on /{s/^DETAIL: */: /p;q}' "$tmp/errors")
                    fix='Drop that object, or restore as a superuser with RESTORE_MODE=exact' ;;
                  *'lock timeout'* | *'statement timeout'* | *deadlock*) fix='End the transaction that holds the lock, or raise LOCK_TIMEOUT_SECONDS' ;;
                  *'being accessed'*) fix='End its sessions and prepared transactions' ;;
                  *'permission denied'* | *'must be '* | *'must have '*) fix='Grant that privilege, or use another PGUSER' ;;
                  *'version mismatch'* | *'unsupported version'*)
                    error+=$$(sed -n 's/.*server version: /: the server is /p' "$tmp/errors")
                    fix="Set the BackupClass parameter image to the server's major version" ;;
                  *'out of shared memory'*) fix='Raise max_locks_per_transaction' ;;
                  *'is not available'* | *locale* | *collation*) fix='Use a server and an image that have it' ;;
                  *'input file'* | *uncompress*) fix='The dump is damaged: use another Backup' ;;
                  *authentication* | 'database '*' does not exist' | *'connection to server'*) fix='Check the server and the Secret' ;;
                esac
                echo "${error:0:330}. $fix."
              }

              # on_exit [COMMAND] writes the message of a failure, and then runs the command.
              on_exit() {
                local status=$?
                set +e
                if [ "$status" != 0 ]; then
                  [ -s "$tmp/failure" ] || cause >"$tmp/failure"
                  [[ $outcome != "$UNCHANGED" || ! -e $tmp/committing ]] || outcome=$UNKNOWN
                  echo "$$(head -c 500 "$tmp/failure")${outcome:+ $outcome}" | tee "$log" >&2
                fi
                forget_errors
                "$@" 2>&3
                rm -rf "$tmp"
              }
              succeed() { cut -c-500 "$tmp/warnings" | tee "$log"; }

              # sql DATABASE [OPTION...] runs standard input, without the limits that are meant for the application.
              sql() {
                PGCLIENTENCODING=UTF8 psql -XAtqw -v ON_ERROR_STOP=1 -d "$@" -c "
                  SET statement_timeout = 0; SET lock_timeout = '${lock_timeout}s'; SET search_path = pg_catalog;
                  SET default_transaction_read_only = off; SET idle_in_transaction_session_timeout = 0;
                  SET client_min_messages = warning; SET tcp_keepalives_idle = 20; SET tcp_keepalives_interval = 3" -f -
              }

              # Prints a major version from the header of the dump: `from` for the server, `by` for pg_dump.
              dumped() { pg_restore -l dump | sed -nE "s/^; +Dumped $1 .* version: ([0-9]+).*/\1/p"; }
              # These functions turn an archive into SQL. A list is a file in the format of `pg_restore --list`.
              NAME='(("[^"]*")+|[A-Za-z0-9_$]+)'
              options=(--no-subscriptions)

              list() { pg_restore -l "$1" | sed '/^;/d'; }
              entries() { sed -nE "/^[0-9]+; [0-9]+ [0-9]+ ($1) /p"; }
              without() { sed -E "/^[0-9]+; [0-9]+ [0-9]+ ($1) /d"; }
              except() { grep -avxFf "$1" || [ $? = 1 ]; }

              # script ARCHIVE LIST [OPTION...]. The header would lift the lock timeout, and servers before 17 reject transaction_timeout.
              script() {
                pg_restore -f - "${options[@]}" -L "$2" "${@:3}" "$1" | sed -E "1,/^SET row_security/{/^SET lock_timeout/d
                  s/^SET transaction_timeout.*/SELECT set_config(name, '0', false) FROM pg_settings WHERE name = 'transaction_timeout';/}"
              }
              definitions() { script "$1" <(without 'TABLE DATA|BLOBS' <"$2") "${@:3}"; }

              # An attached index of a partition, and its constraint, cannot be dropped alone. They go with the parent's.
              drops() {
                awk 'NR == FNR { if ($4 $5 == "INDEXATTACH") attached[$6, $$(NF - 1)]; next }
                  !($4 ~ /^(INDEX|CONSTRAINT)$/ && ($5, $$(NF - 1)) in attached)' "$2" "$2" >"$tmp/drops"
                definitions "$1" "$tmp/drops" --clean --if-exists | sed -E '/^-- (Data for )?Name: /,${/^\\unrestrict /!d}'
              }

              # Prints CREATE DATABASE on the first line, then the owner, comment, settings and grants, all for the psql variable db.
              properties() {
                pg_restore -l --create "$1" | entries 'DATABASE|(ACL|COMMENT|SECURITY LABEL) - DATABASE' >"$tmp/list"
                script "$1" "$tmp/list" --create | sed -nE "
                  /^(CREATE|ALTER|COMMENT|SECURITY|GRANT|REVOKE|(RE)?SET SESSION) /!d
                  :more
                  /^([^'\"]|'[^']*'|\"[^\"]*\")*;$/!{N;bmore}
                  s/ DATABASE $NAME/ DATABASE :\"db\"/;s/ LOCALE_PROVIDER = libc//;p"
              }

              # Schemas and their grants come first: only a superuser can give an object to a role that lacks CREATE on its schema.
              FOUNDATION='SCHEMA|ACL - SCHEMA|EXTENSION'
              foundation() {
                # A dump has the schema public as a difference from its initial state.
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
                script dump <(entries 'SCHEMA|ACL - SCHEMA' <"$1")
                # A dump does not name the owner of an extension. If the owner cannot create it, the dump's own command follows.
                cat <<'SQL'
              DO $do$ DECLARE e jsonb; BEGIN
                FOR e IN SELECT jsonb_array_elements(current_setting('minutehand.record')::jsonb->'extensions') LOOP BEGIN
                  EXECUTE format('SET ROLE %I; CREATE EXTENSION IF NOT EXISTS %I SCHEMA %I; RESET ROLE', e->>'owner', e->>'name', e->>'schema');
                EXCEPTION WHEN OTHERS THEN NULL; END; END LOOP;
              END $do$;
              SQL
                script dump <(entries EXTENSION <"$1")
              }

              # Default privileges would add grants to the restored objects. Sets :redo to the commands that bring them back.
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

              # Replaces the properties of the current database, which are in the file $1, with those of the dump.
              set_properties() {
                cat <<'SQL'
              COMMENT ON DATABASE :"db" IS NULL;
              ALTER DATABASE :"db" CONNECTION LIMIT -1 IS_TEMPLATE false;
              SELECT format('REVOKE ALL ON DATABASE %I FROM %s CASCADE', datname, coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC')),
                format('GRANT ALL ON DATABASE %1$I TO %2$s; GRANT CONNECT, TEMPORARY ON DATABASE %1$I TO PUBLIC', datname, datdba::regrole)
                FROM pg_database, aclexplode(datacl) WHERE datname = :'db' \gexec
              SQL
                # A setting that is already equal is left alone, because only a superuser may be able to change it.
                except "$tmp/properties" <"$1" | sed -nE "s/^(ALTER .* :\"db\") SET ($NAME) TO .*/\1 RESET \2;/p"
                sed 1d "$tmp/properties" | except <(sed -nE '/^ALTER .* :"db" (SET|OWNER TO) .*;$/p' "$1")
              }
              # Creates the roles that the server lacks, and writes their names to $tmp/created. Existing roles stay as they are.
              create_roles() {
                # Roles are also read from the dump itself, because older Backups have no ./roles.
                definitions dump "$tmp/all" | sed -nE 's/^-- Name: .*; Type: .*; Owner: //;T;s/; Tablespace: .*//;/^-?$/d;s/"/""/g;s/.*/"&"/p' >"$tmp/owners"
                entries 'ACL|DEFAULT ACL|POLICY|USER MAPPING' <"$tmp/all" >"$tmp/list"
                script dump "$tmp/list" >"$tmp/grants"
                if [ "$mode" = exact ]; then
                  cat "$tmp/properties" >>"$tmp/grants"
                  sed -nE 's/^ALTER DATABASE :"db" OWNER TO (.*);$/\1/p' "$tmp/properties" >>"$tmp/owners"
                fi
                sed -nE "s/^(GRANT|REVOKE|ALTER DEFAULT) .* (TO|FROM) ($NAME)( WITH GRANT OPTION)?;$/\3/p
                  s/^(ALTER ROLE|CREATE USER MAPPING FOR) ($NAME) .*/\2/p
                  /^CREATE POLICY /{s/ (USING|WITH CHECK) \(.*/;/;s/.* TO ($NAME(, $NAME)*);$/\1/p}" "$tmp/grants" |
                  { grep -oE "$NAME" || true; } >"$tmp/grantees"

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
              COMMIT;
              \echo -n :names
              SQL
                [ ! -s "$tmp/failure" ]
                [ -z "$$(<"$tmp/memberships")" ] ||
                  warn "Existing roles lack memberships that they had at the backup. Grant those that are needed: $$(<"$tmp/memberships")."
                [ ! -s "$tmp/created" ] ||
                  warn "Roles were created without passwords. Run ALTER ROLE ... LOGIN PASSWORD for those that log in: $$(<"$tmp/created")."
              }
              USE_OWNER='Put the owner or a superuser into the restore Secret'
              scratch='' home=''

              digest() { sha256sum | cut -c-8; }

              # Names another database of the same server. PGDATABASE can be a URI or a connection string.
              sibling() {
                case $PGDATABASE in
                  postgres*://*\?*) echo "$PGDATABASE&dbname=$1" ;;
                  postgres*://*) echo "$PGDATABASE?dbname=$1" ;;
                  *=*) echo "$PGDATABASE dbname=$1" ;;
                  *) echo "$1" ;;
                esac
              }

              # Sets target (its name), exists, admin (another database, if one accepts us) and home (one of the two).
              connect() {
                local name
                exists=true admin='' home=$PGDATABASE
                target=$$(sql "$home" <<<'SELECT current_database()') || { exists=false target=$PGDATABASE; }
                for name in postgres template1; do
                  if [[ -z $admin && $name != "$target" ]] && sql "$$(sibling $name)" </dev/null; then admin=$$(sibling $name); fi
                done
                if ! $exists; then
                  [[ $mode = exact && $admin =~ ^(postgres|template1)$ ]] || exit 1
                  [ "$$(sql "$admin" -v db="$target" <<<"SELECT count(*) FROM pg_database WHERE datname = :'db'")" = 0 ] || exit 1
                  home=$admin
                fi
                forget_errors
                key=$$(digest <<<"$target")
                super=$$(sql "$home" <<<'SELECT rolsuper FROM pg_roles WHERE rolname = current_user')
              }

              # The lock belongs to an idle session, so it ends with the pod.
              lock() {
                coproc LOCK { sql "$home"; }
                echo "SELECT set_config(name, '0', false) FROM pg_settings WHERE name = 'transaction_timeout' \g /dev/null
                  BEGIN; SELECT pg_try_advisory_xact_lock($$((16#$key)));" >&"${LOCK[1]}"
                read -r <&"${LOCK[0]}"
                [ "$REPLY" = t ] || fail 'Another restore of this database is running. Wait until it has ended.'
              }

              # Runs SQL from the dump in a database.
              load() {
                cat <(
                  cat <<'SQL'
              \set record `cat :'tmp'/record`
              SET minutehand.record = :'record';
              \encoding :encoding
              SET standard_conforming_strings = on;
              SELECT set_config(name, '1s', false) FROM pg_settings WHERE name = 'client_connection_check_interval';
              SELECT current_database() AS db \gset
              SQL
                ) - | sql "$1" -o /dev/null -v mode="$mode" -v encoding="$encoding" -v client="$$(dumped by)" -v tmp="$tmp"
              }

              # Selects the entries of a list that PGUSER can (1) or cannot (0) replace. An entry ends with its owner, if it has one.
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
              foreign_table() { entries TABLE <"$tmp/foreign" | without 'TABLE DATA' | sed -n 1p | cut -d' ' -f4-; }

              drop_database() {
                sql "$admin" -v db="$1" <<<'ALTER DATABASE :"db" IS_TEMPLATE false; DROP DATABASE :"db" WITH (FORCE)'
              }
              databases() { sql "$admin" <<<"SELECT datname FROM pg_database WHERE datname ~ '$1' ORDER BY 1"; }

              # Creates the new database, and tries the steps that need special privileges. Returns 1 if the server rejects one.
              prepare_swap() {
                local name
                for name in $$(databases "^minutehand_new_${key}_[0-9]+$"); do drop_database "$name"; done
                forget_errors
                scratch=minutehand_new_${key}_$$(date +%s%N)
                sed -n '1p;/^ALTER DATABASE :"db" OWNER TO /p' "$tmp/properties" | sql "$admin" -v db="$scratch" -c "\\encoding $encoding" &&
                  { foundation "$tmp/all" && echo 'BEGIN;' && set_properties /dev/null && echo 'ROLLBACK;'; } | load "$$(sibling "$scratch")"
              }

              swap() {
                local prefix attempt undo oids renaming name status=0
                {
                  echo 'SET synchronous_commit = off;'
                  script dump <(without "$FOUNDATION" <"$tmp/all")
                  set_properties /dev/null
                } | load "$$(sibling "$scratch")"
                sql "$$(sibling "$scratch")" <<<'ANALYZE' 2>/dev/null || true

                # The pods of one Job have the same name, except for the last five characters.
                attempt=$$({ echo "${HOSTNAME%?????}" && head -c 65536 dump; } | digest)
                prefix=${target//[^a-z0-9]/_}
                prefix=undo_${prefix:0:20}_$key
                undo=${prefix}_$$(sql "$admin" <<<"SELECT to_char(now() AT TIME ZONE 'UTC', 'YYYYMMDD_HH24MISSMS')")_$attempt
                oids=$$(sql "$admin" -v db="$target" <<<"SELECT array_agg(oid) FROM pg_database WHERE datname = '$scratch' OR ($exists AND datname = :'db')")

                # RENAME holds new clients back and waits five seconds for the others, which a second session disconnects.
                # Unlike ALLOW_CONNECTIONS false, this leaves nothing behind if the pod is killed.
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
                  echo "SELECT format('SELECT pg_terminate_backend(%s)', pid) FROM pg_stat_activity WHERE datid = ANY('$oids') AND datid IN (
                    SELECT objid FROM pg_locks WHERE classid = 'pg_database'::regclass AND mode = 'AccessExclusiveLock') \gexec"
                  sleep 0.05
                done 2>/dev/null | sql "$admin" -v ON_ERROR_STOP=0 >/dev/null 2>&3 &
                wait "$renaming" || status=$?
                wait $! || true
                [ "$status" != 3 ] || outcome=$UNCHANGED
                [ "$status" = 0 ]
                scratch=''

                if ! $exists; then
                  warn "Database $target did not exist and was created."
                  return
                fi
                # After a retry, the first copy of this restore has the data that it replaced.
                local first=''
                for name in $$(databases "^${prefix}_[0-9_]{19}[0-9a-f]{8}$"); do
                  if [[ $name = "$undo" || ( -z $first && $name = *_$attempt ) ]]; then
                    first=$name
                    warn "The previous database is kept as $name until the next restore. Drop it to free its space."
                  else
                    drop_database "$name" || warn "The older copy $name could not be dropped."
                  fi
                done
              }

              # Dumps the target's schema, and the rows that PGUSER cannot replace.
              dump_target() {
                local skip
                sql "$home" -v encoding="$encoding" -0 >"$tmp/skip" <<'SQL' || return
              \encoding :encoding
              SELECT '--exclude-table-data=' || oid::regclass FROM pg_class WHERE relkind = 'r' AND oid >= 16384 AND pg_has_role(relowner, 'USAGE')
              SQL
                mapfile -d '' skip <"$tmp/skip"
                pg_dump -w -Fc -B -E "$encoding" -f "$tmp/target" --lock-wait-timeout="${lock_timeout}s" "${skip[@]}" -d "$home"
              }
              contents() { script "$@" | sed -E '1,/^SET row_security/d;/^\\unrestrict /d;/^-- (Data for )?Name: /d' | sha256sum; }

              # Objects of other roles, such as an administrator's extension, can stay if they already equal the backup's.
              foreign_is_equal() {
                list "$tmp/target" | mine 0 | awk -v mode="$mode" '{ id = $0; sub(/^[0-9]+; [0-9]+ [0-9]+ /, "", id) }
                  FILENAME == ARGV[1] { dumped[id]; next } mode == "exact" || id in dumped' "$tmp/foreign" - >"$tmp/target.foreign"
                [ "$$(contents dump "$tmp/foreign")" = "$$(contents "$tmp/target" "$tmp/target.foreign")" ]
              }
              name_foreign() {
                cut -d' ' -f4- "$tmp"/*foreign | sort | uniq -c | sort -sn | sed -E 's/^ *[0-9]+ //;s/ $//;4,$d' | paste -sd';'
              }

              # Without the privileges to assign the owners, a merge gives the objects to PGUSER, unless that locks an owner out.
              adopt() {
                local owners
                owners=$$(sql "$home" -v owners="$$(sort -u "$tmp/owners")" <<'SQL'
              SELECT string_agg(rolname, ', ') FROM pg_roles r, pg_database
              WHERE datname = current_database() AND pg_get_userbyid(datdba) <> current_user AND NOT rolsuper AND rolname !~ '^pg_'
                AND r.oid IN (SELECT to_regrole(unnest(string_to_array(:'owners', E'\n')))) AND NOT pg_has_role(r.oid, current_user, 'USAGE')
              SQL
                )
                [ -z "$owners" ] || fail "PGUSER cannot restore the objects of $owners with their owners. $USE_OWNER."
                warn "PGUSER now owns the restored objects, because it cannot assign the owners of: $$(name_foreign)."
                options+=(--no-owner)
                except <(entries '(COMMENT - )?EXTENSION' <"$tmp/foreign") <"$tmp/all" >"$tmp/mine"
              }

              # DROP TABLE silently takes these objects of other roles with it.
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
                    fail "The backup needs a database with $$(sed 's/.*template0 //;s/;$//;q' "$tmp/properties"). Create one, or set RESTORE_MODE=merge."
                  foreign_is_equal ||
                    fail "Objects that PGUSER does not own differ from the backup: $$(name_foreign). $USE_OWNER, or set RESTORE_MODE=merge."
                  list "$tmp/target" | mine 1 >"$tmp/target.mine"
                elif [ -s "$tmp/foreign" ] && ! { dump_target && foreign_is_equal; }; then
                  adopt
                fi
                forget_errors
                {
                  echo "BEGIN; SELECT array($ATTACHED) AS attached \gset"
                  if [ "$mode" = exact ]; then
                    drops "$tmp/target" "$tmp/target.mine"
                    echo 'SELECT count(lo_unlink(oid)) FROM pg_largeobject_metadata;'
                    cmp -s <(sed 1d "$tmp/properties") <(sed 1d "$tmp/target.properties") || set_properties "$tmp/target.properties"
                  else
                    drops dump "$tmp/mine"
                  fi
                  echo "SELECT format('DO %L', format('BEGIN RAISE USING MESSAGE = %L; END', 'must be owner of ' || name))
                    FROM (SELECT unnest(:'attached'::text[]) EXCEPT $ATTACHED) lost(name) \gexec"
                  reset_default_privileges
                  foundation "$tmp/mine"
                  # Without --single-transaction, large objects get a COMMIT of their own. The one at the end is removed.
                  script dump <(without "$FOUNDATION" <"$tmp/mine") --single-transaction | sed -E '1,/^SET row_security/{/^BEGIN;$/d}
                    /^COMMIT;$/{:more
                      $!{N;/\n(|--[^\n]*|\\unrestrict \w+)$/bmore};$s/^COMMIT;//}'
                  [ "$mode" = exact ] || printf '%s\n' "SELECT :'redo' \gexec"
                  printf '%s\n' 'SELECT \g :tmp/committing' 'COMMIT;'
                } | load "$home"
                [ -e "$tmp/committing" ] || fail 'The dump ends inside a statement. Use another Backup.'
                sql "$home" <<<'ANALYZE' 2>/dev/null || true
              }

              # Lists the roles that can log in and read a table. The owner of an empty database counts as one.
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
                encoding=$$(script dump /dev/null | sed -nE "s/^SET client_encoding = '(.*)';$/\1/p")
                if [ -s roles ]; then cat roles; else echo '{}'; fi >"$tmp/record"
              }

              restore() {
                local found reason='' owns=t
                [[ $mode =~ ^(exact|merge)$ ]] || fail "The restore mode \"$mode\" is unknown. Use exact or merge."
                connect
                lock
                if $exists; then
                  found=$$(sql "$home" <<<"SELECT string_agg(subname, ', ') FROM pg_subscription JOIN pg_database d ON d.oid = subdbid WHERE datname = current_database()")
                  [ -z "$found" ] || fail "A restore would break the subscriptions $found. Drop them first."
                  found=$$(sql "$home" <<<"SELECT string_agg(slot_name, ', ') FROM pg_replication_slots WHERE database = current_database()")
                  [[ -z $found || $mode = merge ]] || fail "A restore would break the replication slots $found. Stop their consumers and drop them first."
                  [ -z "$found" ] || warn "Resynchronize the consumers of the replication slots $found."
                  owns=$$(sql "$home" <<<"SELECT pg_has_role(datdba, 'USAGE') FROM pg_database WHERE datname = current_database()")
                  readers
                fi >"$tmp/readers"
                [ -z "$$(entries SUBSCRIPTION <"$tmp/all")" ] || warn 'The subscriptions of the backup were not restored. Create them again.'
                create_roles
                find_foreign

                if [ "$mode" = merge ]; then
                  in_place
                elif [ -z "$admin" ]; then
                  reason='PGUSER cannot connect to postgres or template1'
                elif $exists && [[ $owns = f || -s $tmp/foreign ]]; then
                  [[ $owns = t || -z $$(foreign_table) ]] || fail "PGUSER owns neither the database nor $$(foreign_table). $USE_OWNER."
                  reason='PGUSER does not own everything'
                elif prepare_swap; then
                  swap
                else
                  # A passing error, such as a full disk or a lost connection, must not cost the undo copy.
                  $exists && grep -aqE 'permission denied|must (be|have) |pg_hba|can only create extension' "$tmp/errors" || exit 1
                  reason=$$(cause)
                  drop_database "$scratch" 2>/dev/null || true
                  forget_errors
                  scratch=''
                fi
                if [ -n "$reason" ]; then
                  in_place
                  warn "The database was restored in place, without a copy for undo: ${reason%%. *}."
                fi
                if readers >"$tmp/readers.now" && found=$$(grep -vxFf "$tmp/readers.now" "$tmp/readers"); then
                  warn "These roles can no longer read any table, because the backup grants them none: ${found//$'\n'/, }."
                fi
              }

              clean_up() {
                [ -z "$scratch" ] || drop_database "$scratch"
                if [[ $outcome = "$UNCHANGED" && -s $tmp/created ]]; then sql "$home" <<<"DROP ROLE $$(<"$tmp/created")"; fi
              }

              unset "${!PG@}"
              # The path of a socket is limited to about 100 bytes.
              PGHOST=$tmp
              [ ${#tmp} -lt 80 ] || PGHOST=$$(mktemp -d)
              export PGHOST PGDATA=$tmp/data PGUSER=minutehand_verify
              stop() {
                pg_ctl -s -m immediate stop
                rm -rf "$PGHOST"
              }
              trap 'on_exit stop' EXIT

              options+=(--no-tablespaces)
              read_dump
              sed -Ei "1s/ TABLESPACE = $NAME//" "$tmp/properties"
              server=$$(dumped from) image=$$(postgres -V | sed -E 's/[^0-9]*([0-9]+).*/\1/')
              [ "$server" = "$image" ] ||
                fail "The backup is from PostgreSQL $server, and a test on $image would not prove it. Set the BackupClass parameter image to postgres:$server and take a new backup."

              initdb --no-sync --auth=trust --username="$PGUSER" --encoding=UTF8 --locale=C >/dev/null
              # The image has few compiled locales, but the sources of all. LOCPATH hides the compiled ones.
              mapfile -t locales < <(definitions dump "$tmp/all" --create | grep -aE '^CREATE (DATABASE|COLLATION) ' | grep -oE '\b[a-z]{2,3}_[A-Z]{2}\.[-A-Za-z0-9]+' | sort -u)
              for locale in "${locales[@]}"; do
                [ -z "$$(env LC_ALL="$locale" locale 2>&1 >/dev/null)" ] || export LOCPATH=$tmp
              done
              for locale in ${LOCPATH:+"${locales[@]}" en_US.utf8}; do
                charset=${locale#*.}
                localedef -i "${locale%.*}" -f "${charset/utf8/UTF-8}" "$tmp/$locale" 2>&3 || true
              done

              # The lock table is about as large as the real server's, so a restore that would overflow it there fails here.
              locks=$$(sed -nE 's/.*"locks": ([0-9]+).*/\1/p' "$tmp/record")
              cat >>"$PGDATA/postgresql.conf" <<CONF
              listen_addresses = ''
              unix_socket_directories = '$PGHOST'
              shared_preload_libraries = '$$(sed -nE 's/.* EXTENSION - (pg_stat_statements|pgaudit) $/\1/p' "$tmp/all" | paste -sd,)'
              max_connections = 100
              max_locks_per_transaction = $$((${locks:-6400} < 1000 ? 10 : ${locks:-6400} / 100))
              dynamic_shared_memory_type = mmap # /dev/shm has 64 MB in a pod.
              huge_pages = off
              fsync = off
              full_page_writes = off
              autovacuum = off
              CONF
              pg_ctl -s -w -l "$tmp/server.log" start 3>&- || fail "The test server did not start: $$(grep -am1 FATAL "$tmp/server.log")"

              recorded() { sql postgres -v tmp="$tmp" <<<"\set record \`cat :'tmp'/record\`
                SELECT :'record'::jsonb->>'$1'"; }
              user=$$(recorded user) real_mode=$$(recorded mode)
              user=${user:-$PGUSER} real_mode=${real_mode:-$mode}
              export PGDATABASE=restored

              # The first restore rebuilds the live database. The second replaces it, with the role and mode of a real restore.
              mode=exact SECONDS=0
              (restore)
              PGUSER=$user mode=$real_mode
              if [[ $mode != exact || $$(sql "$PGDATABASE" <<<'SHOW is_superuser') != on ]]; then
                outcome="The dump loads, but role $user cannot restore it in mode $mode." SECONDS=0
                (
                  # The real role may be unable to change these rows, which are equal here only because no application has run.
                  connect
                  find_foreign
                  [ -z "$$(foreign_table)" ] || fail "PGUSER does not own $$(foreign_table). $USE_OWNER, and take a new backup."
                  restore
                )
              fi
              seconds=$SECONDS outcome=''

              if [ -n "${CHECK:-}" ]; then
                forget_errors
                result=$$(PGCLIENTENCODING=UTF8 psql -XAtqw -P null=NULL -c "$CHECK") || fail "The check failed: $$(cause)"
                [ "$result" != f ] || fail 'The check returned false. Inspect the data of this Backup.'
                [ "$result" = t ] || fail 'The check did not return true. It must return one row with one boolean.'
              fi
              echo "{\"restoreSeconds\":$seconds}" >"$log"
  checkTemplate:
    spec:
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
      containers:
        - name: check
          image: docker.io/rclone/rclone:1.73
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ ALL ] }
          terminationMessagePolicy: FallbackToLogsOnError
          workingDir: /work
          volumeMounts:
            - { name: work, mountPath: /work }
            - { name: tmp, mountPath: /tmp }
            - { name: backups, mountPath: /backups, readOnly: true }
          envFrom:
            - prefix: ENCRYPTION_
              secretRef:
                name: '{{ Parameters.encryptionSecret | default: "backup-encryption" }}'
                optional: true
            - { prefix: DEFAULT_ENCRYPTION_, secretRef: { name: backup-encryption, optional: true } }
          env:
            - { name: ARTIFACTS, value: '{{ Check.Artifacts | replace: "$", "$$" }}' }
            - { name: VOLUME, value: /backups }
          command: [ sh, -c ]
          args:
            - |
              # Reports the state of each artifact in ARTIFACTS. It changes nothing in the storage.
              set -eu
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
                case $URI in
                  */../*) fail "The URI $URI contains '..'. Correct the Backup or its BackupClass." ;;
                  s3://?*/?*) [ -n "${VOLUME:-}" ] && [ -z "${RCLONE_S3_PROVIDER:-}${RCLONE_S3_ENDPOINT:-}" ] || object=:s3:${URI#s3://} ;;
                  pvc://${CLAIM:-?*}/?*) object=${VOLUME:+$VOLUME/${URI#pvc://*/}} ;;
                esac
                [ -n "$object" ] || fail "This strategy cannot use the URI '$URI'. ${unreachable:-Correct the Backup or its BackupClass.}"
                # A bucket parameter that ends in a slash doubles it. Some servers have stored such a key as it is, and others cannot list it.
                case $object in
                  *//*) rclone lsf "${object%/*}/" 2>/dev/null | grep -qxF -- "${object##*/}" || object=$$(printf %s "$object" | tr -s /) ;;
                esac
                directory=${object%/*}/
                name=${object##*/}
              }
              on_volume() { [ "${URI#pvc:}" != "$URI" ]; }

              explain() { # ACTION
                cat rclone.log >&2
                cause=$$(tail -n 1 rclone.log | sed 's/.*api error //; s/.*last error was: //; s/.*Failed to [a-z]*: //' | tail -c 250)
                case $cause in
                  *"no space left"*) fail "Cannot $1 $URI: the disk is full. Free space on the volume or the node." ;;
                esac
                ! on_volume || fail "Cannot $1 $URI: $cause. Check that user $$(id -u) can use the volume."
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
              exists() { [ -n "$$(listed "$1" 2)" ]; } # SUFFIX
              checksum() { sha256sum | sed 's/^/sha256:/; s/ .*//'; }
              # The record and the encryption of an artifact.

              # Prints a top-level string of the record. These follow the nested Backup.
              recorded() { sed -n 's/.*"'"$1"'":"\([^"]*\)"[^}]*}$/\1/p' record; }
              is_encrypted() { [ "$$(head -c 8 "$1" | tr '\0' 0)" = RCLONE00 ]; }
              # Prints the encryption header and the first block, which is authenticated by itself.
              first_block() { rclone cat --count 65584 "$1" 2>rclone.log; }

              # Makes ":crypt:" the decrypted view of the directory "stored". Fails if the variable has no usable passphrase.
              use_passphrase() { # VARIABLE
                passphrase=$$(eval "printf %s \"\${$1:-}\"" | tr -d '\r')
                # rclone would use the first line only.
                [ -n "$passphrase" ] && [ "$$(printf %s "$passphrase" | wc -l)" -eq 0 ] || return
                RCLONE_CRYPT_PASSWORD=$$(printf '%s\n' "$passphrase" | rclone obscure -)
                export RCLONE_CRYPT_PASSWORD RCLONE_CRYPT_REMOTE=stored RCLONE_CRYPT_FILENAME_ENCRYPTION=off RCLONE_CRYPT_SUFFIX=none
                unset RCLONE_CRYPT_PASSWORD2 RCLONE_CRYPT_NO_DATA_ENCRYPTION RCLONE_CRYPT_PASS_BAD_BLOCKS
              }

              # Selects the passphrase that decrypts a file of "stored": the current one, or one that was kept as PASSPHRASE_NAME.
              find_passphrase() { # FILE
                for variable in $$(env | sed -nE 's/^((DEFAULT_)?ENCRYPTION_PASSPHRASE(_[A-Za-z0-9_]*)?)=.*/\1/p'); do
                  if use_passphrase "$variable" && rclone cat --count 1 ":crypt:$1" >/dev/null 2>&1; then return; fi
                done
                return 1
              }
              undecryptable() { # URI
                echo "The passphrase does not decrypt $1. Add the one it was taken with to Secret $KEY_SECRET, as the key PASSPHRASE_OLD."
              }
              # Compares artifacts with what their Backups record, and downloads as little as possible.

              # A storage error ends the pod, unless it affects only the content of an older artifact, such as one in an archive tier.
              read_failed() {
                [ -n "$states" ] || explain read
                return 1
              }

              # Whether the file was written after the checksum file, and in the last three days. A copied bucket is thus not read daily.
              was_rewritten() { # SUFFIX
                written=$$(listed "$1" 1)
                [ "${written:-0}" -gt "$$(($$(listed .sha256 1) + 0))" ] && [ "$$((written / 1000000000))" -gt "$$(($$(date +%s) - 259200))" ]
              }

              differs() { # SUFFIX CHECKSUM
                [ -n "$2" ] || return
                rm -f unread
                actual=$$({ rclone cat "$object$1" 2>rclone.log || : >unread; } | checksum)
                if [ -e unread ]; then read_failed; else [ "$actual" != "$2" ]; fi
              }

              # Sets state to P (present), M (missing), C (changed) or U (undecryptable). An unknown size or checksum is "-".
              inspect() { # SIZE CHECKSUM DEPTH
                state=M
                exists "" || return 0
                : >record
                if exists .json; then rclone cat "$object.json" >record 2>rclone.log || read_failed || true; fi
                roles=$$(recorded rolesChecksum)
                [ -z "$roles" ] || exists .roles || return 0
                state=C
                whole=${1#-} sum=${2#-}
                whole=${whole:-$$(sed -n 's/.*"sizeBytes":\([0-9]*\).*/\1/p' record)} sum=${sum:-$$(recorded checksum)}
                [ -z "$whole" ] || [ "$$(listed "" 2)" = "$whole" ] || return 0
                if [ "$3" = content ] || was_rewritten "" || was_rewritten .roles; then
                  if differs "" "$sum" || differs .roles "$roles"; then return; fi
                fi
                state=P
                mkdir -p stored
                if ! grep -q '"encrypted":false[^}]*}$' record && { first_block "$object" >stored/head || read_failed; } && is_encrypted stored/head; then
                  find_passphrase head || state=U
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

              print_state() { echo "$state $URI"; }
              inspect_all print_state
              printf '{"artifacts":"%s"}' "$states" >"${TERMINATION_LOG:-/dev/termination-log}"
  deleteTemplate:
    spec:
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
      containers:
        - name: delete
          image: docker.io/rclone/rclone:1.73
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ ALL ] }
          terminationMessagePolicy: FallbackToLogsOnError
          workingDir: /work
          volumeMounts:
            - { name: work, mountPath: /work }
            - { name: tmp, mountPath: /tmp }
            - { name: backups, mountPath: /backups, readOnly: false }
          envFrom:
            - { secretRef: { name: backup-s3, optional: true } }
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
            - { name: EXTENSION, value: pgdump }
            - name: ARTIFACTS
              value: '{{ Replacement.Artifacts | default: "" | replace: "$", "$$" }}'
            - name: KEY_SECRET
              value: '{{ Replacement.Parameters.encryptionSecret | default: "backup-encryption" }}'
            - { name: CLAIM, value: "{{ Parameters.claim }}" }
            - { name: VOLUME, value: /backups }
          command: [ sh, -c ]
          args:
            - |
              # Deletes the artifact at URI and the files next to it. Succeeds if they are already gone.
              # It deletes nothing unless the artifacts in ARTIFACTS, which replace this one, are intact.
              set -eu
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
                case $URI in
                  */../*) fail "The URI $URI contains '..'. Correct the Backup or its BackupClass." ;;
                  s3://?*/?*) [ -n "${VOLUME:-}" ] && [ -z "${RCLONE_S3_PROVIDER:-}${RCLONE_S3_ENDPOINT:-}" ] || object=:s3:${URI#s3://} ;;
                  pvc://${CLAIM:-?*}/?*) object=${VOLUME:+$VOLUME/${URI#pvc://*/}} ;;
                esac
                [ -n "$object" ] || fail "This strategy cannot use the URI '$URI'. ${unreachable:-Correct the Backup or its BackupClass.}"
                # A bucket parameter that ends in a slash doubles it. Some servers have stored such a key as it is, and others cannot list it.
                case $object in
                  *//*) rclone lsf "${object%/*}/" 2>/dev/null | grep -qxF -- "${object##*/}" || object=$$(printf %s "$object" | tr -s /) ;;
                esac
                directory=${object%/*}/
                name=${object##*/}
              }
              on_volume() { [ "${URI#pvc:}" != "$URI" ]; }

              explain() { # ACTION
                cat rclone.log >&2
                cause=$$(tail -n 1 rclone.log | sed 's/.*api error //; s/.*last error was: //; s/.*Failed to [a-z]*: //' | tail -c 250)
                case $cause in
                  *"no space left"*) fail "Cannot $1 $URI: the disk is full. Free space on the volume or the node." ;;
                esac
                ! on_volume || fail "Cannot $1 $URI: $cause. Check that user $$(id -u) can use the volume."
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
              exists() { [ -n "$$(listed "$1" 2)" ]; } # SUFFIX
              checksum() { sha256sum | sed 's/^/sha256:/; s/ .*//'; }
              # The record and the encryption of an artifact.

              # Prints a top-level string of the record. These follow the nested Backup.
              recorded() { sed -n 's/.*"'"$1"'":"\([^"]*\)"[^}]*}$/\1/p' record; }
              is_encrypted() { [ "$$(head -c 8 "$1" | tr '\0' 0)" = RCLONE00 ]; }
              # Prints the encryption header and the first block, which is authenticated by itself.
              first_block() { rclone cat --count 65584 "$1" 2>rclone.log; }

              # Makes ":crypt:" the decrypted view of the directory "stored". Fails if the variable has no usable passphrase.
              use_passphrase() { # VARIABLE
                passphrase=$$(eval "printf %s \"\${$1:-}\"" | tr -d '\r')
                # rclone would use the first line only.
                [ -n "$passphrase" ] && [ "$$(printf %s "$passphrase" | wc -l)" -eq 0 ] || return
                RCLONE_CRYPT_PASSWORD=$$(printf '%s\n' "$passphrase" | rclone obscure -)
                export RCLONE_CRYPT_PASSWORD RCLONE_CRYPT_REMOTE=stored RCLONE_CRYPT_FILENAME_ENCRYPTION=off RCLONE_CRYPT_SUFFIX=none
                unset RCLONE_CRYPT_PASSWORD2 RCLONE_CRYPT_NO_DATA_ENCRYPTION RCLONE_CRYPT_PASS_BAD_BLOCKS
              }

              # Selects the passphrase that decrypts a file of "stored": the current one, or one that was kept as PASSPHRASE_NAME.
              find_passphrase() { # FILE
                for variable in $$(env | sed -nE 's/^((DEFAULT_)?ENCRYPTION_PASSPHRASE(_[A-Za-z0-9_]*)?)=.*/\1/p'); do
                  if use_passphrase "$variable" && rclone cat --count 1 ":crypt:$1" >/dev/null 2>&1; then return; fi
                done
                return 1
              }
              undecryptable() { # URI
                echo "The passphrase does not decrypt $1. Add the one it was taken with to Secret $KEY_SECRET, as the key PASSPHRASE_OLD."
              }
              # Compares artifacts with what their Backups record, and downloads as little as possible.

              # A storage error ends the pod, unless it affects only the content of an older artifact, such as one in an archive tier.
              read_failed() {
                [ -n "$states" ] || explain read
                return 1
              }

              # Whether the file was written after the checksum file, and in the last three days. A copied bucket is thus not read daily.
              was_rewritten() { # SUFFIX
                written=$$(listed "$1" 1)
                [ "${written:-0}" -gt "$$(($$(listed .sha256 1) + 0))" ] && [ "$$((written / 1000000000))" -gt "$$(($$(date +%s) - 259200))" ]
              }

              differs() { # SUFFIX CHECKSUM
                [ -n "$2" ] || return
                rm -f unread
                actual=$$({ rclone cat "$object$1" 2>rclone.log || : >unread; } | checksum)
                if [ -e unread ]; then read_failed; else [ "$actual" != "$2" ]; fi
              }

              # Sets state to P (present), M (missing), C (changed) or U (undecryptable). An unknown size or checksum is "-".
              inspect() { # SIZE CHECKSUM DEPTH
                state=M
                exists "" || return 0
                : >record
                if exists .json; then rclone cat "$object.json" >record 2>rclone.log || read_failed || true; fi
                roles=$$(recorded rolesChecksum)
                [ -z "$roles" ] || exists .roles || return 0
                state=C
                whole=${1#-} sum=${2#-}
                whole=${whole:-$$(sed -n 's/.*"sizeBytes":\([0-9]*\).*/\1/p' record)} sum=${sum:-$$(recorded checksum)}
                [ -z "$whole" ] || [ "$$(listed "" 2)" = "$whole" ] || return 0
                if [ "$3" = content ] || was_rewritten "" || was_rewritten .roles; then
                  if differs "" "$sum" || differs .roles "$roles"; then return; fi
                fi
                state=P
                mkdir -p stored
                if ! grep -q '"encrypted":false[^}]*}$' record && { first_block "$object" >stored/head || read_failed; } && is_encrypted stored/head; then
                  find_passphrase head || state=U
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
                [ "sha256:$$(cat sha256)" = "$CHECKSUM" ] || fail "$URI belongs to another Backup, which has overwritten it. $keep"
              fi

              # Minutehand reads these sentences: it records the loss, and makes a Backup that was not deleted restorable again.
              if exists ""; then outcome=" Nothing was deleted."; fi
              unreachable="It holds the Backup that replaces this one. Pin this Backup, or delete it and its files yourself."
              require_intact() {
                case $state in
                  M) fail "The artifact $URI does not exist, so it cannot replace this Backup." ;;
                  C) fail "The artifact $URI does not match its record, so it cannot replace this Backup." ;;
                  U) fail "$$(undecryptable "$URI")" ;;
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
