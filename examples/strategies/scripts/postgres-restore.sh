#!/usr/bin/env bash
# Restores ./dump into PGDATABASE, completely or not at all. See docs/postgresql.md.
# shellcheck source-path=SCRIPTDIR
. "${0%/*}/postgres-common.sh"
. "${0%/*}/postgres-archive.sh"
. "${0%/*}/postgres-roles.sh"
. "${0%/*}/postgres-load.sh"

echo "The restore was interrupted. $UNKNOWN" >"$log"
outcome=$UNCHANGED
trap 'on_exit clean_up' EXIT
read_dump
restore
outcome='The database was restored.'
succeed
