#!/bin/sh
# Shared by the storage containers. VOLUME is where a claim is mounted. CLAIM is its name, if URIs can name others.
# shellcheck disable=SC3043
. "${0%/*}/backend.sh"
export RCLONE_CONFIG=/dev/null
# An ETag is not always an MD5 sum, so the scripts compare SHA-256 sums themselves.
export RCLONE_IGNORE_CHECKSUM=true RCLONE_S3_USE_MULTIPART_ETAG=false
# An exit code of rclone.
DIRECTORY_NOT_FOUND=3

fail() {
  printf '%.550s%s\n' "$1" "${outcome:-}" | tee "${TERMINATION_LOG:-/dev/termination-log}" >&2
  exit 1
}

# Sets URI, its back end, and the rclone paths of that artifact.
locate() { # URI
  URI=$1
  backend=${URI%%://*}
  object=
  # shellcheck disable=SC2254
  case $URI in
    */../*) fail "The URI $URI contains '..'. Correct the Backup or its BackupClass." ;;
    pvc://${CLAIM:-?*}/?*) object=${VOLUME:+$VOLUME/${URI#pvc://*/}} ;;
    pvc://*) ;;
    ?*://?*/?*) ! is_remote_backend "$backend" || object=:$backend:${URI#*://} ;;
  esac
  [ -n "$object" ] || fail "This strategy cannot use the URI '$URI'. ${unreachable:-Correct the Backup or its BackupClass.}"
  on_volume || use_backend "$backend"
  # A bucket parameter that ends in a slash doubles it. Some servers have stored such a key as it is, and others cannot list it.
  case $object in
    *//*) rclone lsf "${object%/*}/" 2>/dev/null | grep -qxF -- "${object##*/}" || object=$(printf %s "$object" | tr -s /) ;;
  esac
  directory=${object%/*}/
  name=${object##*/}
}
on_volume() { [ "${URI#pvc:}" != "$URI" ]; }

# Prints the cause of the error in rclone.log. Azure's errors have several lines.
rclone_error() {
  if grep -q '^ERROR CODE: ' rclone.log; then
    sed -n 's/^ERROR CODE: //p' rclone.log | tail -n 1
    return
  fi
  tail -n 1 rclone.log |
    sed 's/.*api error //; s/.*last error was: //; s/.*request send failed, //; s/.*Failed to [a-z]*: //' |
    sed 's/.*Failed to create file system for "[^"]*": //; s/^NewFs: //' |
    tail -c 250
}

explain() { # ACTION
  local cause secret="Secret backup-$backend"
  cat rclone.log >&2
  cause=$(rclone_error)
  case $cause in
    *"no space left"*) fail "Cannot $1 $URI: the disk is full. Free space on the volume or the node." ;;
  esac
  ! on_volume || fail "Cannot $1 $URI: $cause. Check that user $(id -u) can use the volume."
  case $cause in
    *NoSuchBucket* | *ContainerNotFound* | *"directory not found"*)
      [ "$backend" != s3 ] || fail "The bucket of $URI does not exist. Check its name, and the endpoint in $secret."
      fail "Cannot $1 $URI: its container or directory does not exist. Create it, or check the server in $secret."
      ;;
    *InvalidAccessKeyId* | *SignatureDoesNotMatch* | *AccessDenied* | *Forbidden* | Authoriz* | Authentic*)
      fail "Access to $1 $URI was denied (${cause%%:*}). Check the credentials in $secret and their permissions." ;;
    *"unable to authenticate"* | *"permission denied"*)
      fail "Access to $1 $URI was denied (${cause##*: }). Check the credentials in $secret and their permissions." ;;
    *knownhosts:*)
      fail "The host key of $URI is not trusted (${cause##*: }). Compare all keys of the server with those in $secret."
      ;;
    *"is it obscured"*) fail "A password in $secret is not obscured. Store the output of rclone obscure instead." ;;
    *"didn't find backend"*) fail "rclone has no back end $backend. Correct the bucket of the BackupClass." ;;
    *SSH_FX_FAILURE*) fail "Cannot $1 $URI: $cause. Check the free space on the server." ;;
    *) fail "Cannot $1 $URI: $cause. Check the settings in $secret." ;;
  esac
}

storage() { # ACTION RCLONE_ARGUMENT...
  action=$1
  shift
  rclone "$@" 2>rclone.log || explain "$action"
}

# rclone reads a missing object as an empty directory and succeeds, so only a listing shows what exists.
list() {
  local status=0 parent="${directory%/}"
  : >listing
  if on_volume && [ ! -e "$directory" ]; then return; fi
  rclone lsf --files-only --format tsp --separator / --time-format unixnano --use-server-modtime "$directory" \
    >listing 2>rclone.log || status=$?
  [ "$status" != 0 ] || return 0
  [ "$status" = "$DIRECTORY_NOT_FOUND" ] || explain list
  # A file server has no directory for the namespace before its first backup. The one above must exist, so that a
  # wrong path or an unmounted disk is neither filled with backups nor reported as their loss.
  case $parent in
    */*) storage list lsf --dirs-only "${parent%/*}/" >/dev/null ;;
    *) explain list ;;
  esac
}
# Prints the modification time (1) or size (2) of the file with this suffix.
listed() { FILE=$name$1 awk -F / -v field="$2" '$3 == ENVIRON["FILE"] { print $field }' listing; } # SUFFIX FIELD
exists() { [ -n "$(listed "$1" 2)" ]; } # SUFFIX
# rclone is several times faster than BusyBox's sha256sum. The Secret's settings must not change its output.
checksum() { env -i PATH="$PATH" RCLONE_CONFIG=/dev/null rclone hashsum sha256 - | sed 's/^/sha256:/; s/ .*//' | grep .; }
