reconcile --kubeconfig kubeconfig -n shop --all-namespaces --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .changeSet.counts.schedules = 4
  - .changeSet.schedules[].name = quota
  - not .changeSet.counts.schedules = 1
reconcile --kubeconfig kubeconfig --as ada --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
reconcile --kubeconfig kubeconfig --cluster other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
reconcile -f in --config off.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .changeSet.counts.creates = 1
  - .changeSet.counts.statuses = 2
  - not .changeSet.counts.creates = 2
reconcile --kubeconfig kubeconfig --context other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
reconcile --kubeconfig kubeconfig --config config.yaml --dry-run client --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .graceSeconds = 90
  - .counts.creates = 1
  - not sends a write
reconcile --kubeconfig kubeconfig --config config.yaml --dry-run server --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - sends a dry run
  - not sends a write
reconcile -f berlin.yaml --now 2027-03-28T01:00:20Z --dst safe -o json:
  - exit 0
  - .changeSet.schedules[].verdict.lateSeconds = 20
  - .changeSet.schedules[].verdict.runs[] = dump-30103260
  - not .changeSet.schedules[].verdict.lateSeconds = 84620
reconcile -f in --events off --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - not .changeSet.schedules[].changes[].verb = event
  - not .changeSet.schedules[].changes[].body.kind = Event
  - not .changeSet.schedules[].changes[].body.type = Normal
reconcile -f in --exclude **/dump.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .changeSet.counts.creates = 1
  - .changeSet.counts.statuses = 2
  - not .changeSet.counts.creates = 2
reconcile -f in --extra --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .changeSet.counts.creates = 0
  - .changeSet.counts.deletes = 0
  - not .changeSet.counts.creates = 2
reconcile -f invalid.yaml --fail-on invalid --now 2026-11-29T03:00:20Z -o json:
  - exit 3
reconcile -f in --filename in/more --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .changeSet.counts.creates = 3
  - .changeSet.counts.statuses = 4
  - not .changeSet.counts.creates = 2
reconcile --kubeconfig kubeconfig --full --now 2026-11-29T03:00:20Z -o json:
  - exit 0
reconcile -f in --grace 5s --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .changeSet.graceSeconds = 5
  - not .changeSet.graceSeconds = 90
reconcile -f in --pushgateway URL --health --now 2026-11-29T03:00:20Z -o json:
  - exit 0
reconcile --kubeconfig kubeconfig --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as itself
  - .changeSet.counts.schedules = 4
  - not creates .minutehand
reconcile --kustomize repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .changeSet.counts.creates = 1
  - .changeSet.counts.statuses = 1
  - not .changeSet.counts.creates = 0
reconcile --kubeconfig kubeconfig --lease shop/tick --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - sends a write
  - requests a Lease
reconcile -f in -o text --log-format json --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints JSON lines
reconcile -f in --config config.yaml --max-creates 1 --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .changeSet.counts.creates = 1
  - .changeSet.counts.statuses = 2
  - not .changeSet.counts.creates = 2
reconcile -f in --max-creates-per-lane 0 --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .changeSet.counts.creates = 1
  - .changeSet.counts.statuses = 2
  - not .changeSet.counts.creates = 2
reconcile -f in --max-deletes 0 --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .changeSet.counts.deletes = 0
  - .changeSet.diagnostics[].code = BudgetExhausted
  - not .changeSet.counts.deletes = 1
reconcile -f in --namespace vault-a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .changeSet.counts.creates = 1
  - .changeSet.counts.statuses = 2
  - not .changeSet.counts.creates = 2
reconcile -f in --no-color --now 2026-11-29T03:00:20Z -o json:
  - exit 0
reconcile -f in --now 2026-11-30T07:00:20Z -o json:
  - exit 0
  - .changeSet.counts.creates = 1
  - .changeSet.counts.verdicts.fired = 1
  - not .changeSet.counts.creates = 2
reconcile -f in --output json --now 2026-11-29T03:00:20Z:
  - exit 0
reconcile -f in --output text --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .changeSet.graceSeconds = 90
  - not .changeSet.counts.creates = 2
reconcile -f in --output yaml --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints YAML
  - not prints JSON
reconcile -f in --ping URL --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /hook as itself
reconcile -f invalid.yaml --fail-on invalid --ping-fail URL --now 2026-11-29T03:00:20Z -o json:
  - exit 3
  - requests /hook as itself
reconcile -f manifests --config config.yaml --now 2026-11-29T03:05:00Z --plan plan.json -o json:
  - exit 0
  - .changeSet.now = 2026-11-29T03:00:20Z
  - .changeSet.schedules[].verdict.lateSeconds = 20
  - not .changeSet.now = 2026-11-29T03:05:00Z
reconcile -f manifests --config config.yaml --plan plan.json --now 2026-11-29T04:00:00Z --plan-max-age 2h -o json:
  - exit 0
  - prints JSON
  - creates .minutehand
reconcile -f in/dump.yaml --state state --prune --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .changeSet.diagnostics[].code = Pruned
  - not .changeSet.diagnostics[].code = ManifestGone
reconcile -f in --pushgateway URL --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /hook as itself
reconcile -f in --recursive --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .changeSet.counts.creates = 3
  - .changeSet.counts.statuses = 4
  - not .changeSet.counts.creates = 2
reconcile -f in --rejected-writes report --now 2026-11-29T03:00:20Z -o json:
  - exit 0
reconcile -f in --rejected-writes fail --now 2026-11-29T03:00:20Z -o json:
  - exit 0
reconcile -f in --selector app=dump --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .changeSet.counts.creates = 1
  - .changeSet.counts.deletes = 0
  - not .changeSet.counts.creates = 2
reconcile -f in --shard 1/2 --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .changeSet.counts.statuses = 2
  - .changeSet.counts.schedules = 3
  - not .changeSet.counts.statuses = 3
reconcile -f in --state state --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .changeSet.counts.creates = 1
  - .changeSet.counts.deletes = 0
  - not creates .minutehand
reconcile --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
reconcile -f in --verbose --now 2026-11-29T03:00:20Z -o json:
  - exit 0
plan --kubeconfig kubeconfig -n shop --all-namespaces --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.schedules = 4
  - .schedules[].name = quota
  - not .counts.schedules = 1
plan --kubeconfig kubeconfig --as ada --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
plan --repo repo/a --cache-dir cache --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - creates cache
plan --repo repo/a --checkout https://git.invalid/other=repo/b --now 2026-11-29T03:00:20Z -o json:
  - exit 0
plan --kubeconfig kubeconfig --cluster other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
plan -f in --config off.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.schedules = 3
  - not .counts.schedules = 4
  - not .schedules[].name = dump
plan --kubeconfig kubeconfig --context other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
plan -f in --detailed-exitcode --now 2026-11-29T03:00:20Z -o json:
  - exit 2
plan -f berlin.yaml --now 2027-03-28T01:00:20Z --dst safe -o json:
  - exit 0
  - .schedules[].verdict.foreseen.lateSeconds = 20
  - .schedules[].verdict.foreseen.runs[] = dump-30103260
  - not .schedules[].verdict.foreseen.lateSeconds = 84620
plan --repo repo --entry b --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.schedules = 1
  - .counts.verdicts.observed = 1
  - not .counts.schedules = 2
plan -f in --events off --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - not .schedules[].changes[].verb = event
  - not .schedules[].changes[].body.kind = Event
  - not .schedules[].changes[].body.type = Normal
plan -f in --exclude **/dump.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.schedules = 3
  - not .counts.schedules = 4
  - not .schedules[].name = dump
plan -f invalid.yaml --fail-on invalid --now 2026-11-29T03:00:20Z -o json:
  - exit 3
plan --repo repo/a --fetch --now 2026-11-29T03:00:20Z -o json:
  - exit 0
plan -f in --filename in/more --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.schedules = 5
  - .schedules[].name = report
  - not .counts.schedules = 4
plan --from capture.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.creates = 1
  - .counts.deletes = 1
  - not .counts.creates = 0
plan --kubeconfig kubeconfig --full --now 2026-11-29T03:00:20Z -o json:
  - exit 0
plan -f in --grace 5s --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .graceSeconds = 5
  - not .graceSeconds = 90
plan --kubeconfig kubeconfig --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.schedules = 4
  - requests /main as itself
  - not .counts.schedules = 0
plan --kustomize repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.schedules = 1
  - .schedules[].name = dump
  - not .counts.schedules = 0
plan -f in --config config.yaml --max-creates 1 --now 2026-11-29T03:00:20Z -o json:
  - exit 3
  - .counts.creates = 1
  - .counts.statuses = 2
  - not .counts.creates = 2
plan -f in --max-creates-per-lane 0 --now 2026-11-29T03:00:20Z -o json:
  - exit 3
  - .counts.creates = 0
  - .counts.statuses = 1
  - not .counts.creates = 1
plan -f in --max-deletes 0 --now 2026-11-29T03:00:20Z -o json:
  - exit 3
  - .counts.deletes = 0
  - .diagnostics[].code = BudgetExhausted
  - not .counts.deletes = 1
plan -f in --namespace vault-a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.schedules = 3
  - not .counts.schedules = 4
  - not .schedules[].name = dump
plan -f in --no-color --now 2026-11-29T03:00:20Z -o json:
  - exit 0
