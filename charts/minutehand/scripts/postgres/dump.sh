#!/usr/bin/env bash
# The dump step for PostgreSQL. It finds the login, and runs dump-database.sh once for each database.
#
# Reads the Plan's parameters, which the sourced files list.
# Leaves the termination message and ./dump. If a Secret names the only database, ./dump is its archive. Otherwise it is
# a tar file with a directory for each database, which has the files name, dump and roles.
set -euo pipefail
. "${0%/*}/../postgres/common.sh"

start_step dump
trap on_exit EXIT
share_server
use_login
share_matches

if [[ -z ${DATABASES:-}${EXCLUDE_DATABASES:-} && -n ${PGDATABASE:-} ]]; then
  dump_one "${0%/*}/../postgres/dump-database.sh"
else
  dump_all "${0%/*}/../postgres/dump-database.sh"
fi
