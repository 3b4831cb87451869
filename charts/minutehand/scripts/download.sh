#!/bin/sh
# Fetches the artifact at URI, checks it, and leaves ./dump and ./roles decrypted.
set -eu
outcome=" The target was not changed."
. "${0%/*}/storage.sh"
. "${0%/*}/artifact.sh"

# Without a recorded URI, the artifact has the name of the Backup.
locate "${URI:-$STEM.$EXTENSION}"
list
exists "" || fail "The artifact $URI does not exist. Use another Backup."
: >record
if exists .json; then storage read cat "$object.json" >record; fi

# A Backup has no checksum if its pod was deleted before a tick saw it.
expected=${CHECKSUM:-$(recorded checksum)}
if [ -z "$expected" ]; then
  exists .sha256 || fail "The Backup has no checksum, and $URI.sha256 does not exist. Use another Backup."
  storage read cat "$object.sha256" >sha256
  expected=sha256:$(cat sha256)
fi

storage read copyto "$object" stored/dump
if [ "$(checksum <stored/dump)" != "$expected" ]; then
  size=$(wc -c <stored/dump)
  whole=${SIZE:-$(sed -n 's/.*"sizeBytes":\([0-9]*\).*/\1/p' record)}
  [ "$size" -ge "${whole:-0}" ] || fail "The artifact $URI is truncated: it has $size of $whole bytes and does not match its checksum. Use another Backup."
  fail "The artifact $URI does not match its checksum: it was damaged or overwritten. Use another Backup."
fi

roles=$(recorded rolesChecksum)
if exists .roles; then
  storage read copyto "$object.roles" stored/roles
  [ -z "$roles" ] || [ "$(checksum <stored/roles)" = "$roles" ] || fail "$URI.roles does not match its checksum. Use another Backup."
elif [ -n "$roles" ]; then
  fail "$URI.roles does not exist, but the Backup was stored with it. Use another Backup."
fi

if is_encrypted stored/dump; then
  env | grep -qE '^(DEFAULT_)?ENCRYPTION_PASSPHRASE' ||
    fail "$URI is encrypted, but Secret $KEY_SECRET is missing or has no key PASSPHRASE. Create it in this namespace."
  find_passphrase dump || fail "$(undecryptable "$URI")"
  for file in stored/*; do storage decrypt moveto ":crypt:${file#*/}" "${file#*/}"; done
else
  mv stored/* .
fi
# The next container shares this directory, and must not get the storage's keys.
rm -rf settings stored listing record sha256 rclone.log
