diff --base base -f in --trailers-from HEAD --now 2026-11-29T03:00:20Z -o json:
  - exit 0
explain cj/dump -f in --history --now 2026-11-29T03:00:20Z -o json:
  - exit 0
run restorejob --backup sessions-before-upgrade -f in --parameter bucket=silver-backups --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .spec.options.parameters.bucket = silver-backups
run cj/dump --kubeconfig kubeconfig --wait 1s -o json:
  - exit 3
  - .metadata.generation = 1
  - .metadata.managedFields[].operation = Update
status -f in --history --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .schedules[].history.successRate = 0
  - .schedules[].history.counts.failed = 0
verify backup/sessions-29971680 -f in --parameter bucket=backups --now 2026-11-29T03:00:20Z -o json:
  - exit 0
