# Compares artifacts with what their Backups record, and downloads as little as possible. It changes nothing.
#
# Reads ARTIFACTS, which has a line "SIZE CHECKSUM DEPTH URI" for each artifact. An unknown size or checksum is "-".
# With the depth "content", the files are read in full. With "listing", they are read only if they look rewritten.
# Leaves:
#   states  a letter for each artifact so far: P (present), M (missing), C (changed) or U (undecryptable)
#   state   the last of those letters
#   The last artifact as the current one (artifact.sh)
# shellcheck shell=dash

THREE_DAYS=259200
keeps_losses=false

# A storage check asks for the depth "content" or "passphrase" only if the artifact is lost. Only a read can end that.
keep_known_losses() { keeps_losses=true; }

# A failed read ends the pod at the first artifact. A later one is older and may be in an archive tier, so only its
# listing counts then.
handle_failed_read() {
  [ -n "$states" ] || fail_to read
  was_read=false
}

# Whether the file was written after the checksum file, and recently. A copied bucket is thus not read every day.
was_rewritten() { # SUFFIX
  local written summed now
  written=$(listed_time "$1")
  summed=$(listed_time .sha256)
  [ "${written:-0}" -gt "${summed:-0}" ] || return
  now=$(date +%s)
  [ $((written / 1000000000)) -gt $((now - THREE_DAYS)) ]
}

# Whether the file was read and has another checksum.
differs() { # SUFFIX CHECKSUM
  local suffix="$1" expected="$2" actual
  [ -n "$expected" ] || return
  read_checksums "$name$suffix"
  if ! actual=$(stored_checksum "$name$suffix"); then
    handle_failed_read
    return 1
  fi
  [ "$actual" != "$expected" ]
}

lacks_passphrase() {
  if grep -q '"encrypted":false[^}]*}$' record; then return 1; fi
  if ! read_first_block "$name" stored/head; then
    handle_failed_read
    return 1
  fi
  is_encrypted stored/head && ! find_passphrase head
}

# Sets "state" for the current artifact. Each group of checks first sets the state that its failure means.
inspect() { # SIZE CHECKSUM DEPTH
  local size="${1#-}" sum="${2#-}" depth="$3" roles_sum
  state=M
  exists "" || return 0
  expect_transfer "$(listed_size "")"
  : >record
  if exists .json; then read_file "$name.json" record || handle_failed_read; fi
  roles_sum=$(record_field rolesChecksum)
  if [ -n "$roles_sum" ] && ! exists .roles; then return 0; fi

  state=C
  size=${size:-$(record_size)}
  sum=${sum:-$(record_field checksum)}
  if [ -n "$size" ] && [ "$(listed_size "")" != "$size" ]; then return 0; fi
  if [ "$depth" = content ] || was_rewritten "" || was_rewritten .roles; then
    if differs "" "$sum" || differs .roles "$roles_sum"; then return 0; fi
  fi

  mkdir -p stored
  if ! lacks_passphrase; then
    state=P
  # A damaged first block does not decrypt either.
  elif [ "$depth" = listing ] && differs "" "$sum"; then
    state=C
  else
    state=U
  fi
}

# Calls the function with the state and the URI of each artifact. ADVICE is for a URI that this pod cannot reach.
inspect_all() { # FUNCTION [ADVICE]
  local callback="$1" advice="${2:-}" listed='' records size sum depth address
  states=
  printf '%s\n' "$ARTIFACTS" >artifacts
  records=$(sed 's|.*/||; s/$/.json/' artifacts)
  while read -r size sum depth address <&3; do
    [ -n "$address" ] || continue
    locate "$address" "$advice"
    if [ "$directory" != "$listed" ]; then
      list_directory
      prefetch "$records"
    fi
    listed=$directory
    was_read=true
    inspect "$size" "$sum" "$depth"
    if $keeps_losses && ! $was_read; then
      case $state/$depth in
        P/content) state=C ;;
        P/passphrase) state=U ;;
      esac
    fi
    states=$states$state
    "$callback" "$state" "$address"
  done 3<artifacts
}
