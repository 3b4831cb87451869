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

fetch_dump() {
  local expected size whole
  # A Backup has no checksum if its pod was deleted before a tick saw it.
  expected=${CHECKSUM:-$(record_field checksum)}
  if [ -z "$expected" ]; then
    exists .sha256 || fail "The Backup has no checksum, and $uri.sha256 does not exist. Use another Backup."
    run_rclone read cat "$object.sha256" >sha256
    expected=sha256:$(cat sha256)
  fi
  run_rclone read copyto "$object" stored/dump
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
  run_rclone read copyto "$object.roles" stored/roles
  if [ -n "$expected" ] && [ "$(file_checksum stored/roles)" != "$expected" ]; then
    fail "$uri.roles does not match its checksum. Use another Backup."
  fi
}

unpack() {
  local file
  if ! is_encrypted stored/dump; then
    mv stored/* .
    return 0
  fi
  env | grep -qE '^(DEFAULT_)?ENCRYPTION_PASSPHRASE' ||
    fail "$uri is encrypted, but Secret $KEY_SECRET is missing or has no key PASSPHRASE. Create it in this namespace."
  find_passphrase dump || fail "$(undecryptable "$uri")"
  for file in stored/*; do
    run_rclone decrypt moveto ":crypt:${file#*/}" "${file#*/}"
  done
  split_passwords
}
