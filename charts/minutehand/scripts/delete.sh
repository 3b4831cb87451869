#!/bin/sh
# Deletes the artifact at URI and the files next to it. Succeeds if they are already gone.
# It deletes nothing unless the artifacts in ARTIFACTS, which replace this one, are intact.
set -eu
. "${0%/*}/storage.sh"
. "${0%/*}/artifact.sh"
. "${0%/*}/inspect.sh"

own=$URI
locate "$own"
keep="To remove only the record, delete the Backup with kubectl."
# STEM ends with the Backup's namespace and name, so a copied Backup cannot delete the original's data.
case $URI in
  "$STEM.$EXTENSION" | "$STEM".[0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f]."$EXTENSION") ;;
  *) fail "$URI belongs to another Backup: the artifact of this one would be named after $STEM. $keep" ;;
esac
! on_volume || [ -d "$directory" ] || fail "The directory of $URI does not exist, so the claim may be bound to another volume. $keep"

list
# Two clusters can have written the same key if it has no uid.
if [ "$URI" = "$STEM.$EXTENSION" ] && [ -n "${CHECKSUM:-}" ] && exists "" && exists .sha256; then
  storage read cat "$object.sha256" >sha256
  [ "sha256:$(cat sha256)" = "$CHECKSUM" ] || fail "$URI belongs to another Backup, which has overwritten it. $keep"
fi

# Minutehand reads these sentences: it records the loss, and makes a Backup that was not deleted restorable again.
if exists ""; then outcome=" Nothing was deleted."; fi
unreachable="It holds the Backup that replaces this one. Pin this Backup, or delete it and its files yourself."
require_intact() {
  case $state in
    M) fail "The artifact $URI does not exist, so it cannot replace this Backup." ;;
    C) fail "The artifact $URI does not match its record, so it cannot replace this Backup." ;;
    U) fail "$(undecryptable "$URI")" ;;
  esac
}
inspect_all require_intact
[ -n "$states" ] || fail "No artifact is known to replace this Backup. Upgrade Minutehand, or take a new backup."

outcome=
locate "$own"
list
for suffix in "" .roles .sha256 .json; do
  if exists "$suffix"; then storage delete deletefile "$object$suffix"; fi
done
list
for suffix in "" .roles .sha256 .json; do
  if exists "$suffix"; then fail "$URI$suffix still exists after its deletion. Check the storage's locks and the rclone settings."; fi
done
