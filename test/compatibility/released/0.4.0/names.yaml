comparison schema:
  - = left-behind
  - = releases-volume
  - = shortens-retention
  - renamedFrom
  - renamedTo
config schema:
  - age
  - charts
  - daily
  - hourly
  - latest
  - monthly
  - namespace
  - releaseName
  - set
  - tenantHistory
  - weekly
  - yearly
chart defaults:
  - .tenants.enabled = false
  - .backups.classes.mysql.type = mysql
  - .backups.classes.mysql.image = docker.io/library/mysql:8.4
chart schema:
  - = mysql
  - age
  - charts
  - daily
  - hourly
  - latest
  - monthly
  - releaseName
  - set
  - tenantHistory
  - tenants
  - weekly
  - yearly
codes:
  - CannotStart
  - InternalError
annotations:
  - minutehand.dev/contents
known keys:
  - contents
