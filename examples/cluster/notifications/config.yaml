# yaml-language-server: $schema=../../config.schema.json
# This file replaces base/config.yaml, whose other settings are the defaults.
cronJob: observe
lease: minutehand/minutehand
budgets:
  maxCreates: 200
  maxDeletes: 500
  # Both leave time to finish before the pod's deadline of 50s.
  cleanupTime: 40s
  healthTime: 46s
# One tenant's full quota is reported on its schedule, and does not fail the shared tick.
rejectedWrites: report
telemetry:
  health: true
notifications:
  sinks:
    # The type is slack, ntfy, alertmanager or webhook.
    - name: default
      type: slack
      urlFile: /notifications/url
