# shellcheck shell=dash
# Keeps a restore into another application away from the wrong server. That application's Secret is often a copy of the
# original's, with the original's host. The RestoreJob's parameter `service` settles every doubt.
#
# Reads: the variables of connection.sh, IS_HOSTED, and if the target is another application:
#   ORIGINAL                       the Backup's own application, for messages
#   ORIGINAL_HOST, ORIGINAL_PORTS  its Service. Without ports, they are unknown.
#   ORIGINAL_DIRECTORY             the address in its Secret
#   ORIGINAL_IDENTITY              the identity of its data directory
# Leaves: nothing

is_in_doubt() { [ -n "${ORIGINAL:-}" ] && [ -z "${REQUESTED_SERVICE:-}" ]; }

is_original_service() { # HOST PORT
  is_same_host "$1" "$ORIGINAL_HOST" || return 1
  case " ${ORIGINAL_PORTS:-$2} " in *" $2 "*) ;; *) [ -z "$2" ] ;; esac
}

is_original_secret() { # HOST PORT
  local port
  is_same_host "$1" "$(SECRET_DIRECTORY=$ORIGINAL_DIRECTORY first_value host,PGHOST,=)" || return 1
  port=$(SECRET_DIRECTORY=$ORIGINAL_DIRECTORY first_value port,PGPORT,=)
  [ "${port:-$2}" = "${2:-$port}" ]
}

# An address, as a Secret can have it, belongs to the target only together with its port.
is_target_server() { # HOST PORT
  local name
  if is_named_among "$1" "$TARGET_HOSTS"; then return 0; fi
  [ "${2:-${SERVICE_PORT:-}}" = "${SERVICE_PORT:-$2}" ] || return 1
  for name in $TARGET_HOSTS; do
    if is_same_host "$1" "$name.$NAMESPACE.svc"; then return 0; fi
  done
  return 1
}

reject_server() { # PROBLEM
  local service="${PLAN_SERVICE:-$SERVICE}"
  fail_restore "$1. Correct the target's Secret or Service." \
    "If the Service $service leads to the server that you mean, pass --parameter service=$service."
}

# An application without a server of its own can have a database of another name on the original's.
may_reach_original() {
  is_in_doubt && [ -z "$has_own_server" ] && { [ -n "$IS_HOSTED" ] || [ -z "${new_name:-}" ]; }
}

# Call it before any change.
require_target_server() { # HOST PORT
  local host="$1" port="$2"
  export has_own_server=''
  is_in_doubt || return 0
  if [ -z "$IS_HOSTED" ] && is_target_server "$host" "$port"; then
    has_own_server=true
  elif may_reach_original && { is_original_service "$host" "$port" || is_original_secret "$host" "$port"; }; then
    reject_server "The restore would overwrite the original, $ORIGINAL, because the target leads to $host"
  elif [ -n "$TARGET_HOSTS" ] && ! is_named_among "$host" "$SERVICE $PLAN_SERVICE"; then
    is_target_server "$host" "$port" ||
      reject_server "The target's Secret leads to $host, which is not the target's server"
  fi
}

# No address shows that two Services lead to one hosted server. Call it after require_target_server.
require_other_identity() { # COMMAND..., which prints the identity of the target's data directory
  if may_reach_original && [ -n "$ORIGINAL_IDENTITY" ] && [ "$("$@" 2>/dev/null)" = "$ORIGINAL_IDENTITY" ]; then
    reject_server "The target's server is that of the original, $ORIGINAL, or a clone of it"
  fi
}
