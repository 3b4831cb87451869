#!/bin/sh
# Stores ./dump and ./roles at URI, reads them back, and writes the record last.
set -eu
. "${0%/*}/storage.sh"
. "${0%/*}/artifact.sh"

warning=
data=$([ ! -f data-bytes ] || tr -dc 0-9 <data-bytes)
facts=${data:+,\"dataBytes\":$data}$([ ! -s contents ] || { printf ',"contents":' && LC_ALL=C awk -f "${0%/*}/contents.awk" contents; })
report() { printf '{"sizeBytes":%d,"checksum":"%s"%s}%s' "$size" "$sum" "$facts" "$warning" >"${TERMINATION_LOG:-/dev/termination-log}"; }
# Compares the dump with its checksum, and the small files with their originals.
read_back() { # SUFFIX [FILE]
  rclone cat "$object$1" | if [ -z "$1" ]; then [ "$(checksum)" = "$sum" ]; else cmp -s - "$2"; fi ||
    fail "$URI$1 cannot be read back as it was written. Check the storage and the permission to read it."
}
put() { # FILE SUFFIX
  # In the background, because a trap waits for a foreground command.
  # Some servers deny a request for a missing key to credentials that are limited to a prefix.
  rclone copyto --no-check-dest "$1" "$object$2" 2>rclone.log &
  wait $! || explain write
  ! on_volume || sync "$object$2" "$directory"
  read_back "$2" "$1"
}

# Prints a warning if the Plan's previous artifact was encrypted through the same Secret, which no longer decrypts it.
check_passphrase() (
  stem=$(echo "$name" | sed -E 's/-[0-9]+(-manual)?\.[0-9a-f]{8}\.[a-z]+$//')
  previous=$(grep -E "/$stem-[0-9]+(-manual)?\.[0-9a-f]{8}\.${name##*.}\.json$" listing | sort -n | sed -n '$s|.*/||p')
  [ -n "$previous" ] && rclone cat "$directory$previous" >record && grep -q '"encrypted":true' record || exit 0
  secret=$(recorded passphraseSecret)
  [ "${secret:-$KEY_SECRET}" = "$KEY_SECRET" ] || exit 0
  first_block "$directory${previous%.json}" >stored/head && is_encrypted stored/head || exit 0
  find_passphrase head || printf '\nwarning: %s' "$(undecryptable "${URI%/*}/${previous%.json}")"
)

locate "$URI"
[ -s dump ] || fail "The dump is missing or empty. Read the log of the dump container."
taken=$(date -u -r dump +%Y-%m-%dT%H:%M:%SZ)
! on_volume || storage write mkdir "$directory"
list
mkdir -p stored
warning=$(check_passphrase)
if exists .json; then
  storage read cat "$object.json" >record
  [ "$(recorded backupJobUID)" = "$BACKUP_JOB_UID" ] || fail "$URI belongs to another Backup. Start a new backup."
  # An earlier pod of this Job has finished the upload.
  sum=$(recorded checksum)
  size=$(sed 's/.*"sizeBytes":\([0-9]*\).*/\1/' record)
  read_back ""
  report
  exit
fi

# A misspelled parameter or Secret key also counts as a request, so that it cannot lead to plaintext.
encrypted=false secret=
if env | grep -qE '^(ENCRYPTION_|RCLONE_CRYPT_|PASSPHRASE=)' || printf %s "${PARAMETERS:-}" | grep -qiE '"[^"]*(encr|crypt)[^"]*":'; then
  use_passphrase ENCRYPTION_PASSPHRASE ||
    fail "Encryption is requested, but Secret $KEY_SECRET is missing or has no key PASSPHRASE with one line. Create it in this namespace."
  encrypted=true secret=$KEY_SECRET
fi
for file in dump roles; do
  [ -f $file ] || continue
  if $encrypted; then storage encrypt moveto $file :crypt:$file; else mv $file stored/; fi
done
sum=$(checksum <stored/dump)
size=$(wc -c <stored/dump)
echo "${sum#sha256:}" >stored/sha256
roles=
[ ! -f stored/roles ] || roles=$(checksum <stored/roles)
printf '{"formatVersion":1,"backup":%s,"takenAt":"%s","sizeBytes":%d,"checksum":"%s","encrypted":%s,"rolesChecksum":"%s","passphraseSecret":"%s","backupJobUID":"%s"}\n' \
  "$RECORD$facts" "$taken" "$size" "$sum" "$encrypted" "$roles" "$secret" "$BACKUP_JOB_UID" >record

# The key contains the BackupJob's uid, so files without a record are from a failed pod of this Job.
discard() {
  rclone lsf --files-only "$directory" >listing || return 0
  grep -qxF -- "$name.json" listing || rclone delete "$directory" --include "/$name" --include "/$name.{sha256,roles,*.partial}" || true
}
# A file server keeps the partial file of a pod that was killed.
if grep -F -- "/$name." listing | grep -q '\.partial$'; then discard; fi
trap discard EXIT
# An evicted pod must stop at once, because its replacement writes the same key.
trap 'trap - EXIT; kill $! || true; exit 143' TERM
put stored/dump ""
[ -z "$roles" ] || put stored/roles .roles
put stored/sha256 .sha256
put record .json
trap - EXIT
report
