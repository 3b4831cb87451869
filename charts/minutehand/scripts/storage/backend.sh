# Prepares one of rclone's back ends.
#
# Reads: the variables RCLONE_TYPE_*, which come from the Secret backup-STORE. A STORE is TYPE or TYPE-NAME.
# Leaves:
#   configured_backends  the types that have such variables (find_configured_backends)
#   ./settings           the files that these variables contain, and a variable with the path of each
# shellcheck shell=dash

find_configured_backends() {
  configured_backends=" $(env | sed -n 's/^RCLONE_\([A-Z0-9]*\)_.*/\1/p' | tr 'A-Z\n' 'a-z ')"
}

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
    if [ ! -d settings ]; then mkdir -m 700 settings; fi
    # eval sees only the variable's name, which the pattern above limits to letters, digits and underscores.
    eval "printf '%s\n' \"\${${setting}_CONTENT:-}\"" >"settings/$setting"
    export "$setting=$PWD/settings/$setting"
    unset "${setting}_CONTENT"
  done
}

use_store() { # STORE URI
  local type="${1%%-*}" secret="Secret backup-$1" address="$2" prefix
  if ! has_settings "$type"; then
    prefix=RCLONE_$(printf %s "$type" | tr '[:lower:]' '[:upper:]')_
    fail "Cannot reach $address: the pod has no variable $prefix*. Put rclone's settings into $secret."
  fi
  write_setting_files
  # Without this file, rclone accepts any server.
  if [ "$type" = sftp ] && ! grep -qs '^[^#]' "${RCLONE_SFTP_KNOWN_HOSTS_FILE:-/dev/null}"; then
    fail "The host key of $address cannot be verified. Put the output of ssh-keyscan into the key" \
      "RCLONE_SFTP_KNOWN_HOSTS_FILE_CONTENT of $secret."
  fi
}
