# shellcheck shell=bash disable=SC2154,SC2034
# Every role can see these columns. A slot stands for a replica that is disconnected at the moment.
replicas() {
  sql "$admin" <<'SQL' | enumerate
SELECT r.application_name || coalesce(' at ' || host(r.client_addr), ' (user ' || r.usename || ')')
FROM pg_stat_replication r JOIN pg_stat_activity a USING (pid)
WHERE datid IS NULL AND r.application_name !~ '^(pg_basebackup|pg_receivewal|barman_)'
UNION ALL SELECT 'slot ' || slot_name FROM pg_replication_slots WHERE slot_type = 'physical' AND NOT active AND restart_lsn IS NOT NULL
SQL
}

# A replica ends the sessions of a database only when that is dropped. So this replaces the database $1 with a copy.
renew() {
  local size original=minutehand_new_${key}_0
  size=$(sql "$admin" -v db="$1" <<<"SELECT jsonb_build_object('sort', 0, 'tablespaces', jsonb_build_object(spcname, pg_database_size(datname) * 1.2))
    FROM pg_database JOIN pg_tablespace t ON t.oid = dattablespace WHERE datname = :'db'") &&
    room "$size" false && [ "$fits" = t ] &&
    run_pg_dump "$(sibling "$1")" -Fc -s -N '*' -E "$encoding" -f "$tmp/undo" &&
    properties "$tmp/undo" >"$tmp/undo.properties" || return
  name_scratch
  # FILE_COPY, the only strategy before version 15, writes no log.
  sed "s/ TEMPLATE = template0/ TEMPLATE = $1$([ "$(dumped from "$tmp/undo")" -lt 15 ] || echo ' STRATEGY = FILE_COPY')/;q" "$tmp/undo.properties" |
    execute | sql "$admin" -v db="$scratch" -c "\\encoding $encoding" &&
    { definitions "$tmp/undo" /dev/null && sed 1d "$tmp/undo.properties"; } | execute | load "$(sibling "$scratch")" &&
    sql "$admin" <<<"BEGIN; ALTER DATABASE $1 RENAME TO $original; ALTER DATABASE $scratch RENAME TO $1; COMMIT" &&
    scratch=$original && drop_database "$scratch" && scratch=''
}

leave_replicas() {
  local found
  found=$(replicas)
  if [ -z "$found" ]; then
    [ "$(sql "$admin" <<<'SHOW archive_mode')" = off ] || warn "If a replica replays the archive, restart its clients: they still read $1."
  elif ! renew "$1"; then
    warn "Open sessions on replicas still read the previous data. Restart their clients, or end them with DROP DATABASE $1. The replicas: $found."
    [ -z "$scratch" ] || drop_database "$scratch" || true
    scratch=''
  fi
}
