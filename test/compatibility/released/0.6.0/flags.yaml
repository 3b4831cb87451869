suspend -l app=dump --kubeconfig kubeconfig --all-namespaces --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - sends a write
suspend -n shop --kubeconfig kubeconfig --selector app=dump --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - sends a write
resume -l app=dump --kubeconfig kubeconfig --all-namespaces --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - requests /main as itself
resume -n shop --kubeconfig kubeconfig --selector app=dump --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - requests /main as itself
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --exclude **/dump.yaml -o json:
  - exit 0
adopt cj/dump --reset-anchor -f in --filename in/more -o json:
  - exit 0
adopt cj/dump --reset-anchor --kustomize repo/a -o json:
  - exit 0
  - prints JSON
  - .name = dump
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --recursive -o json:
  - exit 0
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --reset-anchor -o json:
  - exit 0
adopt cj/dump --reset-anchor -f in --state state -o json:
  - exit 0
  - not creates .minutehand
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --verbose -o json:
  - exit 0
import backups --source BUCKET --kubeconfig kubeconfig -n shop --from-namespace staging --now 2026-11-29T03:00:20Z -o json:
  - exit 3
  - .complete = false
  - not .complete = true
import backups --source BUCKET --kubeconfig kubeconfig --writer none --now 2026-11-29T03:00:20Z -o json:
  - exit 0
import backups --source BUCKET --kubeconfig kubeconfig --writer 0123abcd --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - not prints JSON
  - not sends a write
  - not .dryRun = false
restore -n shop --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --all -o json:
  - exit 0
  - prints JSON
  - sends a write
restore --all --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --all-namespaces -o json:
  - exit 0
  - prints JSON
  - sends a write
restore plan/orders --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --as ada -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
restore plan/sessions --yes --now 2026-12-26T21:00:00Z -f in --before 2026-12-26T18:00:00Z -o json:
  - exit 0
  - .restores[].backup.sizeBytes = 217
  - .restores[].backup.name = sessions-29971680
  - not .restores[].backup.sizeBytes = 268
restore plan/orders --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --cluster other -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
restore plan/orders --yes --now 2026-12-26T21:00:00Z -f in --config off.yaml -o json:
  - exit 0
restore plan/orders --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --context other -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
restore plan/orders --yes --now 2026-12-26T21:00:00Z -f in --despite-running -o json:
  - exit 0
restore plan/orders --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --config config.yaml --dry-run client -o json:
  - exit 0
  - .dryRun = true
  - .restores[].state = planned
  - not sends a write
restore plan/orders --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --config config.yaml --dry-run server -o json:
  - exit 0
  - .dryRun = true
  - sends a dry run
  - not sends a write
restore plan/orders --yes --now 2026-12-26T21:00:00Z -f in --exclude **/dump.yaml -o json:
  - exit 0
restore plan/orders --yes --now 2026-12-26T21:00:00Z -f in --filename in/more -o json:
  - exit 0
restore plan/orders --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig -o json:
  - exit 0
  - prints JSON
  - sends a write
restore plan/orders --yes --now 2026-12-26T21:00:00Z --kustomize repo/a -o json:
  - exit 1
restore plan/orders --yes --now 2026-12-26T21:00:00Z -f in --name undo -o json:
  - exit 0
  - .restores[].restoreJob = undo
restore plan/orders --yes --now 2026-12-26T21:00:00Z -f in --namespace shop -o json:
  - exit 0
restore plan/orders --yes --now 2026-12-26T21:00:00Z -f in --namespace other -o json:
  - exit 1
  - not prints JSON
  - not .dryRun = false
  - not creates .minutehand
restore plan/orders --yes --now 2026-12-26T21:00:00Z -f in --no-color -o json:
  - exit 0
restore plan/orders --yes -f in --now 2026-12-26T22:00:00Z -o json:
  - exit 0
restore plan/orders --yes --now 2026-12-26T21:00:00Z -f in --output json:
  - exit 0
restore plan/orders --yes --now 2026-12-26T21:00:00Z -f in --output text:
  - exit 0
  - not prints JSON
  - not .dryRun = false
  - not .restores[].plan = orders
restore plan/orders --yes --now 2026-12-26T21:00:00Z -f in --output yaml:
  - exit 0
  - prints YAML
  - not prints JSON
restore plan/orders --yes --now 2026-12-26T21:00:00Z -f in --parameter bucket=backups -o json:
  - exit 0
restore plan/orders --yes --now 2026-12-26T21:00:00Z -f in --recursive -o json:
  - exit 0
restore plan/orders --yes --now 2026-12-26T21:00:00Z -f in --state state -o json:
  - exit 0
  - not creates .minutehand
restore plan/orders --yes --now 2026-12-26T21:00:00Z -f in --target StatefulSet/sessions -o json:
  - exit 0
  - .restores[].target.name = sessions
  - not .restores[].target.name = orders
restore plan/orders --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --user other -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
restore plan/orders --yes --now 2026-12-26T21:00:00Z -f in --verbose -o json:
  - exit 0
restore backup/orders-29971920 --name undo --yes --kubeconfig kubeconfig --wait 1s -o json:
  - exit 3
restore plan/orders --yes --now 2026-12-26T21:00:00Z -f in --writer none -o json:
  - exit 0
restore plan/orders --yes --now 2026-12-26T21:00:00Z -f in --writer 0123abcd -o json:
  - exit 1
  - .restores[].backup = null
  - .restores[].state = refused
  - not creates .minutehand
restore plan/orders --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --yes -o json:
  - exit 0
  - sends a write
  - .restores[].state = created
  - not .restores[].state = planned
