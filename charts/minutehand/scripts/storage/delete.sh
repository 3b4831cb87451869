#!/bin/sh
# Deletes an artifact, but only if it is the Backup's own and the artifacts that replace it are intact.
# It lists the directory again afterwards, because a setting such as RCLONE_DRY_RUN makes rclone delete nothing.
#
# Reads:
#   URI, CHECKSUM    the artifact, and its recorded checksum or nothing
#   STEM, EXTENSION  the Backup's name in the storage
#   ARTIFACTS        the artifacts that replace this one (inspect.sh). They are all in one store.
#   OWN_*            the keys of the Secret of the artifact's store, which the pod also has without this prefix
#   REPLACEMENT_*    the keys of the Secret of the replacements' store
# Leaves none of the artifact's files in the storage. It succeeds if they are already gone.
# shellcheck shell=dash
set -eu
. "${0%/*}/../storage/common.sh"
. "${0%/*}/../storage/inspect.sh"
KEEP_FILES="To remove only the record, delete the Backup with kubectl."

# STEM ends with the Backup's namespace and name, so a copied Backup cannot delete the original's data.
require_own_name() {
  case $uri in
    "$STEM.$EXTENSION" | "$STEM".[0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f]."$EXTENSION") ;;
    *) fail "$uri belongs to another Backup: the artifact of this one would be named after $STEM. $KEEP_FILES" ;;
  esac
}

# Two clusters can have written the same key if it has no uid.
require_own_content() {
  if [ "$uri" = "$STEM.$EXTENSION" ] && [ -n "${CHECKSUM:-}" ] && exists "" && exists .sha256; then
    read_file "$name.sha256" sha256 || fail_to read
    [ "sha256:$(cat sha256)" = "$CHECKSUM" ] ||
      fail "$uri belongs to another Backup, which has overwritten it. $KEEP_FILES"
  fi
}

# Minutehand reads these sentences, and records the loss.
require_intact() { # STATE URI
  local letter="$1" replacement="$2"
  case $letter in
    M) fail "The artifact $replacement does not exist, so it cannot replace this Backup." ;;
    C) fail "The artifact $replacement does not match its record, so it cannot replace this Backup." ;;
    U) fail "$(undecryptable "$replacement")" ;;
  esac
}

keys_with_prefix() { env | sed -n "s/^$1\\([A-Za-z_][A-Za-z0-9_]*\\)=.*/\\1/p"; } # PREFIX

# Two S3 stores have the same keys, and none may pass from one to the other. A variable in the pod's "env" stays, and
# wins over the Secret as in the other containers.
# eval sees only the keys' names, which keys_with_prefix limits to letters, digits and underscores.
switch_to_replacement_secret() {
  local key
  for key in $(keys_with_prefix OWN_); do
    if eval "[ \"\${$key-}\" = \"\${OWN_$key-}\" ]"; then unset "$key"; fi
  done
  for key in $(keys_with_prefix REPLACEMENT_); do
    eval "export $key=\"\${$key-\${REPLACEMENT_$key-}}\""
  done
}

# The two checks run in subshells, because set_up_storage and locate add the variables of one store.
# This one leaves ./listing, and ./untouched if the dump is still there.
require_own_artifact() (
  set_up_storage
  locate "$URI"
  require_own_name
  if on_volume && [ ! -d "$directory" ]; then
    fail "The directory of $uri does not exist, so the claim may be bound to another volume. $KEEP_FILES"
  fi
  list_directory
  require_own_content
  if exists ""; then : >untouched; fi
)

require_replacements() (
  # Minutehand reads this sentence too, and makes the Backup restorable again.
  if [ -e untouched ]; then set_outcome 'Nothing was deleted.'; fi
  mkdir -p replacement
  cd replacement
  switch_to_replacement_secret
  set_up_storage
  inspect_all require_intact \
    'It holds the Backup that replaces this one. Pin this Backup, or delete it and its files yourself.'
  [ -n "$states" ] || fail "No artifact is known to replace this Backup. Upgrade Minutehand, or take a new backup."
)

# The dump goes first, so that no import takes the rest for a Backup.
delete_listed() {
  local suffix
  if exists ""; then rclone deletefile --retries 1 "$object" || return; fi
  for suffix in .roles .sha256 .json; do
    if exists "$suffix"; then echo "$name$suffix"; fi
  done >present
  [ ! -s present ] || rclone_on_named delete --retries 1 "$directory" <present
}

# Only the deletion of a single file reports the cause of its failure.
delete_one_by_one() {
  local suffix
  list_directory
  for suffix in "" .roles .sha256 .json; do
    if exists "$suffix"; then run_rclone delete deletefile "$object$suffix"; fi
  done
}

# A kill can leave some of the files. The next attempt deletes the rest.
delete_files() {
  local suffix
  set_up_storage
  locate "$URI"
  delete_listed 2>/dev/null || delete_one_by_one
  list_directory
  for suffix in "" .roles .sha256 .json; do
    if exists "$suffix"; then
      fail "$uri$suffix still exists after its deletion. Check the storage's locks and the rclone settings."
    fi
  done
}

rm -f untouched
require_own_artifact
require_replacements
delete_files
