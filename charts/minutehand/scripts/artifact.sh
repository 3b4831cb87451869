#!/bin/sh
# The record and the encryption of an artifact.

# Prints a top-level string of the record. These follow the nested Backup.
recorded() { sed -n 's/.*"'"$1"'":"\([^"]*\)"[^}]*}$/\1/p' record; }
is_encrypted() { [ "$(head -c 8 "$1" | tr '\0' 0)" = RCLONE00 ]; }
# Prints the encryption header and the first block, which is authenticated by itself.
first_block() { rclone cat --count 65584 "$1" 2>rclone.log; }

# Makes ":crypt:" the decrypted view of the directory "stored". Fails if the variable has no usable passphrase.
use_passphrase() { # VARIABLE
  passphrase=$(eval "printf %s \"\${$1:-}\"" | tr -d '\r')
  # rclone would use the first line only.
  [ -n "$passphrase" ] && [ "$(printf %s "$passphrase" | wc -l)" -eq 0 ] || return
  RCLONE_CRYPT_PASSWORD=$(printf '%s\n' "$passphrase" | rclone obscure -)
  export RCLONE_CRYPT_PASSWORD RCLONE_CRYPT_REMOTE=stored RCLONE_CRYPT_FILENAME_ENCRYPTION=off RCLONE_CRYPT_SUFFIX=none
  unset RCLONE_CRYPT_PASSWORD2 RCLONE_CRYPT_NO_DATA_ENCRYPTION RCLONE_CRYPT_PASS_BAD_BLOCKS
}

# Selects the passphrase that decrypts a file of "stored": the current one, or one that was kept as PASSPHRASE_NAME.
find_passphrase() { # FILE
  for variable in $(env | sed -nE 's/^((DEFAULT_)?ENCRYPTION_PASSPHRASE(_[A-Za-z0-9_]*)?)=.*/\1/p'); do
    if use_passphrase "$variable" && rclone cat --count 1 ":crypt:$1" >/dev/null 2>&1; then return; fi
  done
  return 1
}
undecryptable() { # URI
  echo "The passphrase does not decrypt $1. Add the one it was taken with to Secret $KEY_SECRET, as the key PASSPHRASE_OLD."
}