plan -f in --now 2026-11-30T07:00:20Z -o json:
  - exit 0
  - .counts.creates = 0
  - .now = 2026-11-30T07:00:20Z
  - not .counts.creates = 1
plan -f in --output json --now 2026-11-29T03:00:20Z:
  - exit 0
plan -f in --output text --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .graceSeconds = 90
  - not .counts.creates = 1
plan -f in --output yaml --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints YAML
  - not prints JSON
plan -f in --recursive --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.schedules = 5
  - .schedules[].name = report
  - not .counts.schedules = 4
plan --repo repo --renderer cat<b/report.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.schedules = 1
  - .counts.verdicts.observed = 1
  - not .counts.schedules = 2
plan --repo repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.schedules = 1
  - .schedules[].name = dump
  - not .counts.schedules = 0
plan -f in --selector app=dump --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.creates = 0
  - .counts.deletes = 0
  - not .counts.creates = 1
plan -f in --shard 1/2 --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.statuses = 1
  - .counts.schedules = 3
  - not .counts.statuses = 2
plan -f in --state state --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.deletes = 0
  - .counts.statuses = 1
  - not .counts.deletes = 1
plan --repo repo --target b --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.schedules = 1
  - .counts.verdicts.observed = 1
  - not .counts.schedules = 2
plan --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
plan -f in --verbose --now 2026-11-29T03:00:20Z -o json:
  - exit 0
diff --base base -f invalid.yaml --fail-on invalid --acknowledge invalid --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - not .tripped[].guard = invalid
  - not .tripped[].schedules[].name = dump
  - not .tripped[].schedules[].group = batch
diff -f in --base cluster --kubeconfig kubeconfig -n shop --all-namespaces --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .relevant = false
  - .totals.unchanged = 4
  - not .relevant = true
diff -f in --base cluster --kubeconfig kubeconfig --as ada --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
diff -f in --base repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .base = repo/a
  - .totals.added = 3
  - not .base = base
diff --base base --repo repo/a --cache-dir cache --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - creates cache
diff --base base --repo repo/a --checkout https://git.invalid/other=repo/b --now 2026-11-29T03:00:20Z -o json:
  - exit 0
diff -f in --base cluster --kubeconfig kubeconfig --cluster other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
diff --base base -f in -o markdown --comment-id prod --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints <!-- minutehand:diff prod -->
  - not prints <!-- minutehand:diff default -->
diff --base base -f in -o markdown --comment-limit 4000 --now 2026-11-29T03:00:20Z:
  - exit 0
diff --base base -f in --config off.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.added = 0
  - .days[].after = 14
  - not .totals.added = 1
diff -f in --base cluster --kubeconfig kubeconfig --context other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
diff --base base -f in --detailed-exitcode --now 2026-11-29T03:00:20Z -o json:
  - exit 2
diff --base base -f berlin.yaml --now 2027-03-28T01:00:20Z --dst safe -o json:
  - exit 0
  - .schedules[].after.foreseen.lateSeconds = 20
  - .schedules[].merge.firesNow.lateSeconds = 20
  - not .schedules[].after.foreseen.lateSeconds = 84620
diff --base base --repo repo --entry b --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .days[].after = 4
  - .totals.added = 1
  - not .days[].after = 7
diff --base base -f in --exclude **/dump.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.added = 0
  - .days[].after = 14
  - not .totals.added = 1
diff --base data.yaml -f claim.yaml --fail-on unresolved-schedule --now 2026-11-29T03:00:20Z -o json:
  - exit 0
diff --base data.yaml -f claim.yaml --fail-on unprotected --now 2026-11-29T03:00:20Z -o json:
  - exit 3
  - .tripped[].guard = unprotected
  - ".tripped[].schedules[].group = "
diff --base base --repo repo/a --fetch --now 2026-11-29T03:00:20Z -o json:
  - exit 0
diff --base base -f in --filename in/more --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.added = 2
  - .days[].after = 22
  - not .head = in
diff --base base -f in -o markdown --full-report artifacts --now 2026-11-29T03:00:20Z:
  - exit 0
diff --base base -f in --grace 5s --now 2026-11-29T03:00:20Z -o json:
  - exit 0
diff --base base --head repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - .base = base
diff -f in --base cluster --kubeconfig kubeconfig --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .head = in
  - prints JSON
diff --base repo/b --kustomize repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - .basis = assumed
diff --base base -f in --namespace vault-a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.added = 0
  - .days[].after = 14
  - not .totals.added = 1
diff --base base -f in --no-color --now 2026-11-29T03:00:20Z -o json:
  - exit 0
diff --base base -f in --now 2026-11-30T07:00:20Z -o json:
  - exit 0
  - .days[].after = 38
  - .days[].after = 83
  - not .days[].after = 18
diff --base base -f invalid.yaml --output yaml --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints YAML
  - not prints JSON
diff --base base -f invalid.yaml --output markdown --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints <!-- minutehand:diff default -->
  - not prints JSON
  - not .base = base
diff --base base -f invalid.yaml --output sarif --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints JSON lines
  - not prints JSON
  - not .base = base
diff --base base -f invalid.yaml --output junit --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints <testsuites
  - not prints JSON
  - not .base = base
diff --base base -f invalid.yaml --output github --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints ::error
  - not prints JSON
  - not .base = base
diff --base base -f in --policies deny.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.invalid = 1
  - .schedules[].broken[].severity = error
  - not .totals.invalid = 0
diff --base cluster -f in/dump.yaml --kubeconfig kubeconfig --prune --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .relevant = true
  - .days[].after = 4
  - not .relevant = false
diff --base base -f in --recursive --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.added = 2
  - .days[].after = 22
  - not .totals.added = 1
diff --base repo --repo repo --renderer cat<b/report.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.unchanged = 1
  - .totals.firingsAfter = 168
  - not .totals.unchanged = 2
diff --base base --repo repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - .base = base
diff --base base -f in --report sarif=report.sarif --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - creates report.sarif
diff --base base -f in --selector app=dump --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .days[].after = 4
  - .days[].after = 20
  - not .days[].after = 18
diff --base base -f in --state state --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .basis = recorded
  - .totals.firesNow = 1
  - not .basis = declared
diff --base base -f in --statuses capture.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .basis = recorded
  - .schedules[].after.superseded.count = 26
  - not .basis = declared
diff --base base --repo repo --target b --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .days[].after = 4
  - .totals.added = 1
  - not .days[].after = 7
diff --base base -f in --trailers-from HEAD --now 2026-11-29T03:00:20Z -o json:
  - exit 0
diff -f in --base cluster --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
diff --base base -f typo.yaml --validate warn --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.invalid = 0
  - .schedules[].broken[].severity = warning
  - not .totals.invalid = 1
diff --base base -f in --verbose --now 2026-11-29T03:00:20Z -o json:
  - exit 0
diff --base base -f in --window 2d --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.firingsMoved = 1
  - .totals.firingsAdded = 49
  - not .days[].day = 2026-12-02
validate --repo repo/a --cache-dir cache --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - creates cache
validate --repo repo/a --checkout https://git.invalid/other=repo/b --now 2026-11-29T03:00:20Z -o json:
  - exit 0
validate -f in --config off.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .schedules = 3
  - .others[].count = 1
  - not .schedules = 4
validate --repo repo --entry b --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .objects = 1
  - .schedules = 1
  - not .objects = 2
validate -f in --exclude **/dump.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .objects = 10
  - .schedules = 3
  - not .objects = 11
validate --repo repo/a --fetch --now 2026-11-29T03:00:20Z -o json:
  - exit 0
validate -f in --filename in/more --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .objects = 12
  - .schedules = 5
  - not .objects = 11
validate -f in --grace 5s --now 2026-11-29T03:00:20Z -o json:
  - exit 0
validate --kustomize repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .objects = 1
  - .schedules = 1
  - not .objects = 0
validate -f in --no-color --now 2026-11-29T03:00:20Z -o json:
  - exit 0
validate -f in --now 2026-11-30T07:00:20Z -o json:
  - exit 0
validate -f invalid.yaml --output yaml --now 2026-11-29T03:00:20Z:
  - exit 3
  - prints YAML
  - not prints JSON
validate -f invalid.yaml --output sarif --now 2026-11-29T03:00:20Z:
  - exit 3
  - prints JSON lines
  - not prints JSON
  - not .objects = 1
validate -f invalid.yaml --output junit --now 2026-11-29T03:00:20Z:
  - exit 3
  - prints <testsuites
  - not prints JSON
  - not .objects = 1
validate -f invalid.yaml --output github --now 2026-11-29T03:00:20Z:
  - exit 3
  - prints ::error
  - not prints JSON
  - not .objects = 1
validate -f in --policies deny.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 3
  - .counts.errors = 1
  - .diagnostics[].code = RuleBroken
  - not .counts.errors = 0
validate -f in --recursive --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .objects = 12
  - .schedules = 5
  - not .objects = 11
validate --repo repo --renderer cat<b/report.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .objects = 1
  - .schedules = 1
  - not .objects = 2
validate --repo repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .objects = 1
  - .schedules = 1
  - not .objects = 0
validate -f in --report sarif=report.sarif --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - creates report.sarif
validate -f typo.yaml --validate warn --strict --now 2026-11-29T03:00:20Z -o json:
  - exit 3
validate --repo repo --target b --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .objects = 1
  - .schedules = 1
  - not .objects = 2
