# shellcheck shell=dash
# The test step for files.
#
# Reads: the inputs of test.ts
# Leaves: nothing outside the pod
. "${0%/*}/../files/common.sh"

run_node "${0%/*}/../files/test.ts"
