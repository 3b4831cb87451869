# Selects the passphrase with which rclone's crypt encrypts or decrypts the files in ./stored.
#
# Reads:
#   ENCRYPTION_PASSPHRASE*          the keys of the Secret KEY_SECRET
#   DEFAULT_ENCRYPTION_PASSPHRASE*  the keys of the Secret backup-encryption
# Leaves the variables RCLONE_CRYPT_*, which make ":crypt:" the decrypted view of ./stored.
# shellcheck shell=dash

last_passphrase=
last_obscured=

is_encrypted() { [ "$(head -c 8 "$1" | tr '\0' 0)" = RCLONE00 ]; } # FILE

# Fails if the variable has no usable passphrase.
use_passphrase() { # VARIABLE
  local variable="$1" passphrase
  passphrase=$(eval "printf %s \"\${$variable:-}\"" | tr -d '\r')
  [ -n "$passphrase" ] || return
  # rclone would use the first line only.
  [ "$(printf %s "$passphrase" | wc -l)" -eq 0 ] || return
  if [ "$passphrase" != "$last_passphrase" ] || [ -z "$last_obscured" ]; then
    last_obscured=$(printf '%s\n' "$passphrase" | rclone obscure -)
    last_passphrase=$passphrase
  fi
  export RCLONE_CRYPT_PASSWORD="$last_obscured"
  export RCLONE_CRYPT_REMOTE=stored RCLONE_CRYPT_FILENAME_ENCRYPTION=off RCLONE_CRYPT_SUFFIX=none
  # The storage's Secret must not change or weaken the encryption.
  unset RCLONE_CRYPT_PASSWORD2 RCLONE_CRYPT_NO_DATA_ENCRYPTION RCLONE_CRYPT_PASS_BAD_BLOCKS
}

# Selects the passphrase that decrypts a file of ./stored: the current one, or one that was kept as PASSPHRASE_NAME.
find_passphrase() { # FILE
  local file="$1" variable
  for variable in $(env | sed -nE 's/^((DEFAULT_)?ENCRYPTION_PASSPHRASE(_[A-Za-z0-9_]*)?)=.*/\1/p'); do
    if use_passphrase "$variable" && rclone cat --count 1 ":crypt:$file" >/dev/null 2>&1; then return 0; fi
  done
  return 1
}

# Minutehand reads this sentence, and marks the Backup as undecryptable.
undecryptable() { # URI
  echo "The passphrase does not decrypt $1." \
    "Add the one it was taken with to Secret $KEY_SECRET, as the key PASSPHRASE_OLD."
}
