#!/bin/sh
# The dump step of the strategy `command`. $1 is the shipped script for FORMAT, or empty to run the BackupClass's own
# COMMAND. Either prints the data.
#
# Reads: COMMAND, ATOMIC, and the inputs of shared/connection.sh
# Leaves: ./dump, and the step's result or failure in TERMINATION_LOG
# shellcheck shell=dash
set -eu
. "${0%/*}/../shared/connection.sh"
. "${0%/*}/../shared/contents.sh"
. "${0%/*}/../command/run.sh"
. "${0%/*}/../command/report.sh"

script=${1:-}
prepare_command dump "$script"
status=0
began=$(date +%s)
run_command "$script" >partial </dev/null || status=$?
cat errors >&2
if [ -n "$script" ] && [ "$status" = "$NO_DATABASE_STATUS" ]; then mark_no_database; fi
if [ "$status" != 0 ]; then report_failure dump "$script" "$status"; fi
rm -rf scratch

[ -s partial ] || fail 'The dump command printed nothing. It must write the dump to standard output.'
mv partial dump
report_success dump "$script" "$began" >"$TERMINATION_LOG"
