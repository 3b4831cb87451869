# Runs rclone for the storage containers, and turns its errors into messages that name the fix.
#
# Reads: log from shared/fail.sh, and uri, store and backend from "locate" in artifact.sh
# Leaves:
#   rclone's general settings in the environment (set_up_storage)
#   failure_ending  a sentence that ends every failure's message (set_outcome)
#   ./rclone.log    the error output of the last call
#   The termination message of a failure, in the file $log
# shellcheck shell=dash
. "${0%/*}/../shared/fail.sh"
. "${0%/*}/../storage/backend.sh"
. "${0%/*}/../storage/artifact.sh"
. "${0%/*}/../storage/encryption.sh"
. "${0%/*}/../storage/reading.sh"
failure_writer=publish_failure
failure_length=550
given_gogc=${GOGC:-}

set_up_storage() {
  # This comes first, because the variables below would count as the user's settings.
  find_configured_backends
  export RCLONE_CONFIG=/dev/null
  expect_transfer 0
  # An ETag is not always an MD5 sum, so the scripts compare SHA-256 sums themselves.
  export RCLONE_IGNORE_CHECKSUM=true RCLONE_S3_USE_MULTIPART_ETAG=false
  # The credentials need no access to the bucket or container itself, and no shell on the server.
  export RCLONE_S3_NO_CHECK_BUCKET=true RCLONE_AZUREBLOB_NO_CHECK_CONTAINER=true RCLONE_SFTP_SHELL_TYPE=none
  export RCLONE_GCS_NO_CHECK_BUCKET=true
  # Otherwise rclone sends an ACL with each object, which a bucket with uniform access rejects.
  if [ -z "${RCLONE_GCS_OBJECT_ACL:-}" ]; then
    export RCLONE_GCS_BUCKET_POLICY_ONLY="${RCLONE_GCS_BUCKET_POLICY_ONLY:-true}"
  fi
}

# Collecting garbage takes a quarter of rclone's start. A large transfer keeps Go's default, which needs less memory.
expect_transfer() { # BYTES
  if [ "$1" -lt "$SMALL_BYTES" ]; then export GOGC="${given_gogc:-400}"; else export GOGC="${given_gogc:-100}"; fi
}

set_outcome() { failure_ending=${1:+ $1}; } # SENTENCE

# Prints the cause of the error in ./rclone.log. Azure's errors have several lines.
rclone_error() {
  local code sentence
  if grep -q '^ERROR CODE: ' rclone.log; then
    code=$(sed -n 's/^ERROR CODE: //p' rclone.log | tail -n 1)
    sentence=$(sed -n 's/.*<Message>\([^<]*\).*/\1/p' rclone.log | tail -n 1 | tr -d '\r')
    printf %.250s "$code${sentence:+: $sentence}"
    return
  fi
  # S3's errors start with their code, and the others end with their cause.
  if tail -n 1 rclone.log | grep -q 'api error '; then
    tail -n 1 rclone.log | sed 's/.*api error //' | head -c 250
    return
  fi
  tail -n 1 rclone.log |
    sed 's/.*last error was: //; s/.*request send failed, //; s/.*Failed to [a-z]*: //' |
    sed 's/.*Failed to create file system for "[^"]*": //; s/^NewFs: //; s/^failed to open file [^ ]*: //' |
    tail -c 250
}

# Whether ./rclone.log says that the file is in an archive tier of S3 or Azure.
is_archived() { grep -qE 'Object in GLACIER|InvalidObjectState|blob in archive tier|BlobArchived' rclone.log; }

# Ends the script with the error in ./rclone.log. The action is a verb, such as "read".
fail_to() { # ACTION
  local action="$1 $uri" secret="Secret backup-$store" cause
  cat rclone.log >&2
  cause=$(rclone_error)
  cause=${cause%.}
  if is_archived; then
    fail "Cannot $action: it is in an archive tier. Restore its files from that tier, and try again."
  fi
  case $cause in
    *"no space left"*) fail "Cannot $action: the disk is full. Free space on the volume or the node." ;;
  esac
  if on_volume; then fail "Cannot $action: $cause. Check that user $(id -u) can use the volume."; fi
  case $cause in
    *NoSuchBucket* | *ContainerNotFound* | *"directory not found"*)
      if [ "$backend" = s3 ]; then
        fail "The bucket of $uri does not exist. Check its name, and the endpoint in $secret."
      fi
      fail "Cannot $action: its container or directory does not exist. Create it, or check the server in $secret."
      ;;
    AuthorizationHeaderMalformed*) fail "Cannot $action: $cause. Check RCLONE_S3_REGION in $secret." ;;
    *InvalidAccessKeyId* | *SignatureDoesNotMatch* | *AccessDenied* | *Forbidden* | Authoriz* | Authentic*)
      fail "Access to $action was denied ($cause). Check the credentials in $secret and their permissions."
      ;;
    *"unable to authenticate"* | *"permission denied"*)
      fail "Access to $action was denied (${cause##*: }). Check the credentials in $secret and their permissions."
      ;;
    *knownhosts:*)
      fail "The host key of $uri is not trusted (${cause##*: }). Compare all keys of the server with those in $secret."
      ;;
    *"is it obscured"*) fail "A password in $secret is not obscured. Store the output of rclone obscure instead." ;;
    *"didn't find backend"*) fail "rclone has no back end $backend. Correct the bucket of the BackupClass." ;;
    *SSH_FX_FAILURE*) fail "Cannot $action: $cause. Check the free space on the server." ;;
    *) fail "Cannot $action: $cause. Check the settings in $secret." ;;
  esac
}

run_rclone() { # ACTION RCLONE_ARGUMENT...
  local action="$1"
  shift
  rclone "$@" 2>rclone.log || fail_to "$action"
}

# Prints "sha256:HEX", or fails. rclone is several times faster than BusyBox's sha256sum, but for a small file,
# sha256sum ends before rclone has started. The Secret's settings must not change the output.
file_checksum() { # FILE
  local line
  if is_small "$1"; then
    line=$(sha256sum <"$1") || return
  else
    line=$(env -i PATH="$PATH" RCLONE_CONFIG=/dev/null rclone hashsum sha256 - <"$1") || return
  fi
  [ -n "$line" ] && echo "sha256:${line%% *}"
}
