#!/usr/bin/env bash
# The command of every PostgreSQL pod. It finds the login, and runs the script $1 once for each database. That script
# is postgres-dump.sh, postgres-restore.sh or postgres-verify.sh, and knows only one database.
#
# Reads the Plan's and the RestoreJob's parameters, which the sourced files list. A restore and a test read ./dump.
# Leaves the termination message, and after a backup ./dump. If a Secret names the only database, ./dump is its
# archive. Otherwise it is a tar file with a directory for each database, which has the files name, dump and roles.
set -euo pipefail
. "${0%/*}/connection.sh"
. "${0%/*}/contents.sh"
. "${0%/*}/postgres-step.sh"
. "${0%/*}/postgres-cause.sh"
. "${0%/*}/postgres-session.sh"
. "${0%/*}/postgres-login.sh"
. "${0%/*}/postgres-child.sh"
. "${0%/*}/postgres-selection.sh"
. "${0%/*}/postgres-pack.sh"
. "${0%/*}/postgres-unpack.sh"

script_name=${1##*-}
start_step "${script_name%.sh}"
trap on_exit EXIT
share_server
use_login

if [ "$step" = dump ]; then
  if [[ -z ${DATABASES:-}${EXCLUDE_DATABASES:-} && -n ${PGDATABASE:-} ]]; then
    dump_one "$1"
  else
    dump_all "$1"
  fi
else
  if [ "$step" = restore ]; then set_outcome "$UNCHANGED"; fi
  if [ -n "${INTO:-}" ]; then require_plain "$INTO"; fi
  if ! is_tar_file; then
    choose_only_database
    hand_over "$1"
  elif [ "$step" = restore ]; then
    read_index
    # If the pod is killed, the databases before the current one are restored, and those after it are unchanged.
    # The next attempt restores all of them again.
    restore_all "$1"
  else
    read_index
    verify_all "$1"
  fi
fi
