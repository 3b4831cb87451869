# shellcheck shell=bash
# Drops the databases that a restore loads, because mongorestore drops only the collections that the Backup has.
# No tool has an option for that, but mongorestore replays such commands from an oplog.
#
# Reads: the connection of tools.sh, and ./collections from load.sh
# Leaves: a warning if newer collections stay

# Prints the target's collections in these databases. The dump ends when it has listed them.
list_target() { # DATABASES, one on each line
  { try_tool mongodump --archive --verbose --numParallelCollections=1 || true; } | head -c 1 >/dev/null
  logged_collections 'archive prelude' | without_internal | awk -F . 'NR == FNR { wanted[$0]; next } $1 in wanted' \
    <(printf '%s\n' "$1") -
}

# The database admin has the users, so it loses only an application's collections.
drop_databases() { # DATABASES, one on each line
  local databases=$1 newer=''
  list_target "$databases" >present
  if ! grep -q 'archive prelude' log; then newer='any that exist'; fi
  mkdir -p drops
  if { sed '/^admin$/d' <<<"$databases" && sed -n '/^admin\./p' present; } |
    read_oplog drop '' '' >drops/oplog.bson 2>log && try_tool mongorestore --oplogReplay --dir=drops; then
    return 0
  fi
  [ -n "$newer" ] || newer=$(grep -vxFf collections present) || return 0
  remark warning "These collections are newer than the Backup, and stay: $(listed "$newer"). Drop them, or restore" \
    "with the role dbAdminAnyDatabase. The cause: $(logged_cause | cut -c -180)."
}