validate -f typo.yaml --validate warn --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.errors = 0
  - .diagnostics[].code = MissingTimeZone
  - not .counts.errors = 1
validate -f in --verbose --now 2026-11-29T03:00:20Z -o json:
  - exit 0
next --kubeconfig kubeconfig -n shop --all-namespaces --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .schedules[].name = quota
  - .schedules[].name = nightly
next --kubeconfig kubeconfig --as ada --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
next --repo repo/a --cache-dir cache --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - creates cache
next --repo repo/a --checkout https://git.invalid/other=repo/b --now 2026-11-29T03:00:20Z -o json:
  - exit 0
next --kubeconfig kubeconfig --cluster other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
next -f in --config off.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - not .schedules[].name = dump
  - not .schedules[].kind = CronJob
  - not .schedules[].observed = true
next --kubeconfig kubeconfig --context other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
next -f in --count 7 --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .schedules[].slots[].slot = 2026-11-29T04:30:00Z
  - .schedules[].slots[].slot = 2026-11-29T04:45:00Z
next -f berlin.yaml --now 2027-03-28T01:00:20Z --dst safe -o json:
  - exit 0
next --repo repo --entry b --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - not .schedules[].target = a
  - not .schedules[].name = dump
  - not .schedules[].slots[].slot = 2026-11-29T03:05:00Z
next -f in --exclude **/dump.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - not .schedules[].name = dump
  - not .schedules[].kind = CronJob
  - not .schedules[].observed = true
next --repo repo/a --fetch --now 2026-11-29T03:00:20Z -o json:
  - exit 0
next -f in --filename in/more --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .schedules[].name = report
next -f in --for 3h --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .schedules[].slots[].slot = 2026-11-29T04:30:00Z
  - .schedules[].slots[].slot = 2026-11-29T04:45:00Z
  - not .schedules[].slots[].offset = 3600
next --from capture.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .schedules[].name = quota
  - .schedules[].name = nightly
next -f in --grace 5s --now 2026-11-29T03:00:20Z -o json:
  - exit 0
next --kubeconfig kubeconfig --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as itself
  - .schedules[].name = dump
next --kustomize repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .schedules[].name = dump
  - .schedules[].kind = CronJob
next -f in --namespace vault-a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - not .schedules[].name = dump
  - not .schedules[].kind = CronJob
  - not .schedules[].observed = true
next -f in --no-color --now 2026-11-29T03:00:20Z -o json:
  - exit 0
next -f in --no-headers --now 2026-11-29T03:00:20Z -o json:
  - exit 0
next -f in --now 2026-11-30T07:00:20Z -o json:
  - exit 0
  - .now = 2026-11-30T07:00:20Z
  - .schedules[].slots[].slot = 2026-11-30T07:15:00Z
  - not .now = 2026-11-29T03:00:20Z
next -f in --output json --now 2026-11-29T03:00:20Z:
  - exit 0
next -f in --output name --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .schedules[].name = dump
  - not .schedules[].name = quota
next -f in --output text --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .schedules[].name = dump
  - not .schedules[].name = quota
next -f in --output wide --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .schedules[].name = dump
  - not .schedules[].name = quota
next -f in --output yaml --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints YAML
  - not prints JSON
next -f in --recursive --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .schedules[].name = report
next --repo repo --renderer cat<b/report.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .schedules[].target = .
  - not .schedules[].target = a
  - not .schedules[].target = b
next --repo repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .schedules[].target = .
  - .schedules[].name = dump
next -f in --selector app=dump --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - not .schedules[].name = quota
  - not .schedules[].name = nightly
  - not .schedules[].observed = false
next -f in --state state --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - not .schedules[].observed = true
next --repo repo --target b --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - not .schedules[].target = a
  - not .schedules[].name = dump
  - not .schedules[].slots[].slot = 2026-11-29T03:05:00Z
next -f in --timezone Asia/Tokyo --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .schedules[].slots[].offset = 32400
  - .schedules[].slots[].local = 2026-11-29T12:15:00+09:00
  - not .schedules[].slots[].offset = 0
next --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
next -f in --verbose --now 2026-11-29T03:00:20Z -o json:
  - exit 0
timeline --kubeconfig kubeconfig -n shop --all-namespaces --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .starts.most = 3
  - .starts.total = 843
  - not .starts.most = 1
timeline --kubeconfig kubeconfig --as ada --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
timeline --repo repo/a --cache-dir cache --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - creates cache
timeline --repo repo/a --checkout https://git.invalid/other=repo/b --now 2026-11-29T03:00:20Z -o json:
  - exit 0
timeline --kubeconfig kubeconfig --cluster other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
timeline -f in --config off.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .starts.most = 2
  - .starts.total = 678
  - not .starts.most = 3
timeline --kubeconfig kubeconfig --context other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
timeline -f berlin.yaml --now 2027-03-28T01:00:20Z --dst safe -o json:
  - exit 0
  - .starts.total = 7
  - .schedules[].count = 7
  - not .starts.total = 6
timeline --repo repo --entry b --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .starts.total = 165
  - not .starts.total = 331
  - not .schedules[].name = dump
timeline -f in --exclude **/dump.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .starts.most = 2
  - .starts.total = 678
  - not .starts.most = 3
timeline --repo repo/a --fetch --now 2026-11-29T03:00:20Z -o json:
  - exit 0
timeline -f in --filename in/more --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .starts.most = 4
  - .starts.total = 1008
  - not .starts.most = 3
timeline --from capture.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .starts.most = 2
  - .starts.total = 678
  - not .starts.most = 0
timeline -f in --grace 5s --now 2026-11-29T03:00:20Z -o json:
  - exit 0
timeline --kubeconfig kubeconfig --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests a Lease
  - .starts.most = 3
  - not .starts.most = 0
timeline --kustomize repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .starts.most = 1
  - .starts.total = 166
  - not .starts.most = 0
timeline -f in --namespace vault-a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .starts.most = 2
  - .starts.total = 678
  - not .starts.most = 3
timeline -f in --no-color --now 2026-11-29T03:00:20Z -o json:
  - exit 0
timeline -f in --now 2026-11-30T07:00:20Z -o json:
  - exit 0
  - .starts.total = 810
  - .starts.peaks[].total = 18
  - not .starts.total = 843
timeline -f in --output html --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints <html
  - not prints JSON
  - not .timeZone = UTC
timeline -f in --output json --now 2026-11-29T03:00:20Z:
  - exit 0
timeline -f in --output svg --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints <svg
  - not prints JSON
  - not .timeZone = UTC
timeline -f in --output text --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .timeZone = UTC
  - not .starts.most = 3
timeline -f in --recursive --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .starts.most = 4
  - .starts.total = 1008
  - not .starts.most = 3
timeline --repo repo --renderer cat<b/report.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .starts.total = 165
  - not .starts.total = 331
  - not .schedules[].name = dump
timeline --repo repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .starts.most = 1
  - .starts.total = 166
  - not .starts.most = 0
timeline -f in --selector app=dump --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .starts.most = 1
  - .starts.total = 165
  - not .starts.most = 3
timeline -f in --start 2026-12-10T00:00:00Z --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .starts.total = 847
  - .schedules[].count = 0
  - not .starts.total = 843
timeline -f in --state state --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .starts.total = 844
  - .starts.peaks[].total = 21
  - not .starts.total = 843
timeline --repo repo --target b --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .starts.total = 165
  - not .starts.total = 331
  - not .schedules[].name = dump
timeline -f in --timezone Asia/Tokyo --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .starts.total = 834
  - .timeZone = Asia/Tokyo
  - not .timeZone = UTC
timeline --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
timeline -f in --verbose --now 2026-11-29T03:00:20Z -o json:
  - exit 0
timeline -f in --window 2d --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .starts.total = 238
  - .schedules[].count = 0
  - not .starts.total = 843
simulate --for 2h --kubeconfig kubeconfig -n shop --all-namespaces --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.runs = 12
  - .schedules[].runs = 0
  - not .totals.runs = 3
simulate --for 2h --kubeconfig kubeconfig --as ada --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
simulate --for 2h --repo repo/a --cache-dir cache --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - creates cache
simulate --for 2h --repo repo/a --checkout https://git.invalid/other=repo/b --now 2026-11-29T03:00:20Z -o json:
  - exit 0
simulate --for 2h --kubeconfig kubeconfig --cluster other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
simulate --for 2h -f in --config off.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.runs = 9
  - .totals.schedules = 3
  - not .totals.runs = 12
simulate --for 2h --kubeconfig kubeconfig --context other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
simulate --for 2h -f berlin.yaml --now 2027-03-28T01:00:20Z --dst safe -o json:
  - exit 0
  - .totals.slots.superseded = 120
  - .schedules[].missed[].count = 120
  - not .totals.slots.superseded = 119
simulate --for 2h -f in --duration CronJob=90m --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .schedules[].successes.last = 2026-11-29T04:31:00Z
  - .schedules[].successes.first = 2026-11-29T04:31:00Z
  - not .schedules[].successes.count = 2
simulate --for 2h --repo repo --entry b --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.runs = 3
  - .totals.schedules = 1
  - not .totals.runs = 6
simulate --for 2h -f in --exclude **/dump.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.runs = 9
  - .totals.schedules = 3
  - not .totals.runs = 12
