run cj/dump -f in --arg monday --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .spec.ttlSecondsAfterFinished = 604800
  - .metadata.ownerReferences[].controller = false
  - not .metadata.ownerReferences[].controller = true
run cj/dump --env DAY=monday -f in --container a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
run cj/dump --env DAY=monday -f in --container other --now 2026-11-29T03:00:20Z -o json:
  - exit 64
  - not prints JSON
  - not .kind = Job
  - not .metadata.namespace = shop
run cj/dump -f in --env DAY=monday --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .spec.ttlSecondsAfterFinished = 604800
  - .metadata.ownerReferences[].controller = false
  - not .metadata.ownerReferences[].controller = true
run cj/dump --wait 1s --kubeconfig kubeconfig --follow -o json:
  - exit 3
backfill cj/dump --from 2026-11-29T00:00:00Z -f frozen.yaml --despite-exclusion --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .left = 0
  - .slots = 3
notify summary --dry-run --config sinks.yaml --kubeconfig kubeconfig --as ada --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
notify summary --dry-run --config sinks.yaml --kubeconfig kubeconfig --cluster other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
notify summary --dry-run --config sinks.yaml --kubeconfig kubeconfig --context other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
notify summary --config sinks.yaml -f in --dry-run --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .sinks[].sent = false
  - not .sinks[].sent = true
  - not requests /hook as itself
notify summary --dry-run --config sinks.yaml -f in --filename in/more --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .schedules[].name = report
notify summary --dry-run --config sinks.yaml --kubeconfig kubeconfig --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests a Lease
  - .verdict = problems
  - not .verdict = incomplete
notify summary --dry-run --config sinks.yaml -f in --now 2026-11-30T07:00:20Z -o json:
  - exit 0
  - .to = 2026-11-30T00:00:00Z
  - .schedules[].health = stuck
  - not .to = 2026-11-29T00:00:00Z
notify summary --dry-run --config sinks.yaml -f in --state state --now 2026-11-29T03:00:20Z -o json:
  - exit 0
notify summary --dry-run --config sinks.yaml --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
logs cj/dump --kubeconfig kubeconfig -n shop --all-namespaces --now 2026-11-29T03:00:20Z:
  - exit 0
logs cj/dump --kubeconfig kubeconfig --as ada --now 2026-11-29T03:00:20Z:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
logs cj/dump --kubeconfig kubeconfig --cluster other --now 2026-11-29T03:00:20Z:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
logs cj/dump -f in --config off.yaml --now 2026-11-29T03:00:20Z:
  - exit 1
logs cj/dump --kubeconfig kubeconfig --container upload --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints upload-line-1
  - prints upload-line-2
  - not prints [dump]dump-line-1
logs cj/dump --kubeconfig kubeconfig --context other --now 2026-11-29T03:00:20Z:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
logs cj/dump -f in --exclude **/dump.yaml --now 2026-11-29T03:00:20Z:
  - exit 1
logs cj/dump -f in --filename in/more --now 2026-11-29T03:00:20Z:
  - exit 0
logs cj/dump --kubeconfig kubeconfig --follow --now 2026-11-29T03:00:20Z:
  - exit 0
logs cj/dump --kubeconfig kubeconfig --now 2026-11-29T03:00:20Z:
  - exit 0
  - requests /main as itself
  - prints [dump]dump-line-1
logs cj/dump --kustomize repo/a --now 2026-11-29T03:00:20Z:
  - exit 0
logs cj/dump --kubeconfig kubeconfig --namespace shop --now 2026-11-29T03:00:20Z:
  - exit 0
logs cj/dump --kubeconfig kubeconfig --namespace other --now 2026-11-29T03:00:20Z:
  - exit 1
  - not prints [dump]dump-line-1
  - not prints [dump]dump-line-2
  - not prints [upload]upload-line-1
logs cj/dump -f in --no-color --now 2026-11-29T03:00:20Z:
  - exit 0
logs cj/dump -f in --now 2026-11-30T07:00:20Z:
  - exit 0
logs cj/dump -f in --recursive --now 2026-11-29T03:00:20Z:
  - exit 0
logs cj/dump -f in --state state --now 2026-11-29T03:00:20Z:
  - exit 0
logs cj/dump --kubeconfig kubeconfig --tail 1 --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints [dump]dump-line-1
  - not prints [upload]upload-line-1
logs cj/dump --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z:
  - exit 0
  - requests /main as other
  - not requests /main as itself
logs cj/dump -f in --verbose --now 2026-11-29T03:00:20Z:
  - exit 0
