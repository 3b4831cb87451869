#!/bin/bash
# Writes the server's snapshot to ./dump, and warns if the same server could not take it back.
. "${0%/*}/redis-common.sh"

[ -n "${REDIS_HOST:-}" ] || fail "REDIS_HOST is not set. Add it to the application's backup Secret."
if ! remote --rdb dump 2>transfer; then
  cat transfer >&2
  sed '/REPLCONF\|^SYNC sent/d' transfer >errors
  fail "Cannot get a snapshot from $REDIS_HOST: $(cause). Check the application's backup Secret, and that SYNC is allowed."
fi
if ! redis-check-rdb dump >report 2>&1; then
  cat report >&2
  sed '1,/RDB ERROR/d' report >errors
  fail "Redis $(image_version) cannot read the snapshot: $(cause). Set the BackupClass parameter image to the server's version."
fi

if ! remote INFO >info 2>errors || [ -z "$(field role)" ]; then
  warn "A restore into this server would fail. It rejects INFO."
  exit 0
fi
start temporary none
backlog=$(field mem_replication_backlog)
reason=$(obstacle $(($(field used_memory) - $(field used_memory_startup) - ${backlog:-0})))
[ -z "$reason" ] || warn "A restore into this server would fail. $reason"
if [[ $(field number_of_libraries) = [1-9]* ]] && ! accepts_functions; then
  warn "A restore into this server would fail. It has functions, but rejects FUNCTION LIST or FUNCTION RESTORE."
fi
temporary info modules >own
modules=$(comm -23 <(field module | sed 's/name=//; s/,.*//' | sort) <(field module own | sed 's/name=//; s/,.*//' | sort))
[ -z "$modules" ] || warn "The server has the modules $modules. A Backup that holds their data cannot be restored by this strategy."
