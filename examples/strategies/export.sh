#!/bin/sh
# Prints the backup objects of a cluster for `kubectl apply` on another one. Arguments go to kubectl.
# Plans come out suspended. Jobs are left out, because an imported Job would run again.
set -eu
group=backups.cozystack.io
settings=jobbackupstrategies.jobdriver.$group,backupclasses.$group,plans.$group
records=backups.$group,backupjobs.$group,restorejobs.$group
objects=$(kubectl "$@" get --all-namespaces -o json "$settings,$records")
# BackupJobs and RestoreJobs keep the old uid. The server replaces it, and it marks them as imported.
printf '%s\n' "$objects" | jq '.items |= map(
  select(.metadata.deletionTimestamp == null)
  | del(.metadata.ownerReferences, .metadata.resourceVersion, .metadata.creationTimestamp, .metadata.generation)
  | if .kind | endswith("Job") then . else del(.metadata.uid) end
  | if .kind == "Plan" then .metadata.annotations["minutehand.dev/suspend"] = "true" else . end)'
