#!/bin/sh
# The formats that upload and download share.

# Prints a top-level string of the record. These follow the nested Backup.
recorded() { sed -n 's/.*"'"$1"'":"\([^"]*\)"[^}]*}$/\1/p' record; }
is_encrypted() { [ "$(head -c 8 "$1" | tr '\0' 0)" = RCLONE00 ]; }

# Makes ":crypt:" the decrypted view of the directory "stored".
use_passphrase() { # REASON
  passphrase=$(printf %s "${ENCRYPTION_PASSPHRASE:-}" | tr -d '\r')
  [ -n "$passphrase" ] || fail "$1, but Secret $KEY_SECRET is missing or has no key PASSPHRASE. Create it in this namespace."
  # rclone would use the first line only.
  [ "$(printf %s "$passphrase" | wc -l)" -eq 0 ] || fail "PASSPHRASE in Secret $KEY_SECRET has several lines. Use one line."
  RCLONE_CRYPT_PASSWORD=$(printf '%s\n' "$passphrase" | rclone obscure -)
  export RCLONE_CRYPT_PASSWORD RCLONE_CRYPT_REMOTE=stored RCLONE_CRYPT_FILENAME_ENCRYPTION=off RCLONE_CRYPT_SUFFIX=none
  unset RCLONE_CRYPT_PASSWORD2 RCLONE_CRYPT_NO_DATA_ENCRYPTION RCLONE_CRYPT_PASS_BAD_BLOCKS
}
