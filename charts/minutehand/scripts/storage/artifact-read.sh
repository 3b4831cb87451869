# Fetches the files of an artifact, compares them with their checksums, and decrypts them.
# Minutehand reads the messages about a missing or changed file, and marks the Backup as lost.
#
# Reads:
#   CHECKSUM, SIZE  what the Backup records, or nothing
#   KEY_SECRET      the name of the encryption Secret
#   The current artifact, ./listing and ./record (artifact.sh)
# Leaves the files in ./stored, from which "unpack" moves them to ./dump and ./roles.
# shellcheck shell=dash
. "${0%/*}/../storage/passwords.sh"

fetch_file() { # SUFFIX FILE
  if read_directly "$name$1" "$2"; then return 0; fi
  rm -f "$2"
  run_rclone read copyto "$object$1" "$2"
}

fetch_dump() {
  local expected size whole
  # A Backup has no checksum if its pod was deleted before a tick saw it.
  expected=${CHECKSUM:-$(record_field checksum)}
  if [ -z "$expected" ]; then
    exists .sha256 || fail "The Backup has no checksum, and $uri.sha256 does not exist. Use another Backup."
    read_file "$name.sha256" sha256 || fail_to read
    expected=sha256:$(cat sha256)
  fi
  fetch_file "" stored/dump
  if [ "$(file_checksum stored/dump)" = "$expected" ]; then return 0; fi
  size=$(stat -c %s stored/dump)
  whole=${SIZE:-$(record_size)}
  if [ "$size" -lt "${whole:-0}" ]; then
    fail "The artifact $uri is truncated: it has $size of $whole bytes and does not match its checksum." \
      'Use another Backup.'
  fi
  fail "The artifact $uri does not match its checksum: it was damaged or overwritten. Use another Backup."
}

fetch_roles() {
  local expected
  expected=$(record_field rolesChecksum)
  if ! exists .roles; then
    [ -z "$expected" ] || fail "$uri.roles does not exist, but the Backup was stored with it. Use another Backup."
    return 0
  fi
  fetch_file .roles stored/roles
  if [ -n "$expected" ] && [ "$(file_checksum stored/roles)" != "$expected" ]; then
    fail "$uri.roles does not match its checksum. Use another Backup."
  fi
}

unpack() {
  if ! is_encrypted stored/dump; then
    mv stored/* .
    return 0
  fi
  env | grep -qE '^(DEFAULT_)?ENCRYPTION_PASSPHRASE' ||
    fail "$uri is encrypted, but Secret $KEY_SECRET is missing or has no key PASSPHRASE. Create it in this namespace."
  find_passphrase dump || fail "$(undecryptable "$uri")"
  ls stored >present
  rclone_on_named move :crypt: . <present 2>rclone.log || fail_to decrypt
  [ -z "$(ls stored)" ] || fail "Cannot decrypt $uri: rclone has skipped a file. Check the rclone settings."
  split_passwords
}
