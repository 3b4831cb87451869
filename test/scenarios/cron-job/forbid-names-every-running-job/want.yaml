- at: 2026-06-10T03:00:10Z
  CronJob harbor/nightly:
    verdict: held JobAlreadyActive
    slot: 2026-06-10T03:00:00Z
    next: 2026-06-10T04:00:00Z
    runs:
      - nightly-29684220
      - nightly-29684280
    changes: |
      event Normal JobAlreadyActive
      event Warning RunStuck
    diagnostics: |
      warning RunStuck status
