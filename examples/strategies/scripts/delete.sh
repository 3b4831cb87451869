#!/bin/sh
# Deletes the artifact at URI and the files next to it. Succeeds if they are already gone.
set -eu
. "${0%/*}/storage.sh"

keep="To remove only the record, delete the Backup with kubectl."
# STEM ends with the Backup's namespace and name, so a copied Backup cannot delete the original's data.
case $URI in
  "$STEM.$EXTENSION" | "$STEM".[0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f]."$EXTENSION") ;;
  *) fail "$URI belongs to another Backup: the artifact of this one would be named after $STEM. $keep" ;;
esac
[ -z "${VOLUME:-}" ] || [ -d "$directory" ] || fail "The directory of $URI does not exist, so the claim may be bound to another volume. $keep"

list
# Two clusters can have written the same key if it has no uid.
if [ "$URI" = "$STEM.$EXTENSION" ] && [ -n "${CHECKSUM:-}" ] && exists "" && exists .sha256; then
  storage read cat "$object.sha256" >sha256
  [ "sha256:$(cat sha256)" = "$CHECKSUM" ] || fail "$URI belongs to another Backup, which has overwritten it. $keep"
fi
for suffix in "" .roles .sha256 .json; do
  if exists "$suffix"; then storage delete deletefile "$object$suffix"; fi
done
list
for suffix in "" .roles .sha256 .json; do
  if exists "$suffix"; then fail "$URI$suffix still exists after its deletion. Check the storage's locks and the rclone settings."; fi
done