simulate --for 2h --repo repo/a --fetch --now 2026-11-29T03:00:20Z -o json:
  - exit 0
simulate --for 2h -f in --filename in/more --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.runs = 15
  - .totals.schedules = 5
  - not .totals.runs = 12
simulate -f in --for 3h --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.runs = 17
  - .schedules[].runs = 4
  - not .totals.runs = 12
simulate --for 2h --from capture.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.runs = 9
  - .schedules[].runs = 0
  - not .totals.runs = 0
simulate --for 2h -f in --grace 5s --now 2026-11-29T03:00:20Z -o json:
  - exit 0
simulate --for 2h --kubeconfig kubeconfig --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.runs = 12
  - .schedules[].runs = 0
  - not .totals.runs = 0
simulate --for 2h --kustomize repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.runs = 3
  - .schedules[].runs = 3
  - not .totals.runs = 0
simulate --for 2h -f in --config config.yaml --max-creates 1 --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.runs = 11
  - .schedules[].runs = 7
  - not .totals.runs = 12
simulate --for 2h -f in --max-creates-per-lane 0 --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.runs = 3
  - .totals.slots.fired = 3
  - not .totals.runs = 12
simulate --for 2h -f in --max-deletes 0 --now 2026-11-29T03:00:20Z -o json:
  - exit 0
simulate --for 2h -f in --namespace vault-a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.runs = 9
  - .totals.schedules = 3
  - not .totals.runs = 12
simulate --for 2h -f in --no-color --now 2026-11-29T03:00:20Z -o json:
  - exit 0
simulate --for 2h -f in --now 2026-11-30T07:00:20Z -o json:
  - exit 0
  - .totals.runs = 11
  - .totals.slots.fired = 11
  - not .totals.runs = 12
simulate --for 2h -f in --outcome failed --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .outcome = failed
  - not .outcome = succeeded
  - not .schedules[].successes.count = 1
simulate --for 2h -f in --output json --now 2026-11-29T03:00:20Z:
  - exit 0
simulate --for 2h -f in --output text --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .totals.runs = 12
  - not .outcome = succeeded
simulate --for 2h -f in --output wide --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .totals.runs = 12
  - not .outcome = succeeded
simulate --for 2h -f in --output yaml --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints YAML
  - not prints JSON
simulate --for 2h -f jobs.yaml --now 2026-11-30T12:01:05Z --pod shards/2=1m:42 -o json:
  - exit 0
  - .jobs.totals.failed = 1
  - .jobs.totals.succeeded = 1
  - not .jobs.totals.failed = 0
simulate --for 2h -f in --recursive --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.runs = 15
  - .totals.schedules = 5
  - not .totals.runs = 12
simulate --for 2h --repo repo --renderer cat<b/report.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.runs = 3
  - .totals.schedules = 1
  - not .totals.runs = 6
simulate --for 2h --repo repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.runs = 3
  - .schedules[].runs = 3
  - not .totals.runs = 0
simulate --for 2h -f in --selector app=dump --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.runs = 3
  - .totals.schedules = 1
  - not .totals.runs = 12
simulate --for 2h -f in --state state --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.runs = 11
  - .totals.slots.fired = 11
  - not .totals.runs = 12
simulate --for 2h --repo repo --target b --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.runs = 3
  - .totals.schedules = 1
  - not .totals.runs = 6
simulate --for 2h -f in --tick-offset 40s --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.runs = 10
  - .schedules[].runs = 2
  - not .totals.runs = 12
simulate --for 2h --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
simulate --for 2h -f in --verbose --now 2026-11-29T03:00:20Z -o json:
  - exit 0
explain cj/dump --kubeconfig kubeconfig -n shop --all-namespaces --now 2026-11-29T03:00:20Z -o json:
  - exit 0
explain cj/dump --kubeconfig kubeconfig --as ada --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
explain cj/dump --repo repo/a --cache-dir cache --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - creates cache
explain cj/dump --repo repo/a --checkout https://git.invalid/other=repo/b --now 2026-11-29T03:00:20Z -o json:
  - exit 0
explain cj/dump --kubeconfig kubeconfig --cluster other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
explain cj/dump -f in --config off.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - not prints JSON
  - not .name = dump
  - not .proved = null
explain cj/dump --kubeconfig kubeconfig --context other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
explain cj/dump -f berlin.yaml --now 2027-03-28T01:00:20Z --dst safe -o json:
  - exit 0
  - .owed.count = 121
  - .timing.dst = safe
  - not .owed.count = 120
explain cj/dump --repo repo --entry b --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - not prints JSON
  - not .name = dump
  - not .proved = null
explain cj/dump -f in --exclude **/dump.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - not prints JSON
  - not .name = dump
  - not .proved = null
explain cj/dump --repo repo/a --fetch --now 2026-11-29T03:00:20Z -o json:
  - exit 0
explain cj/dump -f in --filename in/more --now 2026-11-29T03:00:20Z -o json:
  - exit 0
explain etcddefragpolicy/quota --from capture.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - .name = quota
explain cj/dump -f in --grace 5s --now 2026-11-29T03:00:20Z -o json:
  - exit 0
explain cj/dump -f in --history --now 2026-11-29T03:00:20Z -o json:
  - exit 0
explain cj/dump --kubeconfig kubeconfig --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - .name = dump
explain cj/dump --kustomize repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - .name = dump
explain cj/dump -f in --namespace vault-a --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - not prints JSON
  - not .name = dump
  - not .proved = null
explain cj/dump -f in --no-color --now 2026-11-29T03:00:20Z -o json:
  - exit 0
explain cj/dump -f in --now 2026-11-30T07:00:20Z -o json:
  - exit 0
  - .owed.count = 55
  - .now = 2026-11-30T07:00:20Z
  - not .owed.count = 27
explain cj/dump -f in --output json --now 2026-11-29T03:00:20Z:
  - exit 0
explain cj/dump -f in --output text --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .name = dump
  - not .proved = null
explain cj/dump -f in --output yaml --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints YAML
  - not prints JSON
explain cj/dump -f in --recursive --now 2026-11-29T03:00:20Z -o json:
  - exit 0
explain cj/dump --repo repo --renderer cat<b/report.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - not prints JSON
  - not .name = dump
  - not .proved = null
explain cj/dump --repo repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - .name = dump
explain cj/dump -f in --selector app=dump --now 2026-11-29T03:00:20Z -o json:
  - exit 0
explain cj/dump -f in --state state --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .verdict.code = fired
  - .verdict.lateSeconds = 20
  - not .verdict.next = null
explain cj/dump --repo repo --target b --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - not prints JSON
  - not .name = dump
  - not .proved = null
explain cj/dump --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
explain cj/dump -f in --verbose --now 2026-11-29T03:00:20Z -o json:
  - exit 0
get backups --kubeconfig kubeconfig -n shop --all-namespaces --now 2026-11-29T03:00:20Z -o json:
  - exit 0
get backups -f in --application Redis/other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - not .backups[].phase = Ready
  - not .backups[].plan = sessions-redis
  - not .backups[].sizeBytes = 735051776
get backups --kubeconfig kubeconfig --as ada --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
get backups --kubeconfig kubeconfig --cluster other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
get backups -f in --config off.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
get backups --kubeconfig kubeconfig --context other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
get handovers -f in --detailed-exitcode --now 2026-11-29T03:00:20Z -o json:
  - exit 0
get backups -f in --exclude **/dump.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
get backups -f in --filename in/more --now 2026-11-29T03:00:20Z -o json:
  - exit 0
get backups --kubeconfig kubeconfig --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as itself
  - .backups[].phase = Ready
get backups --kustomize repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
get backups -f in --namespace vault-a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - not .backups[].phase = Ready
  - not .backups[].plan = sessions-redis
  - not .backups[].sizeBytes = 735051776
get backups -f in --no-color --now 2026-11-29T03:00:20Z -o json:
  - exit 0
get backups -f in --no-headers --now 2026-11-29T03:00:20Z -o json:
  - exit 0
get backups -f in --now 2026-11-30T07:00:20Z -o json:
  - exit 0
  - .backups[].verdict = good
  - .backups[].keptFor[] = no-rule
get backups -f in --output json --now 2026-11-29T03:00:20Z:
  - exit 0
get backups -f in --output name --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .backups[].phase = Ready
  - not .backups[].plan = sessions-redis
get backups -f in --output text --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .backups[].phase = Ready
  - not .backups[].plan = sessions-redis
get backups -f in --output wide --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .backups[].phase = Ready
  - not .backups[].plan = sessions-redis
get backups -f in --output yaml --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints YAML
  - not prints JSON
get backups -f in --plan other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - not .backups[].phase = Ready
  - not .backups[].plan = sessions-redis
  - not .backups[].sizeBytes = 735051776
get backups -f in --recursive --now 2026-11-29T03:00:20Z -o json:
  - exit 0
get backups -f in --state state --now 2026-11-29T03:00:20Z -o json:
  - exit 0
get backups --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
get backups -f in --verbose --now 2026-11-29T03:00:20Z -o json:
  - exit 0
run -l app=dump --kubeconfig kubeconfig --all-namespaces --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - .kind = List
run cj/dump -f in --arg monday --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .spec.ttlSecondsAfterFinished = 604800
  - .metadata.ownerReferences[].controller = false
  - not .metadata.ownerReferences[].controller = true
