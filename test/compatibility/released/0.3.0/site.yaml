# The chart values and the Plans from which backups.yaml was recorded. Each Plan has the name of its application.
values:
  image: { repository: registry.example/minutehand }
  backups:
    bucket: backups
    classes:
      encrypted:
        type: postgres
        image: docker.io/library/postgres:15
        parameters: { encryptionSecret: shop-passphrase, preloadLibraries: auto_explain }
      files:
        type: command
        image: docker.io/library/busybox:1.37
        parameters:
          dump: tar -czC "$DATA_PATH" notes
          restore: test "$DB_USER:$DB_PASSWORD" = 'clerk:open $esame' && tar -xzC "$DATA_PATH"
          test: tar -tzf "$DUMP" | grep -x "$CHECK"
plans:
  orders:
    class: postgres-15
    parameters: { secret: postgres-login, passwordKey: adminpass, user: postgres, excludeDatabases: ledger }
  ledger:
    class: encrypted
    parameters: { databases: ledger, excludeTables: public.cache_*, excludeRows: public.log }
    check: select current_setting('auto_explain.log_min_duration', true) is not null and to_regclass('cache_a') is null and not exists (table log)
  sessions: { class: redis-7 }
  forum: { class: mariadb, check: SELECT count(*) = 1 FROM forum.posts }
  wiki:
    class: sqlite
    kind: Deployment
    parameters: { dataClaim: wiki-data, path: wiki.db }
    check: SELECT count(*) = 1 FROM pages
  files: { class: files, kind: Deployment, parameters: { dataClaim: files-data, user: clerk }, check: notes }
  # Has the data of desk.sql. The release cannot restore it under MariaDB's default max_allowed_packet.
  desk: { class: mariadb }
