#!/bin/sh
# Reports whether the stored artifacts are still there, intact and decryptable.
#
# Reads: ARTIFACTS (inspect.sh)
# Leaves a letter for each artifact in the termination message. It changes nothing in the storage.
# shellcheck shell=dash
set -eu
. "${0%/*}/storage.sh"
. "${0%/*}/inspect.sh"

set_up_storage
inspect_all echo
printf '{"artifacts":"%s"}' "$states" >"$log"