run cj/dump --kubeconfig kubeconfig --as ada --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
run cj/dump --kubeconfig kubeconfig --cluster other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
run cj/dump -f in --config off.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - not prints JSON
  - not .kind = Job
  - not creates .minutehand
run cj/dump --env DAY=monday -f in --container a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
run cj/dump --env DAY=monday -f in --container other --now 2026-11-29T03:00:20Z -o json:
  - exit 64
  - not prints JSON
  - not .kind = Job
  - not .metadata.namespace = shop
run cj/dump --kubeconfig kubeconfig --context other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
run etcddefragpolicy/quota -f in --despite-running --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - .kind = EtcdDefrag
run cj/dump --kubeconfig kubeconfig --config config.yaml --dry-run client --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - not sends a write
run cj/dump --kubeconfig kubeconfig --config config.yaml --dry-run server --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - sends a dry run
  - not sends a write
run cj/dump -f in --env DAY=monday --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .spec.ttlSecondsAfterFinished = 604800
  - .metadata.ownerReferences[].controller = false
  - not .metadata.ownerReferences[].controller = true
run cj/dump -f in --exclude **/dump.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - not prints JSON
  - not .kind = Job
  - not creates .minutehand
run cj/dump -f in --filename in/more --now 2026-11-29T03:00:20Z -o json:
  - exit 0
run cj/dump --wait 1s --kubeconfig kubeconfig --follow -o json:
  - exit 3
run cj/dump --kubeconfig kubeconfig --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - .kind = Job
run cj/dump --kustomize repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - .kind = Job
run cj/dump -f in --namespace vault-a --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - not prints JSON
  - not .kind = Job
  - not creates .minutehand
run cj/dump -f in --no-color --now 2026-11-29T03:00:20Z -o json:
  - exit 0
run cj/dump -f in --now 2026-11-30T07:00:20Z -o json:
  - exit 0
run cj/dump -f in --output json --now 2026-11-29T03:00:20Z:
  - exit 0
run cj/dump -f in --output text --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .kind = Job
  - not .metadata.namespace = shop
run cj/dump -f in --output yaml --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints YAML
  - not prints JSON
run cj/dump -f in --recursive --now 2026-11-29T03:00:20Z -o json:
  - exit 0
run -n shop --kubeconfig kubeconfig --selector app=dump --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - .kind = List
run cj/dump -f in --state state --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - not creates .minutehand
run cj/dump --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
run cj/dump -f in --verbose --now 2026-11-29T03:00:20Z -o json:
  - exit 0
run cj/dump --kubeconfig kubeconfig --wait 1s -o json:
  - exit 3
  - .metadata.generation = 1
  - .metadata.managedFields[].operation = Update
backfill cj/dump --from 2026-11-29T00:00:00Z --kubeconfig kubeconfig --as ada --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - requests /main as ada
  - not requests /main as itself
backfill cj/dump --from 2026-11-29T00:00:00Z --kubeconfig kubeconfig --cluster other --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - requests /other as itself
  - not requests /main as itself
backfill cj/dump --from 2026-11-29T00:00:00Z -f in --config off.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - not .left = 0
  - not .slots = 4
  - not prints JSON
backfill cj/dump --from 2026-11-29T00:00:00Z --kubeconfig kubeconfig --context other --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - requests /other as itself
  - not requests /main as itself
backfill cj/dump --from 2026-11-29T00:00:00Z -f frozen.yaml --despite-exclusion --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .left = 0
  - .slots = 3
backfill etcddefragpolicy/quota --from 2026-11-29T02:00:00Z -f in --despite-running --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .left = 0
  - .slots = 5
backfill cj/dump --from 2026-11-29T00:00:00Z --kubeconfig kubeconfig --config config.yaml --dry-run client --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - not sends a write
backfill cj/dump --from 2026-11-29T00:00:00Z --kubeconfig kubeconfig --config config.yaml --dry-run server --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - sends a dry run
  - not sends a write
backfill cj/dump --from 2026-11-29T00:00:00Z -f berlin.yaml --now 2027-03-28T01:00:20Z --dst safe -o json:
  - exit 3
  - .left = 110
  - .slots = 120
  - not .left = 109
backfill cj/dump --from 2026-11-29T00:00:00Z -f in --exclude **/dump.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - not .left = 0
  - not .slots = 4
  - not prints JSON
backfill cj/dump --from 2026-11-29T00:00:00Z -f in --filename in/more --now 2026-11-29T03:00:20Z -o json:
  - exit 0
backfill cj/dump -f in --from 2026-11-28T22:00:00Z --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .slots = 6
  - .from = 2026-11-28T22:00:00Z
  - not .slots = 4
backfill cj/dump --from 2026-11-29T00:00:00Z -f in --grace 5s --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .changeSet.graceSeconds = 5
  - not .changeSet.graceSeconds = 90
backfill cj/dump --from 2026-11-29T00:00:00Z --kubeconfig kubeconfig --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - requests a Lease
  - requests /main as itself
backfill cj/dump --from 2026-11-29T00:00:00Z --kustomize repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .left = 0
  - .slots = 3
backfill cj/dump --from 2026-11-29T00:00:00Z -f in --config config.yaml --max-creates 1 --now 2026-11-29T03:00:20Z -o json:
  - exit 3
  - .left = 3
  - .slotDetails[].action = left
  - not .left = 0
backfill cj/dump --from 2026-11-29T00:00:00Z -f in --namespace vault-a --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - not .left = 0
  - not .slots = 4
  - not prints JSON
backfill cj/dump --from 2026-11-29T00:00:00Z -f in --no-color --now 2026-11-29T03:00:20Z -o json:
  - exit 0
backfill cj/dump --from 2026-11-29T00:00:00Z -f in --now 2026-11-30T07:00:20Z -o json:
  - exit 3
  - .left = 22
  - .slots = 32
  - not .left = 0
backfill cj/dump --from 2026-11-29T00:00:00Z -f in --output json --now 2026-11-29T03:00:20Z:
  - exit 0
backfill cj/dump --from 2026-11-29T00:00:00Z -f in --output text --now 2026-11-29T03:00:20Z:
  - exit 0
  - not .left = 0
  - not .slots = 4
  - not prints JSON
backfill cj/dump --from 2026-11-29T00:00:00Z -f in --output yaml --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints YAML
  - not prints JSON
backfill cj/dump --from 2026-11-29T00:00:00Z -f in --recursive --now 2026-11-29T03:00:20Z -o json:
  - exit 0
backfill cj/dump --from 2026-11-29T00:00:00Z -f succeeded.yaml --repeat --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .settled = 0
  - .changeSet.counts.creates = 4
  - not .settled = 1
backfill cj/dump --from 2026-11-29T00:00:00Z -f in --state state --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - not creates .minutehand
backfill cj/dump --from 2026-11-29T00:00:00Z -f in --to 2026-11-29T01:00:00Z --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .slots = 2
  - .to = 2026-11-29T01:00:00Z
  - not .slots = 4
backfill cj/dump --from 2026-11-29T00:00:00Z --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - requests /main as other
  - not requests /main as itself
backfill cj/dump --from 2026-11-29T00:00:00Z -f in --verbose --now 2026-11-29T03:00:20Z -o json:
  - exit 0
backfill cj/dump --from 2026-11-29T00:00:00Z --kubeconfig kubeconfig --config config.yaml --now 2026-11-29T03:00:20Z --wait 1s -o json:
  - exit 3
  - .left = 4
  - .slotDetails[].action = left
  - not .left = 0
suspend -n shop --kubeconfig kubeconfig --all --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - sends a write
suspend -l app=dump --kubeconfig kubeconfig --all-namespaces --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - sends a write
suspend cj/dump --kubeconfig kubeconfig --as ada --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
suspend cj/dump --kubeconfig kubeconfig --cluster other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
suspend cj/dump --kubeconfig kubeconfig --config off.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - not prints JSON
  - not .name = dump
  - not sends a write
suspend cj/dump --kubeconfig kubeconfig --context other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
suspend cj/dump --kubeconfig kubeconfig --config config.yaml --dry-run client --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .outcome = client
  - not sends a write
  - not .outcome = done
suspend cj/dump --kubeconfig kubeconfig --config config.yaml --dry-run server --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - sends a dry run
  - .outcome = server
  - not sends a write
suspend cj/dump -f berlin.yaml --now 2027-03-28T01:00:20Z --dst safe -o json:
  - exit 1
suspend cj/dump --kubeconfig kubeconfig --exclude **/dump.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
suspend cj/dump -f in --filename in/more --now 2026-11-29T03:00:20Z -o json:
  - exit 1
suspend cj/dump --kubeconfig kubeconfig --grace 5s --now 2026-11-29T03:00:20Z -o json:
  - exit 0
suspend cj/dump --kubeconfig kubeconfig --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - .name = dump
suspend cj/dump --kustomize repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 1
suspend cj/dump --kubeconfig kubeconfig --namespace vault-a --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - not prints JSON
  - not .name = dump
  - not sends a write
suspend cj/dump --kubeconfig kubeconfig --no-color --now 2026-11-29T03:00:20Z -o json:
  - exit 0
suspend cj/dump --kubeconfig kubeconfig --now 2026-11-30T07:00:20Z -o json:
  - exit 0
suspend cj/dump --kubeconfig kubeconfig --output json --now 2026-11-29T03:00:20Z:
  - exit 0
