#!/bin/sh
# Compares artifacts with what their Backups record, and downloads as little as possible.
# shellcheck disable=SC2154

# A storage error ends the pod, unless it affects only the content of an older artifact, such as one in an archive tier.
read_failed() {
  [ -n "$states" ] || explain read
  return 1
}

# Whether the file was written after the checksum file, and in the last three days. A copied bucket is thus not read daily.
was_rewritten() { # SUFFIX
  written=$(listed "$1" 1)
  [ "${written:-0}" -gt "$(($(listed .sha256 1) + 0))" ] && [ "$((written / 1000000000))" -gt "$(($(date +%s) - 259200))" ]
}

differs() { # SUFFIX CHECKSUM
  [ -n "$2" ] || return
  rm -f unread
  actual=$({ rclone cat "$object$1" 2>rclone.log || : >unread; } | checksum)
  if [ -e unread ]; then read_failed; else [ "$actual" != "$2" ]; fi
}

# Sets state to P (present), M (missing), C (changed) or U (undecryptable). An unknown size or checksum is "-".
inspect() { # SIZE CHECKSUM DEPTH
  state=M
  exists "" || return 0
  : >record
  if exists .json; then rclone cat "$object.json" >record 2>rclone.log || read_failed || true; fi
  roles=$(recorded rolesChecksum)
  [ -z "$roles" ] || exists .roles || return 0
  state=C
  whole=${1#-} sum=${2#-}
  whole=${whole:-$(sed -n 's/.*"sizeBytes":\([0-9]*\).*/\1/p' record)} sum=${sum:-$(recorded checksum)}
  [ -z "$whole" ] || [ "$(listed "" 2)" = "$whole" ] || return 0
  if [ "$3" = content ] || was_rewritten "" || was_rewritten .roles; then
    if differs "" "$sum" || differs .roles "$roles"; then return; fi
  fi
  state=P
  mkdir -p stored
  if ! grep -q '"encrypted":false[^}]*}$' record && { first_block "$object" >stored/head || read_failed; } && is_encrypted stored/head; then
    # A damaged first block does not decrypt either.
    if ! find_passphrase head; then
      state=U
      if [ "$3" = listing ] && differs "" "$sum"; then state=C; fi
    fi
  fi
}

# Sets states to one letter for each line of ARTIFACTS, and runs a command after each.
inspect_all() { # COMMAND
  states='' inspected=''
  printf '%s\n' "$ARTIFACTS" >artifacts
  while read -r size expected depth uri <&3; do
    [ -n "$uri" ] || continue
    locate "$uri"
    [ "$directory" = "$inspected" ] || list
    inspected=$directory
    inspect "$size" "$expected" "$depth"
    states=$states$state
    "$1"
  done 3<artifacts
}
