# Stores a dump's password hashes as further lines of the file roles, and only if that is encrypted.
#
# Reads:
#   ./passwords, from shared/accounts.sh, and ./record (artifact.sh)
#   PASSWORDS_FOR  the restore's namespace if its target is the Backup's application or has succeeded it, or nothing
# Leaves ./roles and ./passwords.
# shellcheck shell=dash

PASSWORD_MARK='#password '

join_passwords() { # true|false, whether ./roles will be encrypted
  if $1 && [ -s passwords ]; then sed "s/^/$PASSWORD_MARK/" passwords >>roles; fi
  rm -f passwords
}

# The record tells in which namespace the Backup was taken, wherever its object and its files are today.
split_passwords() {
  grep -qs "^$PASSWORD_MARK" roles || return 0
  if [ -n "${PASSWORDS_FOR:-}" ] && grep -qF "\"namespace\":\"$PASSWORDS_FOR\"" record; then
    sed -n "s/^$PASSWORD_MARK//p" roles >passwords
  fi
  sed -i "/^$PASSWORD_MARK/d" roles
}
