apiVersion: backups.cozystack.io/v1alpha1
kind: Backup
spec:
  applicationRef:
    apiGroup: apps
    kind: StatefulSet
    name: desk
  driverMetadata:
    jobdriver.backups.cozystack.io/parameter/bucket: backups
    jobdriver.backups.cozystack.io/parameter/dump: |
      export MYSQL_PWD=$DB_PASSWORD
      # With MYSQL_PWD, the client never verifies the certificate. Unless it is told so, it warns of a login without a password.
      server=(--protocol=tcp --host="$DB_HOST" --port="${DB_PORT:-3306}" --user="$DB_USER" --skip-ssl-verify-server-cert --default-character-set=utf8mb4)
      query() { mariadb "${server[@]}" --raw --skip-column-names --execute "$1"; }
      own="NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema', '#mysql50#lost+found')"
      if [ "${DATABASES:-*}" = '*' ]; then
        query "SELECT schema_name FROM information_schema.schemata WHERE schema_name $own"
      else
        tr , '\n' <<<"$DATABASES" | sed 's/^ *//; s/ *$//; /^$/d'
      fi >names
      mapfile -t names <names
      [ ${#names[@]} != 0 ] || { echo 'The server has no database' >&2; exit 1; }
      query "SELECT concat('warning: ', table_schema, '.', table_name, ' uses ', engine, ', so its dump is consistent only if nothing writes to it.')
        FROM information_schema.tables JOIN information_schema.engines USING (engine) WHERE transactions = 'NO' AND table_schema $own LIMIT 1" >&2
      echo "note: The Backup has the databases ${names[*]}. A restore drops each one that it loads. Users and grants are not included." >&2
      mariadb-dump "${server[@]}" --single-transaction --routines --events --hex-blob --max-allowed-packet=1G \
        --add-drop-database --databases -- "${names[@]}" | gzip
    jobdriver.backups.cozystack.io/parameter/image: docker.io/library/mariadb:11.4
    jobdriver.backups.cozystack.io/parameter/passwordKey: mariadb-root-password,MARIADB_ROOT_PASSWORD,MYSQL_ROOT_PASSWORD,password
    jobdriver.backups.cozystack.io/parameter/restore: |
      # Prints the header and the sections of one database. A heading between a routine's DELIMITER lines is ignored.
      only() {
        HEADING="-- Current Database: \`${1//\`/\`\`}\`" LC_ALL=C awk '/^DELIMITER ;;?$/ { inside = $2 == ";;" }
          !inside && /^-- Current Database: `/ { other = $0 != ENVIRON["HEADING"]; found += !other } !other; END { exit !found }'
      }
      gzip -t "$DUMP" || exit 99
      [ -z "${DATABASE:-}" ] || gzip -d <"$DUMP" | only "$DATABASE" >/dev/null || { echo "The Backup has no database $DATABASE" >&2; exit 99; }
      gzip -d | if [ -n "${DATABASE:-}" ]; then only "$DATABASE"; else cat; fi |
        MYSQL_PWD=$DB_PASSWORD mariadb --protocol=tcp --host="$DB_HOST" --port="${DB_PORT:-3306}" --user="$DB_USER" \
          --skip-ssl-verify-server-cert --binary-mode --max-allowed-packet=1G --skip-print-query-on-error
    jobdriver.backups.cozystack.io/parameter/test: |
      mariadb-install-db --no-defaults --datadir="$PWD/data" --auth-root-authentication-method=normal --skip-test-db --force >/dev/null
      mariadbd --no-defaults --datadir="$PWD/data" --tmpdir="$PWD" --socket="$PWD/socket" --skip-networking --max-allowed-packet=1G \
        --innodb-flush-log-at-trx-commit=0 >server.log 2>&1 </dev/null &
      trap 'kill -9 $!' EXIT
      client() { mariadb --no-defaults --socket="$PWD/socket" --user=root --binary-mode --max-allowed-packet=1G --skip-print-query-on-error "$@"; }
      until client </dev/null 2>/dev/null; do
        kill -0 $! 2>/dev/null || { trap - EXIT; cat server.log >&2; exit 1; }
        sleep 0.2
      done
      gzip -d | client
      [ -z "$CHECK" ] || [ "$(client --skip-column-names <<<"$CHECK")" = 1 ] || { echo 'The check did not return 1' >&2; exit 1; }
    jobdriver.backups.cozystack.io/parameter/user: root
  planRef:
    name: desk
  strategyRef:
    apiGroup: jobdriver.backups.cozystack.io
    kind: JobBackupStrategy
    name: command-s3
  takenAt: 2026-12-28T12:00:02Z
status:
  artifact:
    checksum: sha256:491da483640f70955e5839ca6fbd1f975d0f77531610bec10e208bf9f12ddcaf
    sizeBytes: 45337
    uri: s3://backups/shop/desk-29974320.f92e93b4.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:491da483640f70955e5839ca6fbd1f975d0f77531610bec10e208bf9f12ddcaf","sizeBytes":45337,"uri":"s3://backups/shop/desk-29974320.f92e93b4.dump"}'
    minutehand.dev/notes: "A restore is not atomic: if it fails, the target can be partly restored. The Backup has the databases desk. A restore drops each one that it loads. Users and grants are not included."
    minutehand.dev/owner-uid: f92e93b4-216d-4a8d-b838-cc973bee652c
    minutehand.dev/verification: '{"completedAt":"2026-12-28T12:00:04Z","requestedAt":"2026-12-28T12:00:04Z","restoreSeconds":3,"result":"Passed"}'
    minutehand.dev/verify-request: 2026-12-28T12:00:04Z
  creationTimestamp: 2026-12-28T11:08:08Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: desk
    backups.cozystack.io/plan: desk
    jobdriver.backups.cozystack.io/backupjob: desk-29974320
  name: desk-29974320
  namespace: shop
  resourceVersion: "362"
  uid: b6c09666-839d-4985-a306-d4c45717a9b5
---
apiVersion: backups.cozystack.io/v1alpha1
kind: Backup
spec:
  applicationRef:
    apiGroup: apps
    kind: Deployment
    name: files
  driverMetadata:
    jobdriver.backups.cozystack.io/parameter/bucket: backups
    jobdriver.backups.cozystack.io/parameter/dataClaim: files-data
    jobdriver.backups.cozystack.io/parameter/dump: tar -czC "$DATA_PATH" notes
    jobdriver.backups.cozystack.io/parameter/image: docker.io/library/busybox:1.37
    jobdriver.backups.cozystack.io/parameter/restore: test "$DB_USER:$DB_PASSWORD" = 'clerk:open $esame' && tar -xzC "$DATA_PATH"
    jobdriver.backups.cozystack.io/parameter/test: tar -tzf "$DUMP" | grep -x "$CHECK"
    jobdriver.backups.cozystack.io/parameter/user: clerk
  planRef:
    name: files
  strategyRef:
    apiGroup: jobdriver.backups.cozystack.io
    kind: JobBackupStrategy
    name: command-s3
  takenAt: 2026-12-28T16:00:02Z
status:
  artifact:
    checksum: sha256:49d0c2023799c82673f9c7d27221e06c01ff179543d5887f3a413f057160b628
    sizeBytes: 132
    uri: s3://backups/shop/files-29974560.53ccb505.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:49d0c2023799c82673f9c7d27221e06c01ff179543d5887f3a413f057160b628","sizeBytes":132,"uri":"s3://backups/shop/files-29974560.53ccb505.dump"}'
    minutehand.dev/notes: "A restore is not atomic: if it fails, the target can be partly restored."
    minutehand.dev/owner-uid: 53ccb505-5c3f-4813-aed9-5f08dcc793bb
    minutehand.dev/verification: '{"completedAt":"2026-12-28T16:00:04Z","requestedAt":"2026-12-28T16:00:04Z","restoreSeconds":0,"result":"Passed"}'
    minutehand.dev/verify-request: 2026-12-28T16:00:04Z
  creationTimestamp: 2026-12-28T11:08:19Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: Deployment
    backups.cozystack.io/application-name: files
    backups.cozystack.io/plan: files
    jobdriver.backups.cozystack.io/backupjob: files-29974560
  name: files-29974560
  namespace: shop
  resourceVersion: "499"
  uid: e5e4672d-d150-487e-bf63-2e87f2504774
---
apiVersion: backups.cozystack.io/v1alpha1
kind: Backup
spec:
  applicationRef:
    apiGroup: apps
    kind: StatefulSet
    name: forum
  driverMetadata:
    jobdriver.backups.cozystack.io/parameter/bucket: backups
    jobdriver.backups.cozystack.io/parameter/dump: |
      export MYSQL_PWD=$DB_PASSWORD
      # With MYSQL_PWD, the client never verifies the certificate. Unless it is told so, it warns of a login without a password.
      server=(--protocol=tcp --host="$DB_HOST" --port="${DB_PORT:-3306}" --user="$DB_USER" --skip-ssl-verify-server-cert --default-character-set=utf8mb4)
      query() { mariadb "${server[@]}" --raw --skip-column-names --execute "$1"; }
      own="NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema', '#mysql50#lost+found')"
      if [ "${DATABASES:-*}" = '*' ]; then
        query "SELECT schema_name FROM information_schema.schemata WHERE schema_name $own"
      else
        tr , '\n' <<<"$DATABASES" | sed 's/^ *//; s/ *$//; /^$/d'
      fi >names
      mapfile -t names <names
      [ ${#names[@]} != 0 ] || { echo 'The server has no database' >&2; exit 1; }
      query "SELECT concat('warning: ', table_schema, '.', table_name, ' uses ', engine, ', so its dump is consistent only if nothing writes to it.')
        FROM information_schema.tables JOIN information_schema.engines USING (engine) WHERE transactions = 'NO' AND table_schema $own LIMIT 1" >&2
      echo "note: The Backup has the databases ${names[*]}. A restore drops each one that it loads. Users and grants are not included." >&2
      mariadb-dump "${server[@]}" --single-transaction --routines --events --hex-blob --max-allowed-packet=1G \
        --add-drop-database --databases -- "${names[@]}" | gzip
    jobdriver.backups.cozystack.io/parameter/image: docker.io/library/mariadb:11.4
    jobdriver.backups.cozystack.io/parameter/passwordKey: mariadb-root-password,MARIADB_ROOT_PASSWORD,MYSQL_ROOT_PASSWORD,password
    jobdriver.backups.cozystack.io/parameter/restore: |
      # Prints the header and the sections of one database. A heading between a routine's DELIMITER lines is ignored.
      only() {
        HEADING="-- Current Database: \`${1//\`/\`\`}\`" LC_ALL=C awk '/^DELIMITER ;;?$/ { inside = $2 == ";;" }
          !inside && /^-- Current Database: `/ { other = $0 != ENVIRON["HEADING"]; found += !other } !other; END { exit !found }'
      }
      gzip -t "$DUMP" || exit 99
      [ -z "${DATABASE:-}" ] || gzip -d <"$DUMP" | only "$DATABASE" >/dev/null || { echo "The Backup has no database $DATABASE" >&2; exit 99; }
      gzip -d | if [ -n "${DATABASE:-}" ]; then only "$DATABASE"; else cat; fi |
        MYSQL_PWD=$DB_PASSWORD mariadb --protocol=tcp --host="$DB_HOST" --port="${DB_PORT:-3306}" --user="$DB_USER" \
          --skip-ssl-verify-server-cert --binary-mode --max-allowed-packet=1G --skip-print-query-on-error
    jobdriver.backups.cozystack.io/parameter/test: |
      mariadb-install-db --no-defaults --datadir="$PWD/data" --auth-root-authentication-method=normal --skip-test-db --force >/dev/null
      mariadbd --no-defaults --datadir="$PWD/data" --tmpdir="$PWD" --socket="$PWD/socket" --skip-networking --max-allowed-packet=1G \
        --innodb-flush-log-at-trx-commit=0 >server.log 2>&1 </dev/null &
      trap 'kill -9 $!' EXIT
      client() { mariadb --no-defaults --socket="$PWD/socket" --user=root --binary-mode --max-allowed-packet=1G --skip-print-query-on-error "$@"; }
      until client </dev/null 2>/dev/null; do
        kill -0 $! 2>/dev/null || { trap - EXIT; cat server.log >&2; exit 1; }
        sleep 0.2
      done
      gzip -d | client
      [ -z "$CHECK" ] || [ "$(client --skip-column-names <<<"$CHECK")" = 1 ] || { echo 'The check did not return 1' >&2; exit 1; }
    jobdriver.backups.cozystack.io/parameter/user: root
  planRef:
    name: forum
  strategyRef:
    apiGroup: jobdriver.backups.cozystack.io
    kind: JobBackupStrategy
    name: command-s3
  takenAt: 2026-12-28T16:00:02Z
status:
  artifact:
    checksum: sha256:77d1e9904847c3664de7651427dedaa1cad41925755310a98ab2ae977f8f3b88
    sizeBytes: 1486
    uri: s3://backups/shop/forum-29974560.1cde8b11.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:77d1e9904847c3664de7651427dedaa1cad41925755310a98ab2ae977f8f3b88","sizeBytes":1486,"uri":"s3://backups/shop/forum-29974560.1cde8b11.dump"}'
    minutehand.dev/notes: "A restore is not atomic: if it fails, the target can be partly restored. The Backup has the databases forum my blog. A restore drops each one that it loads. Users and grants are not included."
    minutehand.dev/owner-uid: 1cde8b11-87ed-4d38-af5c-ed86f9769d4e
    minutehand.dev/verification: '{"completedAt":"2026-12-28T16:00:04Z","requestedAt":"2026-12-28T16:00:04Z","restoreSeconds":1,"result":"Passed"}'
    minutehand.dev/verify-request: 2026-12-28T16:00:04Z
  creationTimestamp: 2026-12-28T11:08:19Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: forum
    backups.cozystack.io/plan: forum
    jobdriver.backups.cozystack.io/backupjob: forum-29974560
  name: forum-29974560
  namespace: shop
  resourceVersion: "501"
  uid: 7e1ca5de-49b3-4e46-88ec-7d7686a417e3
---
apiVersion: backups.cozystack.io/v1alpha1
kind: Backup
spec:
  applicationRef:
    apiGroup: apps
    kind: StatefulSet
    name: ledger
  driverMetadata:
    jobdriver.backups.cozystack.io/parameter/bucket: backups
    jobdriver.backups.cozystack.io/parameter/databases: ledger
    jobdriver.backups.cozystack.io/parameter/encryptionSecret: shop-passphrase
    jobdriver.backups.cozystack.io/parameter/excludeRows: public.log
    jobdriver.backups.cozystack.io/parameter/excludeTables: public.cache_*
    jobdriver.backups.cozystack.io/parameter/image: docker.io/library/postgres:15
    jobdriver.backups.cozystack.io/parameter/preloadLibraries: auto_explain
    jobdriver.backups.cozystack.io/parameter/restoreMode: exact
  planRef:
    name: ledger
  strategyRef:
    apiGroup: jobdriver.backups.cozystack.io
    kind: JobBackupStrategy
    name: postgres-s3
  takenAt: 2026-12-28T16:00:02Z
status:
  artifact:
    checksum: sha256:a55d8bd014b4240094504d697bb611b52cdaa9c47ce047e3ae7137961eb0be2e
    sizeBytes: 10288
    uri: s3://backups/shop/ledger-29974560.5cc94035.pgdump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:a55d8bd014b4240094504d697bb611b52cdaa9c47ce047e3ae7137961eb0be2e","sizeBytes":10288,"uri":"s3://backups/shop/ledger-29974560.5cc94035.pgdump"}'
    minutehand.dev/data-bytes: "7355789"
    minutehand.dev/notes: "The Backup has the databases ledger. To restore one alone, pass --parameter database=NAME. ledger: The Backup leaves out the tables public.cache_a and the rows of public.log. ledger: A restore needs about 30 MB of free space (7183 kB of data, 23 MB of write-ahead log) on the server."
    minutehand.dev/owner-uid: 5cc94035-5715-43e0-b96e-1d23b06685a0
    minutehand.dev/verification: '{"completedAt":"2026-12-28T16:00:04Z","requestedAt":"2026-12-28T16:00:04Z","restoreSeconds":1,"result":"Passed"}'
    minutehand.dev/verify-request: 2026-12-28T16:00:04Z
  creationTimestamp: 2026-12-28T11:08:19Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: ledger
    backups.cozystack.io/plan: ledger
    jobdriver.backups.cozystack.io/backupjob: ledger-29974560
  name: ledger-29974560
  namespace: shop
  resourceVersion: "503"
  uid: cd404ed7-c0db-41fa-a40d-206c199edc94
---
apiVersion: backups.cozystack.io/v1alpha1
kind: Backup
spec:
  applicationRef:
    apiGroup: apps
    kind: StatefulSet
    name: orders
  driverMetadata:
    jobdriver.backups.cozystack.io/parameter/bucket: backups
    jobdriver.backups.cozystack.io/parameter/excludeDatabases: ledger
    jobdriver.backups.cozystack.io/parameter/image: docker.io/library/postgres:15
    jobdriver.backups.cozystack.io/parameter/passwordKey: adminpass
    jobdriver.backups.cozystack.io/parameter/restoreMode: exact
    jobdriver.backups.cozystack.io/parameter/secret: postgres-login
    jobdriver.backups.cozystack.io/parameter/user: postgres
  planRef:
    name: orders
  strategyRef:
    apiGroup: jobdriver.backups.cozystack.io
    kind: JobBackupStrategy
    name: postgres-s3
  takenAt: 2026-12-28T16:00:02Z
status:
  artifact:
    checksum: sha256:75f19b46fcff70243fc4f90dd0bd613972465691d3b82b71a5318093df342202
    sizeBytes: 20480
    uri: s3://backups/shop/orders-29974560.8231b0d3.pgdump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:75f19b46fcff70243fc4f90dd0bd613972465691d3b82b71a5318093df342202","sizeBytes":20480,"uri":"s3://backups/shop/orders-29974560.8231b0d3.pgdump"}'
    minutehand.dev/data-bytes: "7331213"
    minutehand.dev/notes: "The Backup has the databases my billing, orders. To restore one alone, pass --parameter database=NAME. my billing: A restore needs about 30 MB of free space (7159 kB of data, 23 MB of write-ahead log) on the server. orders: A restore needs about 30 MB of free space (7159 kB of data, 23 MB of write-ahead log) on the server."
    minutehand.dev/owner-uid: 8231b0d3-9811-4c49-95fb-3c0882dc0a5c
    minutehand.dev/verification: '{"completedAt":"2026-12-28T16:00:04Z","requestedAt":"2026-12-28T16:00:04Z","restoreSeconds":2,"result":"Passed"}'
    minutehand.dev/verify-request: 2026-12-28T16:00:04Z
  creationTimestamp: 2026-12-28T11:08:19Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: orders
    backups.cozystack.io/plan: orders
    jobdriver.backups.cozystack.io/backupjob: orders-29974560
  name: orders-29974560
  namespace: shop
  resourceVersion: "505"
  uid: a164916b-5c26-4df7-b79d-0a2426a7a7f4
---
apiVersion: backups.cozystack.io/v1alpha1
kind: Backup
spec:
  applicationRef:
    apiGroup: apps
    kind: StatefulSet
    name: sessions
  driverMetadata:
    jobdriver.backups.cozystack.io/parameter/bucket: backups
    jobdriver.backups.cozystack.io/parameter/image: docker.io/library/redis:7.4
    jobdriver.backups.cozystack.io/parameter/restoreMode: exact
  planRef:
    name: sessions
  strategyRef:
    apiGroup: jobdriver.backups.cozystack.io
    kind: JobBackupStrategy
    name: redis-s3
  takenAt: 2026-12-28T16:00:02Z
status:
  artifact:
    checksum: sha256:c4f2ef6bd112ad2863ac49db275ec5da3bc7754cda96b799e1b3e494dc577325
    sizeBytes: 188
    uri: s3://backups/shop/sessions-29974560.9090d316.rdb
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:c4f2ef6bd112ad2863ac49db275ec5da3bc7754cda96b799e1b3e494dc577325","sizeBytes":188,"uri":"s3://backups/shop/sessions-29974560.9090d316.rdb"}'
    minutehand.dev/data-bytes: "164396"
    minutehand.dev/owner-uid: 9090d316-fc12-4ad8-9157-7696acce0ed7
    minutehand.dev/verification: '{"completedAt":"2026-12-28T16:00:04Z","requestedAt":"2026-12-28T16:00:04Z","restoreSeconds":1,"result":"Passed"}'
    minutehand.dev/verify-request: 2026-12-28T16:00:04Z
  creationTimestamp: 2026-12-28T11:08:19Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: StatefulSet
    backups.cozystack.io/application-name: sessions
    backups.cozystack.io/plan: sessions
    jobdriver.backups.cozystack.io/backupjob: sessions-29974560
  name: sessions-29974560
  namespace: shop
  resourceVersion: "507"
  uid: c2594eff-2c8a-4f2f-8d06-5b0514bf6e47
---
apiVersion: backups.cozystack.io/v1alpha1
kind: Backup
spec:
  applicationRef:
    apiGroup: apps
    kind: Deployment
    name: wiki
  driverMetadata:
    jobdriver.backups.cozystack.io/parameter/atomic: "true"
    jobdriver.backups.cozystack.io/parameter/bucket: backups
    jobdriver.backups.cozystack.io/parameter/dataClaim: wiki-data
    jobdriver.backups.cozystack.io/parameter/dump: |
      [ -f "${DATA_PATH:-}" ] || { echo "The Plan's parameters dataClaim and path name no file that user $(id -u) can see" >&2; exit 1; }
      # The read transaction keeps writers from restarting the copy.
      sqlite3 -bail "$DATA_PATH" '.timeout 60000' BEGIN 'SELECT count(*) FROM sqlite_master' '.backup copy' >/dev/null
      result=$(sqlite3 copy 'PRAGMA quick_check(1)')
      [ "$result" = ok ] || { echo "The database is damaged: $result" >&2; exit 1; }
      cat copy
    jobdriver.backups.cozystack.io/parameter/image: docker.io/keinos/sqlite3:3.50.4
    jobdriver.backups.cozystack.io/parameter/path: wiki.db
    jobdriver.backups.cozystack.io/parameter/restore: |
      [ -n "${PLAN_PATH:-}" ] && [ -n "${DATA_PATH:-}" ] || { echo 'Pass the parameters dataClaim and path' >&2; exit 1; }
      ln -s "$DUMP" copy
      sqlite3 -bail "$DATA_PATH" '.timeout 60000' '.restore copy'
    jobdriver.backups.cozystack.io/parameter/test: |
      result=$(sqlite3 "$DUMP" 'PRAGMA integrity_check(1)')
      [ "$result" = ok ] || { echo "The database is damaged: $result" >&2; exit 1; }
      [ -z "$CHECK" ] || [ "$(printf '%s\n' "$CHECK" | sqlite3 -safe -bail "$DUMP")" = 1 ] || { echo 'The check did not return 1' >&2; exit 1; }
  planRef:
    name: wiki
  strategyRef:
    apiGroup: jobdriver.backups.cozystack.io
    kind: JobBackupStrategy
    name: command-s3
  takenAt: 2026-12-28T16:00:02Z
status:
  artifact:
    checksum: sha256:b23dc97e39d2885e9854473249c0dbb25fe0105daf5c7e7b1bda1295b4759a0e
    sizeBytes: 8192
    uri: s3://backups/shop/wiki-29974560.ec992585.dump
  phase: Ready
metadata:
  annotations:
    minutehand.dev/artifact: '{"checksum":"sha256:b23dc97e39d2885e9854473249c0dbb25fe0105daf5c7e7b1bda1295b4759a0e","sizeBytes":8192,"uri":"s3://backups/shop/wiki-29974560.ec992585.dump"}'
    minutehand.dev/owner-uid: ec992585-e606-4817-8f24-2398d9deddd4
    minutehand.dev/verification: '{"completedAt":"2026-12-28T16:00:04Z","requestedAt":"2026-12-28T16:00:04Z","restoreSeconds":0,"result":"Passed"}'
    minutehand.dev/verify-request: 2026-12-28T16:00:04Z
  creationTimestamp: 2026-12-28T11:08:19Z
  generation: 1
  labels:
    backups.cozystack.io/application-kind: Deployment
    backups.cozystack.io/application-name: wiki
    backups.cozystack.io/plan: wiki
    jobdriver.backups.cozystack.io/backupjob: wiki-29974560
  name: wiki-29974560
  namespace: shop
  resourceVersion: "509"
  uid: 46d74e30-4283-49b7-9506-99d628272381
