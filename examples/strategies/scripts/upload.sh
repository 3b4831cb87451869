#!/bin/sh
# Stores ./dump and ./roles at URI, reads them back, and writes the record last.
set -eu
. "${0%/*}/storage.sh"
. "${0%/*}/artifact.sh"

report() { printf '{"sizeBytes":%d,"checksum":"%s"}' "$size" "$sum" >"${TERMINATION_LOG:-/dev/termination-log}"; }
read_back() { # SUFFIX CHECKSUM
  [ "$(rclone cat "$object$1" | checksum)" = "$2" ] ||
    fail "$URI$1 cannot be read back as it was written. Check the storage and the permission to read it."
}
put() { # FILE SUFFIX
  # In the background, because a trap waits for a foreground command.
  rclone copyto --ignore-times "$1" "$object$2" 2>rclone.log &
  wait $! || explain write
  [ -z "${VOLUME:-}" ] || sync "$object$2" "$directory"
  read_back "$2" "$(checksum <"$1")"
}

[ -s dump ] || fail "The dump is missing or empty. Read the log of the dump container."
taken=$(date -u -r dump +%Y-%m-%dT%H:%M:%SZ)
[ -z "${VOLUME:-}" ] || storage write mkdir "$directory"
list
if exists .json; then
  storage read cat "$object.json" >record
  [ "$(recorded backupJobUID)" = "$BACKUP_JOB_UID" ] || fail "$URI belongs to another Backup. Start a new backup."
  # An earlier pod of this Job has finished the upload.
  sum=$(recorded checksum)
  size=$(sed 's/.*"sizeBytes":\([0-9]*\).*/\1/' record)
  read_back "" "$sum"
  report
  exit
fi

# A misspelled parameter or Secret key also counts as a request, so that it cannot lead to plaintext.
encrypted=false
if env | grep -qE '^(ENCRYPTION_|RCLONE_CRYPT_|PASSPHRASE=)' || printf %s "${PARAMETERS:-}" | grep -qiE '"[^"]*(encr|crypt)[^"]*":'; then
  use_passphrase "Encryption is requested"
  encrypted=true
fi
mkdir -p stored
for file in dump roles; do
  [ -f $file ] || continue
  if $encrypted; then storage encrypt moveto $file :crypt:$file; else mv $file stored/; fi
done
sum=$(checksum <stored/dump)
size=$(wc -c <stored/dump)
echo "${sum#sha256:}" >stored/sha256
roles=
[ ! -f stored/roles ] || roles=$(checksum <stored/roles)
printf '{"formatVersion":1,"backup":%s,"takenAt":"%s","sizeBytes":%d,"checksum":"%s","encrypted":%s,"rolesChecksum":"%s","backupJobUID":"%s"}\n' \
  "$RECORD" "$taken" "$size" "$sum" "$encrypted" "$roles" "$BACKUP_JOB_UID" >record

# The key contains the BackupJob's uid, so files without a record are from a failed pod of this Job.
discard() {
  rclone lsf --files-only "$directory" >listing || return 0
  exists .json || rclone delete "$directory" --include "/$name" --include "/$name.{sha256,roles,*.partial}" || true
}
trap discard EXIT
# An evicted pod must stop at once, because its replacement writes the same key.
trap 'trap - EXIT; kill $! || true; exit 143' TERM
put stored/dump ""
[ -z "$roles" ] || put stored/roles .roles
put stored/sha256 .sha256
put record .json
trap - EXIT
report
