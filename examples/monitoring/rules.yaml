# Rules for Prometheus 2.42 or later. `npm run gen` generates prometheus-rule.yaml, for the Prometheus
# Operator, from this file. docs/reference/metrics-and-alerts.md explains each alert.
groups:
  # Recording rules give all schedule kinds the same metric names.
  - name: minutehand-figures
    rules:
      - record: minutehand:schedule_created_timestamp_seconds
        expr: |
          max by (namespace, name, kind) (
            minutehand_schedule_created_timestamp_seconds
            or label_replace(label_replace(kube_cronjob_created{cronjob!="minutehand"}, "name", "$1", "cronjob", "(.+)"), "kind", "CronJob", "", "")
          )
      # A handed-over schedule counts as suspended only while its annotation pauses it.
      - record: minutehand:schedule_suspended
        expr: |
          0 * max by (namespace, name, kind) (
            minutehand_schedule_suspended{scheduler="minutehand",paused!="true"}
            or label_replace(label_replace(
              kube_cronjob_annotations{annotation_minutehand_dev_scheduler="minutehand",annotation_minutehand_dev_suspend!="true"}
            , "name", "$1", "cronjob", "(.+)"), "kind", "CronJob", "", "")
          )
          or max by (namespace, name, kind) (
            minutehand_schedule_suspended
            or label_replace(label_replace(kube_cronjob_spec_suspend{cronjob!="minutehand"}, "name", "$1", "cronjob", "(.+)"), "kind", "CronJob", "", "")
          )
      - record: minutehand:schedule_last_slot_timestamp_seconds
        expr: |
          max by (namespace, name, kind) (
            minutehand_schedule_last_slot_timestamp_seconds
            or label_replace(label_replace(kube_cronjob_status_last_schedule_time{cronjob!="minutehand"}, "name", "$1", "cronjob", "(.+)"), "kind", "CronJob", "", "")
          )
      # A Plan's status can lag or lack the field, so its Backups and BackupJobs count too.
      - record: minutehand:schedule_last_success_timestamp_seconds
        expr: |
          max by (namespace, name, kind) (
            minutehand_schedule_last_success_timestamp_seconds
            or label_replace(label_replace(kube_cronjob_status_last_successful_time{cronjob!="minutehand"}, "name", "$1", "cronjob", "(.+)"), "kind", "CronJob", "", "")
            or label_replace(label_replace(
              minutehand_backup_taken_timestamp_seconds{plan!=""} and on (namespace, name) minutehand_backup_phase{phase="Ready"} == 1
            , "name", "$1", "plan", "(.+)"), "kind", "Plan", "", "")
            or label_replace(label_replace(
              minutehand_order_completed_timestamp_seconds{plan!=""} and on (namespace, name, kind) minutehand_order_phase{phase="Succeeded"} == 1
            , "name", "$1", "plan", "(.+)"), "kind", "Plan", "", "")
          )
      - record: minutehand:order_failed_timestamp_seconds
        expr: |
          max by (namespace, name, kind, plan) (
            minutehand_order_completed_timestamp_seconds and on (namespace, name, kind) minutehand_order_phase{phase="Failed"} == 1
          )

  - name: minutehand-schedules
    rules:
      # A slot has six hours to succeed. Measuring from the slot works for any period: neither a new
      # schedule nor a weekend without slots triggers the alert.
      - alert: MinutehandScheduleNeverSucceeded
        expr: |
          (minutehand:schedule_last_slot_timestamp_seconds offset 6h)
          and minutehand:schedule_last_slot_timestamp_seconds
          and (minutehand:schedule_created_timestamp_seconds < time() - 21600)
          unless minutehand:schedule_last_success_timestamp_seconds
          unless (max_over_time(minutehand:schedule_suspended[1d]) == 1)
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} has never succeeded; its slot of {{ $value | humanizeTimestamp }} passed six hours ago"
          description: The schedule has had slots, but no run has ever succeeded.
      - alert: MinutehandScheduleSuccessTooOld
        expr: |
          (minutehand:schedule_last_slot_timestamp_seconds offset 6h) > minutehand:schedule_last_success_timestamp_seconds
          and (minutehand:schedule_created_timestamp_seconds < time() - 21600)
          unless (max_over_time(minutehand:schedule_suspended[1d]) == 1)
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} has not succeeded since its slot of {{ $value | humanizeTimestamp }}"
          description: That slot passed more than six hours ago, and no run has succeeded since.
      - alert: MinutehandScheduleFailing
        expr: max by (namespace, name, kind) (minutehand_schedule_consecutive_failures or minutehand_schedule_annotated_failures) >= 3
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} failed in {{ $value }} slots in a row"
          description: The runs start but fail. Check their status and logs.
      - alert: MinutehandScheduleHeld
        expr: |
          time() - max by (namespace, name, kind) (minutehand_schedule_next_slot_timestamp_seconds) > 3600
          unless minutehand:schedule_suspended == 1
          unless on (namespace, name, kind) minutehand_schedule_condition{type="Ready",reason="InvalidSchedule"} == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} has had a slot waiting for {{ $value | humanizeDuration }}"
          description: A due slot is blocked by another run or by a missing object.
      - alert: MinutehandCronJobsHeld
        expr: |
          (
            sum by (kind) (minutehand_schedules{kind="CronJob",verdict="held"}) - sum by (kind) (minutehand_intended_waits)
            or sum by (kind) (minutehand_schedules{kind="CronJob",verdict="held"})
          ) > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "slots of {{ $value }} CronJobs have waited for an hour"
          description: In every tick of the last hour, an unfinished Job blocked a CronJob with concurrencyPolicy Forbid.
      - alert: MinutehandRunUnfinished
        expr: max by (namespace, name, kind, run) (minutehand_schedule_active_run_info) == 1
        for: 6h
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.run }} of {{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} has been unfinished for six hours"
          description: The Forbid policy skips every slot until the run finishes.
      - alert: MinutehandScheduleSuspended
        expr: minutehand:schedule_suspended == 1
        for: 7d
        labels:
          severity: info
        annotations:
          summary: "{{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} has been suspended for a week"
          description: No runs start while the schedule is suspended.
      - alert: MinutehandScheduleInvalid
        expr: |
          max by (namespace, name, kind) (
            minutehand_schedule_condition{type=~"Active|Ready",reason="InvalidSchedule"} == 0
            or minutehand_schedule_condition{type="Error",reason="InvalidSchedule"} == 1
          )
        labels:
          severity: warning
        annotations:
          summary: "the schedule of {{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} cannot be used"
          description: The cron expression or time zone is invalid, or the expression matches no time.
      - alert: MinutehandScheduleBlocked
        expr: |
          max by (namespace, name, kind, reason) (
            minutehand_schedule_condition{type="Ready",reason="MissingDependency"} == 0
            or minutehand_schedule_condition{type="ScheduleRunnable"} == 0
            or minutehand_schedule_condition{type="Active",reason="StampFailed"} == 0
            or minutehand_schedule_condition{type="Error",reason=~"NameConflict|CreateRefused"} == 1
          )
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} cannot start its slot: {{ $labels.reason }}"
          description: The slot stays due until you fix the problem in the schedule's conditions.
      - alert: MinutehandSlotsExpired
        expr: sum by (kind) (max_over_time(minutehand_slots_expired[15m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} slots of kind {{ $labels.kind }} expired in one tick of the last 15 minutes"
          description: The slots missed their deadline and will not run.
      - alert: MinutehandSlotsDeferred
        expr: sum by (kind) (minutehand_schedules{verdict="deferred"}) > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} slots of kind {{ $labels.kind }} are deferred by a budget"
          description: For 30 minutes, every tick has had more runs to start than its budget allows.
      - alert: MinutehandSchedulesNotActedOn
        expr: sum by (kind, verdict) (minutehand_schedules{verdict=~"unreadable|conflict|failed"}) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} schedules of kind {{ $labels.kind }} cannot be acted on: {{ $labels.verdict }}"
          description: A required object is unreadable, a run name is taken, or the API server rejects the runs.
      - alert: MinutehandScheduleUnhealthy
        expr: max by (group, kind, namespace, name) (minutehand_health_state{health=~"invalid|stuck|overdue|failing"}) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} is unhealthy"
          description: The schedule is invalid, stuck, overdue or failing. Run minutehand status for the reason.
      - alert: MinutehandSchedulesObserved
        expr: sum by (kind) (minutehand_schedules{verdict="observed",kind!="CronJob"}) > 0
        for: 30m
        labels:
          severity: info
        annotations:
          summary: "{{ $value }} schedules of kind {{ $labels.kind }} are only observed"
          description: Minutehand does not run them, because another manager owns their status or the kind is set to observe.

  - name: minutehand-orders
    rules:
      - alert: MinutehandOrderFailed
        expr: |
          minutehand:order_failed_timestamp_seconds > time() - 86400
          unless on (namespace, name, kind) (
            minutehand:order_failed_timestamp_seconds
            < on (namespace, plan) group_left
            label_replace(minutehand:schedule_last_success_timestamp_seconds{kind="Plan"}, "plan", "$1", "name", "(.+)")
          )
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} failed at {{ $value | humanizeTimestamp }}"
          description: It failed in the last 24 hours, and its Plan, if any, has not succeeded since.
      - alert: MinutehandOrderUnfinished
        expr: |
          time() - max by (namespace, name, kind) (minutehand_order_created_timestamp_seconds) > 21600
          unless on (namespace, name, kind) minutehand_order_phase{phase=~"Succeeded|Failed"} == 1
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} is unfinished after {{ $value | humanizeDuration }}"
          description: No driver has started it, or its Job is not finishing.

  - name: minutehand-tick
    rules:
      # Falls back to the creation time if no tick has ever succeeded.
      - alert: MinutehandTickNotSucceeding
        expr: |
          time() - max by (namespace, cronjob) (
            kube_cronjob_status_last_successful_time{cronjob="minutehand"} or kube_cronjob_created{cronjob="minutehand"}
          ) > 300
        labels:
          severity: critical
        annotations:
          summary: "no tick of CronJob {{ $labels.namespace }}/{{ $labels.cronjob }} has succeeded for {{ $value | humanizeDuration }}"
          description: Ticks fail, or never start; unless they end with exit code 3, no schedule fires.
      - alert: MinutehandTickMissing
        expr: absent(kube_cronjob_info{cronjob="minutehand"})
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "there is no CronJob minutehand"
          description: Either the tick CronJob or kube-state-metrics is missing. Most of these alerts need kube-state-metrics.
      - alert: MinutehandTickNotCompleted
        expr: time() - minutehand_tick_last_completed_timestamp_seconds > 300
        labels:
          severity: critical
        annotations:
          summary: "no tick has completed for {{ $value | humanizeDuration }}"
          description: The pushed metrics are stale. Ticks are failing, not starting or unable to reach the Pushgateway.
      - alert: MinutehandTickFailing
        expr: minutehand_tick_exit_code == 1 or minutehand_tick_exit_code == 64
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "ticks end with exit code {{ $value }}"
          description: Nothing is applied. Exit code 1 is a failure such as missing permissions, and 64 is an invalid command line or configuration.
      - alert: MinutehandTickPartlyApplied
        expr: minutehand_tick_exit_code == 3
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "ticks end with exit code 3"
          description: For 15 minutes, every tick has had failed reads or writes. The other changes are applied.
      - alert: MinutehandTickMissedMinutes
        expr: max_over_time(minutehand_tick_missed_minutes[15m]) >= 3
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} minutes in a row had no completed tick"
          description: Slots in those minutes started late, or were skipped if their deadline is short.
      - alert: MinutehandTickLagging
        expr: avg_over_time(minutehand_tick_lag_seconds[30m]) > 120
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "ticks come {{ $value | humanizeDuration }} apart on average"
          description: Over half an hour at least every second minute had no completed tick.
      - alert: MinutehandTickThrottled
        expr: |
          sum without (verb, code) (minutehand_requests{code="429"})
          / sum without (verb, code) (minutehand_requests) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "the API server throttles {{ $value | humanizePercentage }} of the requests of a tick"
          description: For ten minutes more than a tenth of the requests has been answered with 429.
      - alert: MinutehandTickSlow
        expr: minutehand_tick_duration_seconds{phase="total"} > 40
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "a tick takes {{ $value | humanizeDuration }}"
          description: A tick is stopped after 50 seconds, and the next tick has to finish its work.
