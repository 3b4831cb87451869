# shellcheck shell=dash
# The restore step for files. It unpacks the Backup beside the old files, and then swaps them.
#
# Reads: ERASE_FIRST, and the inputs of restore.ts
# Leaves: the restored files at DATA_PATH
. "${0%/*}/../shared/restore-frame.sh"
. "${0%/*}/../files/common.sh"

step() { run_node "${0%/*}/../files/restore.ts" "$1"; }

WORK=$DATA_PATH/.minutehand-restore
MIXED='Old and new files may be mixed, so keep the application stopped. Run the restore again.'
ERASING='Some of the old files may have been erased. Run the restore again.'
ERASED='The old files were erased. Run the restore again.'

# command/restore.sh has compared the path with the Backup's, and printed it.
resolve_destination() { :; }

stage_without_swap() { if [ -e must-erase ]; then stage partly-changed "$ERASED"; else stage unchanged; fi; }

report_erasure() { if [ ! -e must-erase ]; then stage unchanged; fi; }

put_back() {
  if [ -e "$WORK/swapped" ]; then
    stage restored
  elif step undo; then
    stage_without_swap
  fi
}

clean_up() { step clean; }

# Killed here: the old files are in place, unless an earlier attempt was killed during its swap.
check_destination() {
  case ${ERASE_FIRST:-false} in
    true | false) ;;
    *) fail "The parameter eraseFirst is \"$ERASE_FIRST\". Set it to true or false." ;;
  esac
  if [ -e "$WORK/journal" ]; then
    stage partly-changed "$MIXED"
    step undo
    stage unchanged
  fi
  at_end clean_up
  step check
}

load_backup() {
  if [ -e must-erase ]; then
    on_failure report_erasure
    stage partly-changed "$ERASING"
    step erase
    on_failure :
    stage_without_swap
  fi

  # Killed here: the next attempt removes what was unpacked.
  step unpack

  # Killed here: the next attempt puts the old files back, as the journal says.
  on_failure put_back
  stage partly-changed "$MIXED"
  step swap
  stage restored
}

run_steps