suspend cj/dump --kubeconfig kubeconfig --output text --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .name = dump
  - not .kind = CronJob
suspend cj/dump --kubeconfig kubeconfig --output yaml --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints YAML
  - not prints JSON
suspend cj/dump --kubeconfig kubeconfig --recursive --now 2026-11-29T03:00:20Z -o json:
  - exit 0
suspend -n shop --kubeconfig kubeconfig --selector app=dump --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - sends a write
suspend cj/dump -f in --state state --now 2026-11-29T03:00:20Z -o json:
  - exit 1
suspend cj/dump --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
suspend cj/dump --kubeconfig kubeconfig --verbose --now 2026-11-29T03:00:20Z -o json:
  - exit 0
resume -l app=dump --kubeconfig kubeconfig --all-namespaces --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - requests /main as itself
resume etcddefragpolicy/monthly-full --kubeconfig kubeconfig --as ada --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
resume etcddefragpolicy/monthly-full --kubeconfig kubeconfig --cluster other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
resume etcddefragpolicy/monthly-full --kubeconfig kubeconfig --config off.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
resume etcddefragpolicy/monthly-full --kubeconfig kubeconfig --context other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
resume etcddefragpolicy/monthly-full --kubeconfig kubeconfig --config config.yaml --dry-run client --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .outcome = client
  - not sends a write
  - not .outcome = done
resume etcddefragpolicy/monthly-full --kubeconfig kubeconfig --config config.yaml --dry-run server --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - sends a dry run
  - .outcome = server
  - not sends a write
resume etcddefragpolicy/monthly-full -f berlin.yaml --now 2027-03-28T01:00:20Z --dst safe -o json:
  - exit 1
resume etcddefragpolicy/monthly-full --kubeconfig kubeconfig --exclude **/dump.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
resume etcddefragpolicy/monthly-full -f in --filename in/more --now 2026-11-29T03:00:20Z -o json:
  - exit 1
resume etcddefragpolicy/monthly-full --kubeconfig kubeconfig --grace 5s --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .effect.graceSeconds = 5
  - not .effect.graceSeconds = 90
resume etcddefragpolicy/monthly-full --kubeconfig kubeconfig --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - sends a write
resume etcddefragpolicy/monthly-full --kustomize repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 1
resume etcddefragpolicy/monthly-full --kubeconfig kubeconfig --namespace vault-a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
resume etcddefragpolicy/monthly-full --kubeconfig kubeconfig --no-color --now 2026-11-29T03:00:20Z -o json:
  - exit 0
resume etcddefragpolicy/monthly-full --kubeconfig kubeconfig --now 2026-11-30T07:00:20Z -o json:
  - exit 0
  - .effect.now = 2026-11-30T07:00:20Z
  - not .effect.now = 2026-11-29T03:00:20Z
resume etcddefragpolicy/monthly-full --kubeconfig kubeconfig --output json --now 2026-11-29T03:00:20Z:
  - exit 0
resume etcddefragpolicy/monthly-full --kubeconfig kubeconfig --output text --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .outcome = done
  - not .suspended = false
resume etcddefragpolicy/monthly-full --kubeconfig kubeconfig --output yaml --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints YAML
  - not prints JSON
resume etcddefragpolicy/monthly-full --kubeconfig kubeconfig --recursive --now 2026-11-29T03:00:20Z -o json:
  - exit 0
resume -n shop --kubeconfig kubeconfig --selector app=dump --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - requests /main as itself
resume etcddefragpolicy/monthly-full -f in --state state --now 2026-11-29T03:00:20Z -o json:
  - exit 1
resume etcddefragpolicy/monthly-full --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
resume etcddefragpolicy/monthly-full --kubeconfig kubeconfig --verbose --now 2026-11-29T03:00:20Z -o json:
  - exit 0
adopt --kubeconfig kubeconfig --all -o json:
  - exit 0
  - prints JSON
  - sends a write
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig -n shop --all-namespaces -o json:
  - exit 0
  - prints JSON
  - sends a write
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --as ada -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --cluster other -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --config off.yaml -o json:
  - exit 0
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --context other -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --config config.yaml --dry-run client -o json:
  - exit 0
  - .outcome = client
  - not sends a write
  - not .outcome = taken
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --config config.yaml --dry-run server -o json:
  - exit 3
  - sends a dry run
  - .outcome = failed
  - not sends a write
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --exclude **/dump.yaml -o json:
  - exit 0
adopt cj/dump --reset-anchor -f in --filename in/more -o json:
  - exit 0
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig -o json:
  - exit 0
  - prints JSON
  - sends a write
adopt cj/dump --reset-anchor --kustomize repo/a -o json:
  - exit 0
  - prints JSON
  - .name = dump
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --namespace vault-a -o json:
  - exit 0
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --no-color -o json:
  - exit 0
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --output json:
  - exit 0
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --output text:
  - exit 0
  - not prints JSON
  - not .name = nightly
  - not .outcome = taken
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --output wide:
  - exit 0
  - not prints JSON
  - not .name = nightly
  - not .outcome = taken
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --output yaml:
  - exit 0
  - prints YAML
  - not prints JSON
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --recursive -o json:
  - exit 0
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --reset-anchor -o json:
  - exit 0
adopt --all --kubeconfig kubeconfig --selector app=dump -o json:
  - exit 0
  - not sends a write
  - not .schedules[].name = quota
  - not .schedules[].name = nightly
adopt cj/dump --reset-anchor -f in --state state -o json:
  - exit 0
  - not creates .minutehand
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --user other -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --verbose -o json:
  - exit 0
capture --kubeconfig kubeconfig -n shop --all-namespaces --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .lists[].objects[].object.kind = Backup
  - .lists[].objects[].object.kind = EtcdDefrag
  - not .config.namespaces[] = shop
capture --kubeconfig kubeconfig --as ada --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
capture --kubeconfig kubeconfig --cluster other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
capture -f in --config off.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .config.cronJob = off
  - not .lists[].kind = CronJob
  - not .lists[].objects[].provisional = true
capture --kubeconfig kubeconfig --context other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
capture -f berlin.yaml --now 2027-03-28T01:00:20Z --dst safe -o json:
  - exit 0
  - .config.defaults.dst = safe
capture -f in --exclude **/dump.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - not .lists[].objects[].provisional = true
  - not .lists[].objects[].object.kind = CronJob
  - not .lists[].objects[].places.file = in/dump.yaml
capture -f in --filename in/more --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .lists[].objects[].object.metadata.name = report
  - .lists[].objects[].places.file = in/more/report.yaml
capture -f in --grace 5s --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .config.defaults.grace = 5s
capture --kubeconfig kubeconfig --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .origin = cluster
  - .failedReads = false
  - not .failedReads = true
capture --kustomize repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .failedReads = false
  - .lists[].objects[].provisional = true
  - not .failedReads = true
capture -f in --config config.yaml --max-creates 1 --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .config.budgets.maxCreates = 1
capture -f in --max-creates-per-lane 0 --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .config.budgets.maxCreatesPerLane = 0
capture -f in --max-deletes 0 --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .config.budgets.maxDeletes = 0
capture -f in --namespace vault-a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .config.namespaces[] = vault-a
  - .lists[].scope.namespaces[] = vault-a
  - not .lists[].objects[].provisional = true
capture -f in --no-color --now 2026-11-29T03:00:20Z -o json:
  - exit 0
capture -f in --now 2026-11-30T07:00:20Z -o json:
  - exit 0
  - .now = 2026-11-30T07:00:20Z
  - .lists[].objects[].object.metadata.creationTimestamp = 2026-11-30T07:00:20Z
  - not .now = 2026-11-29T03:00:20Z
capture -f in --output json --now 2026-11-29T03:00:20Z:
  - exit 0
capture -f in --output yaml --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints YAML
  - not prints JSON
capture -f in --recursive --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .lists[].objects[].object.metadata.name = report
  - .lists[].objects[].places.file = in/more/report.yaml
  - not .findings.input[].severity = note
capture -f in --selector app=dump --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .config.selector = app=dump
capture -f in --state state --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .origin = state
  - .lists[].objects[].object.kind = Event
  - not .origin = manifests
capture --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
capture -f in --verbose --now 2026-11-29T03:00:20Z -o json:
  - exit 0
version --output json:
  - exit 0
version --output text:
  - exit 0
  - not prints JSON
  - not .node = 26.15.1
  - not .timeZoneData = 2026e
version --output yaml:
  - exit 0
  - not prints JSON
  - not .node = 26.15.1
  - not .timeZoneData = 2026e
status --kubeconfig kubeconfig -n shop --all-namespaces --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.healthy = 1
  - .counts.unknown = 1
  - not .counts.healthy = 0
status --kubeconfig kubeconfig --as ada --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
status --kubeconfig kubeconfig --cluster other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
status -f in --config off.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.overdue = 0
  - not .counts.overdue = 1
  - not .schedules[].name = dump
status --kubeconfig kubeconfig --context other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
status -f berlin.yaml --now 2027-03-28T01:00:20Z --dst safe -o json:
  - exit 0
status -f in --exclude **/dump.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.overdue = 0
  - not .counts.overdue = 1
  - not .schedules[].name = dump
status -f invalid.yaml --fail-on unhealthy --now 2026-11-29T03:00:20Z -o json:
  - exit 3
