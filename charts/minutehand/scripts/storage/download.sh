#!/bin/sh
# Fetches an artifact for a restore or a restore test, and checks it before the next container can use it.
#
# Reads:
#   URI              the artifact's recorded URI, or nothing
#   STEM, EXTENSION  the Backup's name in the storage, which is the artifact's if no URI is recorded
#   The settings in the header of artifact-read.sh
# Leaves ./dump and, if the artifact has it, ./roles and ./passwords, all decrypted. It changes nothing in the storage.
# shellcheck shell=dash
set -eu
. "${0%/*}/../storage/common.sh"
. "${0%/*}/../storage/artifact-read.sh"

download() {
  locate "${URI:-$STEM.$EXTENSION}"
  list_directory
  exists "" ||
    fail "The artifact $uri does not exist. A versioned bucket may still have it. Otherwise use another Backup."
  expect_transfer "$(listed_size "")"
  prefetch "$name" "$name.roles" "$name.json"
  mkdir -p stored
  fetch_record
  fetch_dump
  fetch_roles
  unpack
  # The next container shares this directory, and must not get the storage's keys.
  rm -rf settings stored fetched listing wanted present record sha256 rclone.log
}

# Process 1 ignores SIGTERM without a trap, and a trap waits for a foreground command. Its exit ends the others.
trap 'echo "The download was stopped. The target was not changed." | tee "$log" >&2; exit 143' TERM
set_up_storage
set_outcome 'The target was not changed.'
download &
wait $!
