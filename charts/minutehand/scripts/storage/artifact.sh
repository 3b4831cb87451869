# Finds the files of an artifact in the storage. It changes nothing there.
# The files differ in their SUFFIX: "" for the dump, .roles, .sha256, and .json for the record.
#
# Reads: VOLUME, where a claim is mounted, and CLAIM, its name, if URIs can name other claims
# Leaves the current artifact in these variables, which only "locate" sets:
#   uri, store       its URI, and the scheme of that: TYPE or TYPE-NAME
#   backend          the TYPE of that store
#   object           its path for rclone
#   directory, name  the two parts of that path
# It also leaves ./listing, with a line "TIME/SIZE/NAME" for each file of the directory, and ./record.
# shellcheck shell=dash

# An exit code of rclone.
DIRECTORY_NOT_FOUND=3

locate() { # URI [ADVICE]
  local advice="${2:-Correct the Backup or its BackupClass.}"
  uri=$1
  store=${uri%%://*}
  backend=${store%%-*}
  object=
  # shellcheck disable=SC2254 # Without CLAIM, the pattern matches any claim.
  case $uri in
    */../*) fail "The URI $uri contains '..'. Correct the Backup or its BackupClass." ;;
    pvc://${CLAIM:-?*}/?*) object=${VOLUME:+$VOLUME/${uri#pvc://*/}} ;;
    pvc://* | pvc-*) ;;
    ?*://?*/?*) if is_remote_backend "$backend"; then object=:$backend:${uri#*://}; fi ;;
  esac
  [ -n "$object" ] || fail "This strategy cannot use the URI '$uri'. $advice"
  if ! on_volume; then use_store "$store" "$uri"; fi
  # A bucket parameter that ends in a slash doubles it. Some servers have stored such a key as it is, and others cannot
  # list it.
  case $object in
    *//*)
      if ! rclone lsf "${object%/*}/" 2>/dev/null | grep -qxF -- "${object##*/}"; then
        object=$(printf %s "$object" | tr -s /)
      fi
      ;;
  esac
  directory=${object%/*}/
  name=${object##*/}
}

on_volume() { [ "$backend" = pvc ]; }

# rclone reads a missing object as an empty directory and succeeds, so only a listing shows what exists.
list_directory() {
  local status=0 path="${directory%/}"
  : >listing
  if on_volume && [ ! -e "$directory" ]; then return 0; fi
  rclone lsf --files-only --format tsp --separator / --time-format unixnano --use-server-modtime "$directory" \
    >listing 2>rclone.log || status=$?
  if [ $status = 0 ]; then return 0; fi
  [ $status = $DIRECTORY_NOT_FOUND ] || fail_to list
  # A file server has no directory for the namespace before its first backup. The one above must exist, so that a
  # wrong path or an unmounted disk is neither filled with backups nor reported as their loss.
  case $path in
    */*) run_rclone list lsf --dirs-only "${path%/*}/" >/dev/null ;;
    *) fail_to list ;;
  esac
}

listed_column() { # COLUMN SUFFIX
  FILE=$name$2 awk -F / -v column="$1" '$3 == ENVIRON["FILE"] { print $column }' listing
}

# In nanoseconds since 1970.
listed_time() { listed_column 1 "$1"; } # SUFFIX

listed_size() { listed_column 2 "$1"; } # SUFFIX

exists() { [ -n "$(listed_size "$1")" ]; } # SUFFIX

# Leaves an empty file for an artifact of 0.2.0, which has no record.
fetch_record() {
  : >record
  if exists .json; then read_file "$name.json" record || fail_to read; fi
}

# Prints a top-level string of the record. These follow the nested Backup, so only the last brace comes after them.
record_field() { sed -n 's/.*"'"$1"'":"\([^"]*\)"[^}]*}$/\1/p' record; } # NAME

record_size() { sed -n 's/.*"sizeBytes":\([0-9]*\).*/\1/p' record; }