status -f invalid.yaml --fail-on unknown --now 2026-11-29T03:00:20Z -o json:
  - exit 0
status -f in --filename in/more --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.overdue = 2
  - .schedules[].name = report
  - not .counts.overdue = 1
status --from capture.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .complete = true
  - .counts.healthy = 1
  - not .complete = false
status -f in --grace 5s --now 2026-11-29T03:00:20Z -o json:
  - exit 0
status -f in --history --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .schedules[].history.successRate = 0
  - .schedules[].history.counts.failed = 0
status --kubeconfig kubeconfig --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests a Lease
  - .complete = true
  - not .complete = false
status --kustomize repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .complete = true
  - .counts.overdue = 1
  - not .complete = false
status -f in --namespace vault-a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.overdue = 0
  - not .counts.overdue = 1
  - not .schedules[].name = dump
status -f in --no-color --now 2026-11-29T03:00:20Z -o json:
  - exit 0
status -f in --no-headers --now 2026-11-29T03:00:20Z -o json:
  - exit 0
status -f in --now 2026-11-30T07:00:20Z -o json:
  - exit 0
  - .counts.stuck = 1
  - .counts.healthy = 0
  - not .counts.stuck = 0
status -f in --output html --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints <html
  - not prints JSON
  - not .complete = true
status -f in --output json --now 2026-11-29T03:00:20Z:
  - exit 0
status -f in --output markdown --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints | --
  - not prints JSON
  - not .complete = true
status -f in --output name --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .complete = true
  - not .counts.stuck = 0
status -f in --output text --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .complete = true
  - not .counts.stuck = 0
status -f in --output wide --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .complete = true
  - not .counts.stuck = 0
status -f in --output yaml --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints YAML
  - not prints JSON
status -f in --recursive --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.overdue = 2
  - .schedules[].name = report
  - not .counts.overdue = 1
status -f in --selector app=dump --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.healthy = 0
  - .counts.unknown = 0
  - not .counts.healthy = 1
status -f in --state state --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .history.state = missing
  - .schedules[].activeRun.since = 2026-11-29T03:00:20Z
status --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
status -f in --verbose --now 2026-11-29T03:00:20Z -o json:
  - exit 0
coverage --kubeconfig kubeconfig -n shop --all-namespaces --now 2026-11-29T03:00:20Z -o json:
  - exit 0
coverage --kubeconfig kubeconfig --as ada --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
coverage --repo repo/a --cache-dir cache --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - creates cache
coverage --repo repo/a --checkout https://git.invalid/other=repo/b --now 2026-11-29T03:00:20Z -o json:
  - exit 0
coverage --kubeconfig kubeconfig --cluster other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
coverage -f in --config off.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
coverage --kubeconfig kubeconfig --context other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
coverage --repo repo --entry b --now 2026-11-29T03:00:20Z -o json:
  - exit 0
coverage -f in --exclude **/dump.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
coverage -f data.yaml --fail-on unprotected --now 2026-11-29T03:00:20Z -o json:
  - exit 3
coverage -f data.yaml --fail-on unknown --now 2026-11-29T03:00:20Z -o json:
  - exit 0
coverage -f data.yaml --fail-on missing-source --now 2026-11-29T03:00:20Z -o json:
  - exit 3
coverage --repo repo/a --fetch --now 2026-11-29T03:00:20Z -o json:
  - exit 0
coverage -f in --filename in/more --now 2026-11-29T03:00:20Z -o json:
  - exit 0
coverage --kubeconfig kubeconfig --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .complete = true
  - .counts.unknown = 2
  - not .complete = false
coverage --kustomize repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .complete = true
  - not .complete = false
coverage -f in --namespace vault-a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.protected = 0
  - not .data[].group = apps
  - not .counts.protected = 2
coverage -f in --no-color --now 2026-11-29T03:00:20Z -o json:
  - exit 0
coverage -f in --no-headers --now 2026-11-29T03:00:20Z -o json:
  - exit 0
coverage -f in --now 2026-11-30T07:00:20Z -o json:
  - exit 0
  - .now = 2026-11-30T07:00:20Z
  - not .now = 2026-11-29T03:00:20Z
coverage -f in --output json --now 2026-11-29T03:00:20Z:
  - exit 0
coverage -f in --output markdown --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints | --
  - not prints JSON
  - not .complete = true
coverage -f in --output name --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .complete = true
  - not .counts.exempt = 0
coverage -f in --output text --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .complete = true
  - not .counts.exempt = 0
coverage -f in --output wide --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .complete = true
  - not .counts.exempt = 0
coverage -f in --output yaml --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints YAML
  - not prints JSON
coverage -f in --recursive --now 2026-11-29T03:00:20Z -o json:
  - exit 0
coverage --repo repo --renderer cat<b/report.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
coverage --repo repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .complete = true
  - not .complete = false
coverage -f in --selector app=none --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .counts.protected = 0
  - not .data[].group = apps
  - not .counts.protected = 2
coverage -f data.yaml --suggest --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - ".suggestions[].namespace = "
  - .suggestions[].namespace = shop
coverage --repo repo --target b --now 2026-11-29T03:00:20Z -o json:
  - exit 0
coverage --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
coverage -f in --verbose --now 2026-11-29T03:00:20Z -o json:
  - exit 0
verify backup/sessions-29971680 --kubeconfig kubeconfig --as ada --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
verify backup/sessions-29971680 --kubeconfig kubeconfig --cluster other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
verify backup/sessions-29971680 -f in --config off.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
verify backup/sessions-29971680 --kubeconfig kubeconfig --context other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
verify backup/sessions-29971680 --kubeconfig kubeconfig --config config.yaml --dry-run client --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - not sends a write
verify backup/sessions-29971680 --kubeconfig kubeconfig --config config.yaml --dry-run server --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - sends a dry run
  - not sends a write
verify backup/sessions-29971680 -f in --exclude **/dump.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
verify backup/sessions-29971680 -f in --filename in/more --now 2026-11-29T03:00:20Z -o json:
  - exit 0
verify backup/sessions-29971680 --kubeconfig kubeconfig --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - sends a write
verify backup/sessions-29971680 --kustomize repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 1
verify backup/sessions-29971680 -f in --namespace shop --now 2026-11-29T03:00:20Z -o json:
  - exit 0
verify backup/sessions-29971680 -f in --namespace other --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - not prints JSON
  - not .phase = Ready
  - not .plan = sessions
verify backup/sessions-29971680 -f in --no-color --now 2026-11-29T03:00:20Z -o json:
  - exit 0
verify backup/sessions-29971680 -f in --now 2026-11-30T07:00:20Z -o json:
  - exit 0
verify backup/sessions-29971680 -f in --output json --now 2026-11-29T03:00:20Z:
  - exit 0
verify backup/sessions-29971680 -f in --output text --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .phase = Ready
  - not .plan = sessions
verify backup/sessions-29971680 -f in --output yaml --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints YAML
  - not prints JSON
verify backup/sessions-29971680 -f in --parameter bucket=backups --now 2026-11-29T03:00:20Z -o json:
  - exit 0
verify backup/sessions-29971680 -f in --recursive --now 2026-11-29T03:00:20Z -o json:
  - exit 0
verify backup/sessions-29971680 -f in --state state --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - not creates .minutehand
verify backup/sessions-29971680 --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
verify backup/sessions-29971680 -f in --verbose --now 2026-11-29T03:00:20Z -o json:
  - exit 0
verify backup/sessions-29971680 --kubeconfig kubeconfig --wait 1s -o json:
  - exit 3
  - not .takenAt = 2026-12-26T16:00:02Z
  - not .verification.restoreSeconds = 1
  - not .verifyingSince = 2026-12-26T16:00:05Z
import backups --source BUCKET --kubeconfig kubeconfig -n shop --all-namespaces --now 2026-11-29T03:00:20Z -o json:
  - exit 0
import backups --source BUCKET --kubeconfig kubeconfig --as ada --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
import backups --source BUCKET --kubeconfig kubeconfig --cluster other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
import backups --source BUCKET --kubeconfig kubeconfig --config config.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
import backups --source BUCKET --kubeconfig kubeconfig --context other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
import backups --source BUCKET --kubeconfig kubeconfig --config config.yaml --dry-run client --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .dryRun = true
  - not sends a write
  - not .dryRun = false
import backups --source BUCKET --kubeconfig kubeconfig --config config.yaml --dry-run server --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .dryRun = true
  - sends a dry run
  - not sends a write
import backups --source BUCKET --kubeconfig kubeconfig -n shop --from-namespace staging --now 2026-11-29T03:00:20Z -o json:
  - exit 3
  - .complete = false
  - not .complete = true
import backups --source BUCKET --kubeconfig kubeconfig --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - sends a write
import backups --source BUCKET --kubeconfig kubeconfig --namespace vault-a --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - not prints JSON
  - not sends a write
  - not .dryRun = false
import backups --source BUCKET --kubeconfig kubeconfig --no-color --now 2026-11-29T03:00:20Z -o json:
  - exit 0
import backups --source BUCKET --kubeconfig kubeconfig --now 2026-11-30T07:00:20Z -o json:
  - exit 0
import backups --source BUCKET --kubeconfig kubeconfig --output json --now 2026-11-29T03:00:20Z:
  - exit 0
