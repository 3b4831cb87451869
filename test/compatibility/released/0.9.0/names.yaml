comparison schema:
  - = CronJob
  - = Plan
  - = back
  - = over
  - = true
  - direction
  - first
  - handover
  - lacksInstallation
  - oppositeSlot
status schema:
  - frozenUntil
  - hasEnded
chart defaults:
  - .program.image = gcr.io/distroless/nodejs24-debian13:nonroot
  - ".notifications.summary = "
chart schema:
  - summary
codes:
  - DeadlineTooShort
  - HiddenEntry
  - HashWithoutNamespace
  - MonthWithoutRun
  - RunMovedAcrossNow
annotations:
  - minutehand.dev/after
  - minutehand.dev/changed
known keys:
  - after
  - changed
