# BackupClasses for the strategy command-s3. Each names an image, and a format for which the strategy has scripts.
apiVersion: backups.cozystack.io/v1alpha1
kind: BackupClass
metadata:
  name: mariadb-s3
spec:
  strategies:
    - application: { apiGroup: apps, kind: StatefulSet }
      strategyRef: { apiGroup: jobdriver.backups.cozystack.io, kind: JobBackupStrategy, name: command-s3 }
      parameters:
        bucket: backups
        image: docker.io/library/mariadb:11.4
        format: mariadb
---
apiVersion: backups.cozystack.io/v1alpha1
kind: BackupClass
metadata:
  name: sqlite-s3
spec:
  strategies:
    - application: { apiGroup: apps, kind: Deployment }
      strategyRef: { apiGroup: jobdriver.backups.cozystack.io, kind: JobBackupStrategy, name: command-s3 }
      parameters:
        bucket: backups
        image: docker.io/keinos/sqlite3:3.50.4@sha256:7ea29f0c7e91a8c3f315e831459d07000f34e9e9b25fbc30be2e0481b3e0450f
        format: sqlite
---
apiVersion: backups.cozystack.io/v1alpha1
kind: BackupClass
metadata:
  name: mysql-s3
spec:
  strategies:
    - application: { apiGroup: apps, kind: StatefulSet }
      strategyRef: { apiGroup: jobdriver.backups.cozystack.io, kind: JobBackupStrategy, name: command-s3 }
      parameters:
        bucket: backups
        image: docker.io/library/mysql:8.4
        format: mysql
