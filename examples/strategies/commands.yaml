# BackupClasses for the strategy command-s3. Each gives an image and three shell commands.
apiVersion: backups.cozystack.io/v1alpha1
kind: BackupClass
metadata:
  name: mariadb-s3
  annotations: { kustomize.toolkit.fluxcd.io/substitute: disabled }
spec:
  strategies:
    - application: { apiGroup: apps, kind: StatefulSet }
      strategyRef: { apiGroup: jobdriver.backups.cozystack.io, kind: JobBackupStrategy, name: command-s3 }
      parameters:
        bucket: backups
        image: docker.io/library/mariadb:11.4
        user: root
        passwordKey: mariadb-root-password,MARIADB_ROOT_PASSWORD,MYSQL_ROOT_PASSWORD,password
        dump: |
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
        restore: |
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
        test: |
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
---
apiVersion: backups.cozystack.io/v1alpha1
kind: BackupClass
metadata:
  name: sqlite-s3
  annotations: { kustomize.toolkit.fluxcd.io/substitute: disabled }
spec:
  strategies:
    - application: { apiGroup: apps, kind: Deployment }
      strategyRef: { apiGroup: jobdriver.backups.cozystack.io, kind: JobBackupStrategy, name: command-s3 }
      parameters:
        bucket: backups
        image: docker.io/keinos/sqlite3:3.50.4
        atomic: "true"
        dump: |
          [ -f "${DATA_PATH:-}" ] || { echo "The Plan's parameters dataClaim and path name no file that user $(id -u) can see" >&2; exit 1; }
          # The read transaction keeps writers from restarting the copy.
          sqlite3 -bail "$DATA_PATH" '.timeout 60000' BEGIN 'SELECT count(*) FROM sqlite_master' '.backup copy' >/dev/null
          result=$(sqlite3 copy 'PRAGMA quick_check(1)')
          [ "$result" = ok ] || { echo "The database is damaged: $result" >&2; exit 1; }
          cat copy
        restore: |
          [ -n "${PLAN_PATH:-}" ] && [ -n "${DATA_PATH:-}" ] || { echo 'Pass the parameters dataClaim and path' >&2; exit 1; }
          ln -s "$DUMP" copy
          sqlite3 -bail "$DATA_PATH" '.timeout 60000' '.restore copy'
        test: |
          result=$(sqlite3 "$DUMP" 'PRAGMA integrity_check(1)')
          [ "$result" = ok ] || { echo "The database is damaged: $result" >&2; exit 1; }
          [ -z "$CHECK" ] || [ "$(printf '%s\n' "$CHECK" | sqlite3 -safe -bail "$DUMP")" = 1 ] || { echo 'The check did not return 1' >&2; exit 1; }
