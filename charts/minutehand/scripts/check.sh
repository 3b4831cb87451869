#!/bin/sh
# Reports the state of each artifact in ARTIFACTS. It changes nothing in the storage.
set -eu
. "${0%/*}/storage.sh"
. "${0%/*}/artifact.sh"
. "${0%/*}/inspect.sh"

print_state() { echo "$state $URI"; }
inspect_all print_state
printf '{"artifacts":"%s"}' "$states" >"${TERMINATION_LOG:-/dev/termination-log}"
