# shellcheck shell=dash
# Compares the names of hosts.
#
# Reads: NAMESPACE
# Leaves: nothing

# Whether two hosts share a name or an address.
is_same_host() { # HOST HOST
  local word others
  [ -n "$1" ] && [ -n "$2" ] || return 1
  others=" $2 $(getent hosts "$2" 2>/dev/null | tr '\t\n' '  ' || true) "
  for word in $1 $(getent hosts "$1" 2>/dev/null || true); do
    case $others in *" $word "*) return 0 ;; esac
  done
  return 1
}

# Whether the host is one of these Services or pods of the namespace.
is_named_among() { # HOST NAMES
  local name
  for name in $2; do
    case $1 in "$name" | "$name.$NAMESPACE" | "$name.$NAMESPACE.svc" | "$name.$NAMESPACE.svc."*) return 0 ;; esac
  done
  return 1
}
