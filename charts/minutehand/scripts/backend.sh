#!/bin/sh
# Prepares one of rclone's back ends. It reads the variables RCLONE_TYPE_*, which come from the Secret backup-TYPE.
# It leaves the files that these variables contain in ./settings. The caller defines fail.
# shellcheck disable=SC3043

# This precedes the defaults below, which would count as settings.
configured_backends=" $(env | sed -n 's/^RCLONE_\([A-Z0-9]*\)_.*/\1/p' | tr 'A-Z\n' 'a-z ')"

# The credentials need no access to the bucket or container itself, and no shell on the server.
export RCLONE_S3_NO_CHECK_BUCKET=true RCLONE_AZUREBLOB_NO_CHECK_CONTAINER=true RCLONE_SFTP_SHELL_TYPE=none

# Whether this names a back end with its own server. The others would read the pod's files or another back end.
is_remote_backend() { # TYPE
  case $1 in
    '' | *[!a-z0-9]*) return 1 ;;
    local | memory | alias | archive | cache | chunker | combine | compress | crypt | hasher | union) return 1 ;;
  esac
}

has_settings() { # TYPE
  case $configured_backends in
    *" $1 "*) return 0 ;;
    *) return 1 ;;
  esac
}

# rclone reads some settings only from files. The variable NAME_FILE_CONTENT gives the file for the setting NAME_FILE.
write_setting_files() {
  local setting
  for setting in $(env | sed -n 's/^\(RCLONE_[A-Z0-9_]*_FILE\)_CONTENT=.*/\1/p'); do
    [ -d settings ] || mkdir -m 700 settings
    eval "printf '%s\n' \"\${${setting}_CONTENT:-}\"" >"settings/$setting"
    export "$setting=$PWD/settings/$setting"
    unset "${setting}_CONTENT"
  done
}

use_backend() { # TYPE
  local prefix
  if ! has_settings "$1"; then
    prefix=RCLONE_$(printf %s "$1" | tr '[:lower:]' '[:upper:]')_
    fail "Cannot reach $URI: the pod has no variable $prefix*. Put rclone's settings into Secret backup-$1."
  fi
  write_setting_files
  # Without this file, rclone accepts any server.
  if [ "$1" = sftp ] && ! grep -qs '^[^#]' "${RCLONE_SFTP_KNOWN_HOSTS_FILE:-/dev/null}"; then
    fail "The host key of $URI cannot be verified. Put the output of ssh-keyscan into the key \
RCLONE_SFTP_KNOWN_HOSTS_FILE_CONTENT of Secret backup-sftp."
  fi
}
