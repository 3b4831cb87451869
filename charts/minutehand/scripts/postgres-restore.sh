#!/usr/bin/env bash
# Restores ./dump into PGDATABASE, completely or not at all. See docs/backups/postgresql.md.
# shellcheck source-path=SCRIPTDIR
. "${0%/*}/postgres-common.sh"
. "${0%/*}/postgres-archive.sh"
. "${0%/*}/postgres-roles.sh"
. "${0%/*}/postgres-kept.sh"
. "${0%/*}/capacity.sh"
. "${0%/*}/postgres-space.sh"
. "${0%/*}/postgres-room.sh"
. "${0%/*}/postgres-replicas.sh"
. "${0%/*}/postgres-load.sh"

leftovers() {
  local commands=${scratch:+DROP DATABASE IF EXISTS $scratch;}
  if [[ $outcome = "$UNCHANGED" && -s $tmp/created ]]; then
    commands+=" DROP ROLE IF EXISTS $(sed 's/, /\n/g' "$tmp/created" | enumerate);"
  fi
  [ -z "$commands" ] || echo " To remove what may be left, run: ${commands# }"
}
# If the pod is killed, the new roles may be in use already.
progress() { echo "The restore was interrupted. $UNKNOWN$(outcome='' leftovers)" >"$log"; }

# Removes what the restore has created. A server that has crashed gets a moment to recover.
clean_up() {
  stop_watching
  [ -n "$(leftovers)" ] || return 0
  for _ in {1..10}; do
    if pg_isready -q -t 3 -d "$home"; then break; fi
    sleep 1
  done
  [ -z "$scratch" ] || { drop_database "$scratch" && scratch=''; }
  if [[ $(leftovers) = *'DROP ROLE'* ]]; then sql "$home" <<<"DROP ROLE IF EXISTS $(<"$tmp/created")" && rm "$tmp/created"; fi
}

progress
outcome=$UNCHANGED
trap 'on_exit clean_up' EXIT
read_dump
restore
outcome='The database was restored.'
succeed