import backups --source BUCKET --kubeconfig kubeconfig --output text --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .dryRun = false
  - not .complete = true
import backups --source BUCKET --kubeconfig kubeconfig --output wide --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .dryRun = false
  - not .complete = true
import backups --source BUCKET --kubeconfig kubeconfig --output yaml --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints YAML
  - not prints JSON
import backups --source BUCKET --kubeconfig kubeconfig --own --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .artifacts[].imported = false
  - not .expiring = null
  - not .artifacts[].imported = true
import backups --source BUCKET --kubeconfig kubeconfig --selector app=dump --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - not prints JSON
  - not sends a write
  - not .dryRun = false
import backups --kubeconfig kubeconfig --source BUCKET --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - sends a write
  - .complete = true
  - not .complete = false
import backups --source BUCKET --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
import backups --source BUCKET --kubeconfig kubeconfig --writer none --now 2026-11-29T03:00:20Z -o json:
  - exit 0
import backups --source BUCKET --kubeconfig kubeconfig --writer 0123abcd --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - not prints JSON
  - not sends a write
  - not .dryRun = false
notify summary --dry-run --config sinks.yaml --kubeconfig kubeconfig --as ada --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
notify summary --dry-run --config sinks.yaml --kubeconfig kubeconfig --cluster other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
notify test --config sinks.yaml -o json:
  - exit 0
  - prints JSON
  - .sinks[].name = a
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
notify summary --dry-run --config sinks.yaml -f in --in-cluster --now 2026-11-29T03:00:20Z -o json:
  - exit 64
  - not prints JSON
  - not .counts.lost = 0
  - not .lastTick = null
notify summary --dry-run --config sinks.yaml --kubeconfig kubeconfig --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests a Lease
  - .verdict = problems
  - not .verdict = incomplete
notify summary --dry-run --config sinks.yaml -f in --namespace vault-a --now 2026-11-29T03:00:20Z -o json:
  - exit 64
  - not prints JSON
  - not .counts.lost = 0
  - not .lastTick = null
notify test --config sinks.yaml --no-color -o json:
  - exit 0
notify summary --dry-run --config sinks.yaml -f in --now 2026-11-30T07:00:20Z -o json:
  - exit 0
  - .to = 2026-11-30T00:00:00Z
  - .schedules[].health = stuck
  - not .to = 2026-11-29T00:00:00Z
notify test --config sinks.yaml --output json:
  - exit 0
notify test --config sinks.yaml --output text:
  - exit 0
  - not prints JSON
  - not .sinks[].name = a
  - not .sinks[].name = b
notify test --config sinks.yaml --output yaml:
  - exit 0
  - prints YAML
  - not prints JSON
notify test --config sinks.yaml --sink b -o json:
  - exit 0
  - not .sinks[].name = a
  - not .sinks[].type = webhook
notify summary --dry-run --config sinks.yaml -f in --state state --now 2026-11-29T03:00:20Z -o json:
  - exit 0
notify summary --dry-run --config sinks.yaml --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
notify summary --dry-run --config sinks.yaml --kubeconfig kubeconfig --wait 1s -o json:
  - exit 64
  - not prints JSON
  - not requests a Lease
  - not .counts.lost = 0
restore -n shop --yes --without-undo --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --all -o json:
  - exit 0
  - prints JSON
  - sends a write
restore --all --yes --without-undo --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --all-namespaces -o json:
  - exit 0
  - prints JSON
  - sends a write
restore plan/orders --yes --without-undo --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --as ada -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
restore plan/orders --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --dry-run=client --backup-first -o json:
  - exit 0
restore plan/sessions --yes --now 2026-12-26T21:00:00Z -f in --before 2026-12-26T18:00:00Z -o json:
  - exit 0
  - .restores[].backup.sizeBytes = 217
  - .restores[].backup.ageSeconds = 17998
  - not .restores[].backup.sizeBytes = 268
restore plan/orders --yes --without-undo --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --cluster other -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
restore plan/orders --yes --now 2026-12-26T21:00:00Z -f in --config off.yaml -o json:
  - exit 0
restore plan/orders --yes --without-undo --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --context other -o json:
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
restore plan/orders --yes --without-undo --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig -o json:
  - exit 0
  - prints JSON
  - sends a write
restore plan/orders --yes --now 2026-12-26T21:00:00Z --kustomize repo/a -o json:
  - exit 1
restore -n shop --yes --without-undo --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --lost -o json:
  - exit 0
  - prints JSON
  - .dryRun = false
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
  - .restores[].backup.ageSeconds = 7198
  - not .restores[].backup.ageSeconds = 3598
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
restore plan/orders --yes --without-undo --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --user other -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
restore plan/orders --yes --now 2026-12-26T21:00:00Z -f in --verbose -o json:
  - exit 0
restore backup/orders-29971920 --name undo --yes --without-undo --kubeconfig kubeconfig --wait 1s -o json:
  - exit 3
  - not .restores[].backup.ageSeconds = -2393982
  - not .restores[].backup.takenAt = 2026-12-26T20:00:02Z
restore plan/orders --yes --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --dry-run=client --without-undo -o json:
  - exit 0
  - not .restores[].undo.plan = orders
  - not .restores[].undo.state = planned
restore plan/orders --yes --now 2026-12-26T21:00:00Z -f in --writer none -o json:
  - exit 0
restore plan/orders --yes --now 2026-12-26T21:00:00Z -f in --writer 0123abcd -o json:
  - exit 1
  - .restores[].backup = null
  - .restores[].state = refused
  - not creates .minutehand
restore plan/orders --now 2026-12-26T21:00:00Z --kubeconfig kubeconfig --yes --without-undo -o json:
  - exit 0
  - sends a write
  - .restores[].state = created
  - not .restores[].state = planned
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
mute -n shop --for 1h --kubeconfig kubeconfig --all --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - sends a write
mute -l app=dump --for 1h --kubeconfig kubeconfig --all-namespaces --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - sends a write
mute cj/dump --for 1h --kubeconfig kubeconfig --as ada --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
mute cj/dump --for 1h --kubeconfig kubeconfig --cluster other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
mute cj/dump --for 1h --kubeconfig kubeconfig --config off.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - not prints JSON
  - not sends a write
  - not .schedules[].name = dump
mute cj/dump --for 1h --kubeconfig kubeconfig --context other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
mute cj/dump --for 1h --kubeconfig kubeconfig --config config.yaml --dry-run client --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .schedules[].outcome = client
  - not sends a write
  - not .schedules[].outcome = done
mute cj/dump --for 1h --kubeconfig kubeconfig --config config.yaml --dry-run server --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - sends a dry run
  - .schedules[].outcome = server
  - not sends a write
mute cj/dump --for 1h -f berlin.yaml --now 2027-03-28T01:00:20Z --dst safe -o json:
  - exit 3
mute cj/dump --for 1h --kubeconfig kubeconfig --exclude **/dump.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
mute cj/dump --for 1h -f in --filename in/more --now 2026-11-29T03:00:20Z -o json:
  - exit 3
mute cj/dump --kubeconfig kubeconfig --for 2h --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .schedules[].mute = 2026-11-29T05:00:20Z
  - not .schedules[].mute = 2026-11-29T04:00:20Z
mute cj/dump --kubeconfig kubeconfig --for 0 --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .schedules[].mute = null
  - .schedules[].outcome = unchanged
  - not sends a write
mute cj/dump --for 1h --kubeconfig kubeconfig --grace 5s --now 2026-11-29T03:00:20Z -o json:
  - exit 0
mute cj/dump --for 1h --kubeconfig kubeconfig --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - sends a write
mute cj/dump --for 1h --kustomize repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 3
  - prints JSON
  - .failed[].name = dump
mute cj/dump --for 1h --kubeconfig kubeconfig --namespace vault-a --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - not prints JSON
  - not sends a write
  - not .schedules[].name = dump
mute cj/dump --for 1h --kubeconfig kubeconfig --no-color --now 2026-11-29T03:00:20Z -o json:
  - exit 0
mute cj/dump --for 1h --kubeconfig kubeconfig --now 2026-11-30T07:00:20Z -o json:
  - exit 0
  - .schedules[].mute = 2026-11-30T08:00:20Z
  - not .schedules[].mute = 2026-11-29T04:00:20Z
mute cj/dump --for 1h --kubeconfig kubeconfig --output json --now 2026-11-29T03:00:20Z:
  - exit 0
mute cj/dump --for 1h --kubeconfig kubeconfig --output text --now 2026-11-29T03:00:20Z:
  - exit 0
  - not prints JSON
  - not .schedules[].name = dump
  - not .schedules[].kind = CronJob
mute cj/dump --for 1h --kubeconfig kubeconfig --output yaml --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints YAML
  - not prints JSON
mute cj/dump --for 1h --kubeconfig kubeconfig --recursive --now 2026-11-29T03:00:20Z -o json:
  - exit 0
mute -n shop --for 1h --kubeconfig kubeconfig --selector app=dump --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - sends a write
mute cj/dump --for 1h -f in --state state --now 2026-11-29T03:00:20Z -o json:
  - exit 3
mute cj/dump --kubeconfig kubeconfig --until 2026-12-01T00:00:00Z --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - sends a write
mute cj/dump --for 1h --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
mute cj/dump --for 1h --kubeconfig kubeconfig --verbose --now 2026-11-29T03:00:20Z -o json:
  - exit 0
