# shellcheck shell=bash
# Raises maintenance_work_mem for IVFFlat indexes. pgvector fails if its sample of the rows does not fit, so an index
# that was created on an empty table can need more than the server's setting. Other statements keep that setting,
# because a parallel HNSW build takes as much from the server's small /dev/shm.
#
# Reads INDEX_MEMORY_MB. Leaves nothing.

# The default covers the default number of lists with any number of dimensions.
INDEX_MEMORY=${INDEX_MEMORY_MB:-256}

check_index_memory() {
  if [[ ! $INDEX_MEMORY =~ ^[1-9][0-9]{0,5}$ ]]; then
    fail "The parameter indexMemoryMB is \"$INDEX_MEMORY\". Set it to a number of megabytes, such as 512."
  fi
}

# Adds the setting to definitions, as archive.sh describes them.
with_index_memory() {
  local raise="SELECT set_config(name, greatest(setting::bigint, $INDEX_MEMORY * 1024)::text, false)"
  raise+=" FROM pg_settings WHERE name = 'maintenance_work_mem';"
  awk -v raise="$raise" '
    /^CREATE INDEX .* USING ivfflat / { print raise; print; print "RESET maintenance_work_mem;"; next }
    { print }'
}
