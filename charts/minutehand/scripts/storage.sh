#!/bin/sh
# Shared by the storage containers. VOLUME is where a claim is mounted. CLAIM is its name, if URIs can name others.
export RCLONE_CONFIG=/dev/null RCLONE_S3_NO_CHECK_BUCKET=true
# An ETag is not always an MD5 sum, so the scripts compare SHA-256 sums themselves.
export RCLONE_IGNORE_CHECKSUM=true RCLONE_S3_USE_MULTIPART_ETAG=false

fail() {
  printf '%.550s%s\n' "$1" "${outcome:-}" | tee "${TERMINATION_LOG:-/dev/termination-log}" >&2
  exit 1
}

# Sets URI, and the rclone paths of that artifact.
locate() { # URI
  URI=$1
  object=
  # shellcheck disable=SC2254
  case $URI in
    */../*) fail "The URI $URI contains '..'. Correct the Backup or its BackupClass." ;;
    s3://?*/?*) [ -n "${VOLUME:-}" ] && [ -z "${RCLONE_S3_PROVIDER:-}${RCLONE_S3_ENDPOINT:-}" ] || object=:s3:${URI#s3://} ;;
    pvc://${CLAIM:-?*}/?*) object=${VOLUME:+$VOLUME/${URI#pvc://*/}} ;;
  esac
  [ -n "$object" ] || fail "This strategy cannot use the URI '$URI'. ${unreachable:-Correct the Backup or its BackupClass.}"
  # A bucket parameter that ends in a slash doubles it. Some servers have stored such a key as it is, and others cannot list it.
  case $object in
    *//*) rclone lsf "${object%/*}/" 2>/dev/null | grep -qxF -- "${object##*/}" || object=$(printf %s "$object" | tr -s /) ;;
  esac
  directory=${object%/*}/
  name=${object##*/}
}
on_volume() { [ "${URI#pvc:}" != "$URI" ]; }

explain() { # ACTION
  cat rclone.log >&2
  cause=$(tail -n 1 rclone.log | sed 's/.*api error //; s/.*last error was: //; s/.*request send failed, //; s/.*Failed to [a-z]*: //' | tail -c 250)
  case $cause in
    *"no space left"*) fail "Cannot $1 $URI: the disk is full. Free space on the volume or the node." ;;
  esac
  ! on_volume || fail "Cannot $1 $URI: $cause. Check that user $(id -u) can use the volume."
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
list() {
  : >listing
  if on_volume && [ ! -e "$directory" ]; then return; fi
  storage list lsf --files-only --format tsp --separator / --time-format unixnano --use-server-modtime "$directory" >listing
}
# Prints the modification time (1) or size (2) of the file with this suffix.
listed() { FILE=$name$1 awk -F / -v field="$2" '$3 == ENVIRON["FILE"] { print $field }' listing; } # SUFFIX FIELD
exists() { [ -n "$(listed "$1" 2)" ]; } # SUFFIX
# rclone is several times faster than BusyBox's sha256sum. The Secret's settings must not change its output.
checksum() { env -i PATH="$PATH" RCLONE_CONFIG=/dev/null rclone hashsum sha256 - | sed 's/^/sha256:/; s/ .*//' | grep .; }
