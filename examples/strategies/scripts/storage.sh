#!/bin/sh
# Shared by the storage containers. URI names the artifact; VOLUME is where a claim is mounted.
export RCLONE_CONFIG=/dev/null RCLONE_S3_NO_CHECK_BUCKET=true

fail() {
  printf '%.550s%s\n' "$1" "${outcome:-}" | tee "${TERMINATION_LOG:-/dev/termination-log}" >&2
  exit 1
}

case ${VOLUME:+volume:}$URI in
  */../*) fail "The URI $URI contains '..'. Correct the Backup or its BackupClass." ;;
  s3://?*/?*) object=:s3:${URI#s3://} ;;
  volume:pvc://?*/?*) object=$VOLUME/${URI#pvc://*/} ;;
  *) fail "This strategy cannot use the URI '$URI'. Correct the Backup or its BackupClass." ;;
esac
# A bucket parameter that ends in a slash doubles it. Some servers have stored such a key as it is, and others cannot list it.
case $object in
  *//*) rclone lsf "${object%/*}/" 2>/dev/null | grep -qxF -- "${object##*/}" || object=$(printf %s "$object" | tr -s /) ;;
esac
directory=${object%/*}/
name=${object##*/}

explain() { # ACTION
  cat rclone.log >&2
  cause=$(tail -n 1 rclone.log | sed 's/.*api error //; s/.*last error was: //; s/.*Failed to [a-z]*: //' | tail -c 250)
  case $cause in
    *"bad password"*) fail "The passphrase does not decrypt $URI. Put the one it was taken with into Secret $KEY_SECRET." ;;
    *"no space left"*) fail "Cannot $1 $URI: the disk is full. Free space on the volume or the node." ;;
  esac
  [ -z "${VOLUME:-}" ] || fail "Cannot $1 $URI: $cause. Check that user $(id -u) can use the volume."
  case $cause in
    *NoSuchBucket* | *"directory not found"*) fail "The bucket of $URI does not exist. Check its name, and the endpoint in Secret backup-s3." ;;
    *InvalidAccessKeyId* | *SignatureDoesNotMatch* | *AccessDenied* | *Forbidden*)
      fail "Access to $1 $URI was denied (${cause%%:*}). Check the credentials in Secret backup-s3 and their permissions." ;;
    *) fail "Cannot $1 $URI: $cause. Check the settings in Secret backup-s3." ;;
  esac
}

storage() { # ACTION RCLONE_ARGUMENT...
  action=$1
  shift
  rclone "$@" 2>rclone.log || explain "$action"
}

# rclone reads a missing object as an empty directory and succeeds, so only a listing shows what exists.
list() { storage list lsf --files-only "$directory" >listing; }
exists() { grep -qxF -- "$name$1" listing; } # SUFFIX
checksum() { sha256sum | sed 's/^/sha256:/; s/ .*//'; }
