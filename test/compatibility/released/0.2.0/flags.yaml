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
  - .totals.unchanged = 4
  - .peaks[].after.starts = 3
  - not .totals.unchanged = 1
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
  - .basis = assumed
  - .days[].after = 4
  - not .basis = declared
diff --base base -f in --exclude **/dump.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .totals.added = 0
  - .days[].after = 14
  - not .totals.added = 1
diff --base base -f invalid.yaml --fail-on invalid --now 2026-11-29T03:00:20Z -o json:
  - exit 3
  - .tripped[].guard = invalid
  - .tripped[].schedules[].name = dump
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
  - .days[].after = 4
  - .days[].after = 20
  - not .totals.prunes = 0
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
  - .basis = assumed
  - .days[].after = 4
  - not .basis = declared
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
next -f in --now 2026-11-30T07:00:20Z -o json:
  - exit 0
  - .now = 2026-11-30T07:00:20Z
  - .schedules[].slots[].slot = 2026-11-30T07:15:00Z
  - not .now = 2026-11-29T03:00:20Z
next -f in --output json --now 2026-11-29T03:00:20Z:
  - exit 0
next -f in --output text --now 2026-11-29T03:00:20Z:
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
  - .starts.most = 3
  - .starts.total = 843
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
get backups -f in --now 2026-11-30T07:00:20Z -o json:
  - exit 0
get backups -f in --output json --now 2026-11-29T03:00:20Z:
  - exit 0
get backups -f in --output text --now 2026-11-29T03:00:20Z:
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
run cj/dump --kubeconfig kubeconfig --as ada --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as ada
  - not requests /main as itself
run restorejob -f in --backup sessions-before-upgrade --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - .kind = RestoreJob
run cj/dump --kubeconfig kubeconfig --cluster other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /other as itself
  - not requests /main as itself
run cj/dump -f in --config off.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - not prints JSON
  - not .kind = Job
  - not creates .minutehand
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
run cj/dump -f in --exclude **/dump.yaml --now 2026-11-29T03:00:20Z -o json:
  - exit 1
  - not prints JSON
  - not .kind = Job
  - not creates .minutehand
run cj/dump -f in --filename in/more --now 2026-11-29T03:00:20Z -o json:
  - exit 0
run cj/dump --kubeconfig kubeconfig --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - .kind = Job
run cj/dump --kustomize repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - prints JSON
  - .kind = Job
run restorejob --backup sessions-before-upgrade -f in --name undo --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .metadata.name = undo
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
run cj/dump -f in --state state --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - not creates .minutehand
run restorejob --backup sessions-before-upgrade -f in --target Redis/staging --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .spec.targetApplicationRef.kind = Redis
  - .spec.targetApplicationRef.name = staging
run cj/dump --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
run cj/dump -f in --verbose --now 2026-11-29T03:00:20Z -o json:
  - exit 0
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
  - requests /main as itself
backfill cj/dump --from 2026-11-29T00:00:00Z --kustomize repo/a --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .left = 0
  - .slots = 3
backfill cj/dump --from 2026-11-29T00:00:00Z -f in --config config.yaml --max-creates 1 --now 2026-11-29T03:00:20Z -o json:
  - exit 3
  - .left = 3
  - .changeSet.counts.creates = 1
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
suspend cj/dump -f in --state state --now 2026-11-29T03:00:20Z -o json:
  - exit 1
suspend cj/dump --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
suspend cj/dump --kubeconfig kubeconfig --verbose --now 2026-11-29T03:00:20Z -o json:
  - exit 0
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
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig -o json:
  - exit 0
  - prints JSON
  - sends a write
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
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --output yaml:
  - exit 0
  - prints YAML
  - not prints JSON
adopt --all --kubeconfig kubeconfig --selector app=dump -o json:
  - exit 0
  - not sends a write
  - not .schedules[].name = quota
  - not .schedules[].name = nightly
adopt etcddefragpolicy/nightly --kubeconfig kubeconfig --user other -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
capture --kubeconfig kubeconfig -n shop --all-namespaces --now 2026-11-29T03:00:20Z -o json:
  - exit 0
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
  - not .node = 24.21.0
  - not .timeZoneData = 2026c
version --output yaml:
  - exit 0
  - not prints JSON
  - not .node = 24.21.0
  - not .timeZoneData = 2026c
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
status --kubeconfig kubeconfig --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - .complete = true
  - .counts.healthy = 1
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
status -f in --now 2026-11-30T07:00:20Z -o json:
  - exit 0
  - .counts.stuck = 1
  - .counts.healthy = 0
  - not .counts.stuck = 0
status -f in --output json --now 2026-11-29T03:00:20Z:
  - exit 0
status -f in --output markdown --now 2026-11-29T03:00:20Z:
  - exit 0
  - prints | --
  - not prints JSON
  - not .complete = true
status -f in --output text --now 2026-11-29T03:00:20Z:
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
  - .schedules[].activeRun.since = 2026-11-29T03:00:20Z
status --kubeconfig kubeconfig --user other --now 2026-11-29T03:00:20Z -o json:
  - exit 0
  - requests /main as other
  - not requests /main as itself
status -f in --verbose --now 2026-11-29T03:00:20Z -o json:
  - exit 0
