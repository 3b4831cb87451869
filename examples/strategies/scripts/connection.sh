#!/bin/sh
# Finds the server in an existing Secret, which is mounted at SECRET_DIRECTORY. PLAN_* are the Plan's parameters.

ANNOTATION=minutehand.dev/parameter

# Whether the Secret <application>-backup exists. It then has the whole connection.
has_own_secret() { [ -z "${SECRET_DIRECTORY:-}" ] || env | grep -q '^OWN_'; }

# Prints the value of the first key that the Secret has.
secret_value() ( # KEY[,KEY...]
  IFS=,
  for key in $1; do
    if [ -f "$SECRET_DIRECTORY/$key" ]; then exec cat "$SECRET_DIRECTORY/$key"; fi
  done
)

# Sets DB_HOST, DB_PORT, DB_USER and DB_NAME, unless the restore Secret has. A Plan can name only a Service of its own namespace.
read_server() { # DEFAULT_USER
  case ${PLAN_SERVICE:-} in *[!a-z0-9-]*) fail "$ANNOTATION.service must be the name of a Service in this namespace." ;; esac
  case ${PLAN_PORT:-} in *[!0-9]*) fail "$ANNOTATION.port must be a number." ;; esac
  case ${PLAN_PASSWORD_KEY:-} in *[!-._,A-Za-z0-9]*) fail "$ANNOTATION.passwordKey must be a key of a Secret." ;; esac
  keys=$(cd "$SECRET_DIRECTORY" && echo *)
  [ "$keys" != '*' ] || [ -z "${PLAN_SECRET:-}" ] || fail "Secret $SECRET does not exist in this namespace. Correct $ANNOTATION.secret."
  : "${DB_HOST:=${PLAN_SERVICE:+$PLAN_SERVICE.$NAMESPACE.svc}}" "${DB_HOST:=$(secret_value host,PGHOST)}" "${DB_HOST:=$SERVICE.$NAMESPACE.svc}"
  : "${DB_PORT:=${PLAN_PORT:-$(secret_value port,PGPORT)}}" "${DB_NAME:=$(secret_value dbname,PGDATABASE)}"
  : "${DB_USER:=${PLAN_USER:-$(secret_value username,user,POSTGRES_USER,PGUSER)}}" "${DB_USER:=$1}"
}

# Sets DB_PASSWORD. It must exist if the Plan names its key, or if a second argument is given.
read_password() { # DEFAULT_KEYS [required]
  : "${DB_PASSWORD:=$(secret_value "${PLAN_PASSWORD_KEY:-$1}")}"
  [ -z "$DB_PASSWORD" ] && [ -n "${PLAN_PASSWORD_KEY:-}${2:-}" ] || return 0
  [ "$keys" != '*' ] || fail "Secret $SECRET does not exist. Name the Secret with the password in the Plan's annotation $ANNOTATION.secret, or create the Secret <application>-backup."
  fail "Secret $SECRET has no key ${PLAN_PASSWORD_KEY:-$1}. Set the Plan's annotation $ANNOTATION.passwordKey to one of: $keys."
}
