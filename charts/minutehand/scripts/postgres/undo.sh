# shellcheck shell=bash
# Names the copy that a swap keeps of the previous database, and drops older copies.
#
# Reads ./dump, and what connect leaves.
# Leaves at most three copies of the target, each named undo_NAME_KEY_DATE_TIME_BACKUP.

undo_prefix() {
  local name=${target//[^a-z0-9]/_}
  echo "undo_${name:0:20}_$target_key"
}

undo_name_at() { # TIME, as SQL
  sql "$admin_db" <<<"SELECT '$(undo_prefix)_' || to_char(($1) AT TIME ZONE 'UTC', 'YYYYMMDD_HH24MISSMS')"
}

name_undo_copy() {
  local name backup
  name=$(undo_name_at 'now()')
  backup=$(head -c 65536 dump | digest)
  echo "${name}_$backup"
}

# After a repeated restore, only the first copy has the original data. So three copies stay: the new one, the first
# that this Backup has replaced, and the first of the last day, in case the user tries one Backup after another.
# The target is restored, so no failure here counts.
prune_undo_copies() { # UNDO
  local newest=$1 names name yesterday first_of_backup='' first_of_day=''
  warn "The previous database is kept as $newest. Drop it when you no longer need it. A later restore may drop it."
  yesterday=$(undo_name_at "now() - interval '24 hours'") || return 0
  names=$(list_databases "^$(undo_prefix)_[0-9_]{19}[0-9a-f]{8}$") || true
  for name in $names; do
    if [[ $name = *_${newest##*_} ]]; then : "${first_of_backup:=$name}"; fi
    if [[ $name > $yesterday ]]; then : "${first_of_day:=$name}"; fi
    case $name in
      "$newest") ;;
      "$first_of_backup" | "$first_of_day") warn "The database from before an earlier restore is kept as $name." ;;
      *) drop_database "$name" >&3 || warn "The older copy $name could not be dropped." ;;
    esac
  done
  # An attempt that was killed after its swap has not ended the sessions of its copy.
  if [ "${first_of_backup:-$newest}" != "$newest" ]; then end_replica_sessions "$first_of_backup"; fi
  end_replica_sessions "$newest"
}
