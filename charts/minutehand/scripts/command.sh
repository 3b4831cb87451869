#!/bin/sh
# Runs one step of the strategy `command`. $1 is dump, restore or test. $2 is the shipped script for FORMAT, or empty to
# run the BackupClass's own COMMAND. A dump prints the data. The other steps get it on standard input, and as DUMP.
#
# Reads: COMMAND, ATOMIC, the inputs of connection.sh and capacity.sh, and ./dump for a restore or a test
# Leaves: ./dump after a dump, and the step's result or failure in TERMINATION_LOG
# shellcheck shell=dash
set -eu
. "${0%/*}/connection.sh"
. "${0%/*}/contents.sh"
. "${0%/*}/capacity.sh"
. "${0%/*}/command-run.sh"
. "${0%/*}/command-report.sh"

step=$1
script=${2:-}
# Every failure of a restore ends with this sentence about the target.
outcome=''
if [ "$step" = restore ]; then outcome=$UNCHANGED; fi

check_command "$step" "$script"
choose_shell "$step"
export_connection
if [ "$step" = restore ]; then read_capacity; fi
export_data_path

mkdir -p scratch
status=0
began=$(date +%s)
if [ "$step" = restore ]; then
  if [ "${ATOMIC:-}" != true ]; then outcome=$PARTLY; fi
  # Killed from here on: this message stays, unless the command writes its own, and the Job tries again.
  echo 'The restore was interrupted. Run it again.' >"$TERMINATION_LOG"
fi
if [ "$step" = dump ]; then
  run_command "$script" >partial </dev/null || status=$?
else
  run_command "$script" <dump || status=$?
fi
cat errors >&2
if [ "$status" != 0 ]; then report_failure "$step" "$script" "$status"; fi
rm -rf scratch

if [ "$step" = dump ]; then
  [ -s partial ] || fail 'The dump command printed nothing. It must write the dump to standard output.'
  mv partial dump
fi
report_success "$step" "$script" "$began" >"$TERMINATION_LOG"
