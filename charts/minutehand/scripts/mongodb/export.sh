# shellcheck shell=bash disable=SC2016
# Dumps a server. A replica set's dump includes the oplog, so that a restore can bring all collections to one moment.
#
# Reads: the connection of tools.sh
# Leaves: ./archive, its databases in ./names, the log of its mongodump, has_moment, and records in CONTENTS
. "${0%/*}/../mongodb/oplog.sh"

# Keeps the log of mongodump.
query_oplog() { # OPTION...
  mkdir -p query
  (cd query && try_tool mongoexport --db=local --collection=oplog.rs --limit=1 "$@")
}

# Prints the newest entry's timestamp as JSON. mongodump rejects an oplog with a rename or an upgrade, even as the last
# entry before the dump. An idle set adds another entry within 20 seconds.
await_usable_entry() {
  local deadline=$((SECONDS + 25)) entry
  while entry=$(query_oplog --sort='{"$natural":-1}' --fields=ts,ns,o.renameCollection); do
    [[ $SECONDS -lt $deadline && $entry =~ \"renameCollection\"|\"admin\.system\.version\" ]] || break
    sleep 1
  done
  grep -o '{"$timestamp":{[^}]*}}' <<<"$entry" || true
}

# Reading the archive again costs a third of the dump's CPU time, so the server is asked first whether that is needed.
list_databases() { # TIMESTAMP from before the dump
  local change any='{"$exists":true}'
  local commands='[{"o.create":'$any'},{"o.drop":'$any'},{"o.applyOps.o.create":'$any'}]'
  if change=$(query_oplog --fields=ts --query='{"ts":{"$gt":'"$1"'},"op":"c","$or":'"$commands}") &&
    [ -z "$change" ]; then
    logged_databases 'done dumping'
  else
    databases_after_oplog archive
  fi
}

# mongodump --gzip would take about twice the CPU time, for about 15% fewer bytes.
write_archive() { # OPTION...
  if try_tool mongodump --archive "$@" | gzip -1 >archive 2>log.gzip; then return 0; fi
  if [ -s log.gzip ]; then mv log.gzip log; fi
  return 1
}

dump_with_oplog() {
  local start cause
  start=$(await_usable_entry)
  if write_archive --oplog; then
    if list_databases "$start" >names 2>log.oplog; then return 0; fi
    mv log.oplog log
  fi
  cause=$(logged_cause)
  # A former member that runs alone still has the set's configuration.
  [[ $cause != 'error getting oplog start'*'no documents'* ]] || return 1
  record uncertain "The Backup holds no single moment, because the dump with the oplog failed: ${cause:0:250}." \
    'It can lack writes that happened during the dump. Take another backup.'
  return 1
}

dump_server() {
  if [ -s replica-set ] && dump_with_oplog; then
    has_moment=true
    record oplog
  else
    has_moment=false
    write_archive || fail_with_log mongodump
    logged_databases 'done dumping' >names
  fi
}
