next -f in --output wide --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .schedules[].name = dump
  - not .schedules[].name = quota
simulate --for 2h -f in --output wide --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .totals.runs = 12
  - not .outcome = succeeded
get backups -f in --output wide --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .backups[].phase = Ready
  - not .backups[].plan = sessions-redis
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --output wide:
  - exit 0
  - not prints JSON
  - not .name = nightly
  - not .outcome = taken
status -f in --output wide --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .complete = true
  - not .counts.stuck = 0
coverage -f in --output wide --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .complete = true
  - not .counts.exempt = 0
import backups --source BUCKET --kubeconfig kubeconfig --output wide --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .dryRun = false
  - not .complete = true
restore plan/orders --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --dry-run=client --backup-first -o json:
  - exit 0
  - .restores[].undo.plan = orders
  - .restores[].undo.state = planned
restore -n shop --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --lost -o json:
  - exit 0
  - prints JSON
  - .dryRun = false
download plan/sessions --before 2026-12-26T18:00:00Z --source BUCKET --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --as ada -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
download plan/sessions --source BUCKET --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --before 2026-12-26T18:00:00Z -o json:
  - exit 0
download plan/sessions --source BUCKET --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --before 2026-12-25T00:00:00Z -o json:
  - exit 1
  - .file = null
  - .backup = null
  - not .backup.writer = null
download plan/sessions --before 2026-12-26T18:00:00Z --source BUCKET --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --cluster other -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
download plan/sessions --before 2026-12-26T18:00:00Z --source BUCKET --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --config off.yaml -o json:
  - exit 0
download plan/sessions --before 2026-12-26T18:00:00Z --source BUCKET --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --context other -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
download plan/sessions --before 2026-12-26T18:00:00Z --source BUCKET --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig -o json:
  - exit 0
  - prints JSON
  - .plan = sessions
download plan/sessions --before 2026-12-26T18:00:00Z --source BUCKET --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --namespace shop -o json:
  - exit 0
download plan/sessions --before 2026-12-26T18:00:00Z --source BUCKET --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --namespace other -o json:
  - exit 1
  - not prints JSON
  - not .plan = sessions
  - not .namespace = shop
download plan/sessions --before 2026-12-26T18:00:00Z --source BUCKET --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --no-color -o json:
  - exit 0
download plan/sessions --before 2026-12-26T18:00:00Z --source BUCKET --kubeconfig kubeconfig --now 2026-12-26T22:00:00Z -o json:
  - exit 0
  - .backup.ageSeconds = 21598
  - not .backup.ageSeconds = 17998
download plan/sessions --before 2026-12-26T18:00:00Z --source BUCKET --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --output json:
  - exit 0
download plan/sessions --before 2026-12-26T18:00:00Z --source BUCKET --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --output text:
  - exit 0
  - not prints JSON
  - not .plan = sessions
  - not .namespace = shop
download plan/sessions --before 2026-12-26T18:00:00Z --source BUCKET --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --output yaml:
  - exit 0
  - prints YAML
  - not prints JSON
download plan/sessions --before 2026-12-26T18:00:00Z --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --source BUCKET -o json:
  - exit 0
download plan/sessions --before 2026-12-26T18:00:00Z --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --source missing -o json:
  - exit 1
  - not prints JSON
  - not .plan = sessions
  - not .namespace = shop
download plan/sessions --before 2026-12-26T18:00:00Z --source BUCKET --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --to copy.rdb -o json:
  - exit 0
  - creates copy.rdb
  - not creates sessions-29971680.rdb
download plan/sessions --before 2026-12-26T18:00:00Z --source BUCKET --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --user other -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
download plan/sessions --before 2026-12-26T18:00:00Z --source BUCKET --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --writer none -o json:
  - exit 0
download plan/sessions --before 2026-12-26T18:00:00Z --source BUCKET --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --writer 0123abcd -o json:
  - exit 1
  - .file = null
  - .backup = null
  - not .backup.writer = null
delete backup/sessions-29971680 --namespace shop --source BUCKET --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --as ada -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
delete backup/sessions-29971680 --namespace shop --source BUCKET --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --cluster other -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
delete backup/sessions-29971680 --namespace shop --source BUCKET --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --config off.yaml -o json:
  - exit 0
delete backup/sessions-29971680 --namespace shop --source BUCKET --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --context other -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
delete backup/sessions-29971680 --namespace shop --source BUCKET --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --config config.yaml --dry-run client -o json:
  - exit 0
  - .dryRun = true
  - .backups[].state = planned
  - not sends a write
delete backup/sessions-29971680 --namespace shop --source BUCKET --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --config config.yaml --dry-run server -o json:
  - exit 0
  - .dryRun = true
  - .backups[].state = planned
  - not sends a write
delete backup/sessions-29971680 --namespace shop --source BUCKET --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig -o json:
  - exit 0
  - prints JSON
  - sends a write
delete backup/sessions-29971680 --source BUCKET --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --namespace shop -o json:
  - exit 0
delete backup/sessions-29971680 --source BUCKET --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --namespace other -o json:
  - exit 1
  - not prints JSON
  - not sends a write
  - not .dryRun = false
delete backup/sessions-29971680 --namespace shop --source BUCKET --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --no-color -o json:
  - exit 0
delete backup/sessions-29971680 --namespace shop --source BUCKET --yes --kubeconfig kubeconfig --now 2026-12-26T22:00:00Z -o json:
  - exit 0
  - .backups[].ageSeconds = 21598
  - not .backups[].ageSeconds = 17998
delete backup/sessions-29971680 --namespace shop --source BUCKET --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --output json:
  - exit 0
delete backup/sessions-29971680 --namespace shop --source BUCKET --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --output text:
  - exit 0
  - not prints JSON
  - not .dryRun = false
  - not .backups[].writer = null
delete backup/sessions-29971680 --namespace shop --source BUCKET --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --output wide:
  - exit 0
  - not prints JSON
  - not .dryRun = false
  - not .backups[].writer = null
delete backup/sessions-29971680 --namespace shop --source BUCKET --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --output yaml:
  - exit 0
  - prints YAML
  - not prints JSON
delete backups -n shop --source BUCKET --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --plan sessions -o json:
  - exit 1
  - requests /main as itself
delete backup/sessions-29971680 --namespace shop --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --source BUCKET -o json:
  - exit 0
delete backup/sessions-29971680 --namespace shop --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --source missing -o json:
  - exit 1
  - .backups[].files = null
  - .backups[].state = refused
  - not sends a write
delete backup/sessions-29971680 --namespace shop --source BUCKET --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --user other -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
delete backup/sessions-29971680 -n shop --source BUCKET --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --yes -o json:
  - exit 0
  - sends a write
  - .backups[].state = deleted
  - not .backups[].state = planned
