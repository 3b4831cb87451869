#!/bin/sh
# Finds the server and its login. PLAN_* are the Plan's parameters. SECRET is mounted at SECRET_DIRECTORY, and the
# Secret that the application's own pods use, WORKLOAD_SECRET, at WORKLOAD_DIRECTORY.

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
secret_keys() (cd "$SECRET_DIRECTORY" && for key in *; do [ ! -e "$key" ] || printf ' %s' "$key"; done)

# Prints the path of the CA that the server's certificate must chain to, if the login's Secret has one.
ca_file() { [ ! -s "${SECRET_DIRECTORY:-}/ca.crt" ] || echo "$SECRET_DIRECTORY/ca.crt"; }

login_advice() {
  if has_own_secret; then
    echo 'Check the Secret <application>-backup.'
  elif [ -z "$(secret_keys)" ]; then
    echo "Secret $SECRET does not exist. Name the Secret with the password in the Plan's annotation $ANNOTATION.secret."
  else
    echo "The login is from Secret $SECRET. To change it, set the Plan's annotation $ANNOTATION.secret, .user or .passwordKey."
  fi
}

# Sets login_user, and the login_keys that may hold its password, from the usual keys of a Secret.
choose_login() { # ENGINE
  administrator='' administrator_keys='' login_user=$(secret_value username,user,POSTGRES_USER,PGUSER)
  case $1 in
    postgres) administrator=postgres administrator_keys=postgres-password, login_keys=password,POSTGRES_PASSWORD,PGPASSWORD ;;
    redis) login_keys=redis-password,valkey-password,password,REDIS_PASSWORD,VALKEY_PASSWORD ;;
    mysql)
      administrator=root administrator_keys=mariadb-root-password,mysql-root-password,MARIADB_ROOT_PASSWORD,MYSQL_ROOT_PASSWORD,
      login_user=$(secret_value username,user,MARIADB_USER,MYSQL_USER) login_keys=password,mariadb-password,mysql-password,MARIADB_PASSWORD,MYSQL_PASSWORD
      [ -z "${PLAN_PASSWORD_KEY:-}$(secret_value "$administrator_keys")" ] || login_user=root
      [ "$SECRET/${PLAN_PASSWORD_KEY:-}" != "${WORKLOAD_SECRET:-}/${WORKLOAD_PASSWORD_KEY:-?}" ] || login_user=${WORKLOAD_USER:-root}
      ;;
    *) login_keys=password ;;
  esac
  [ "$SECRET" != "${WORKLOAD_SECRET:-}" ] || [ -n "$(secret_value "$administrator_keys")" ] || login_user=${login_user:-${WORKLOAD_USER:-}}
  login_user=${PLAN_USER:-${login_user:-$administrator}}
  [ "$login_user" != "$administrator" ] || login_keys=$administrator_keys$login_keys
  login_keys=${PLAN_PASSWORD_KEY:-$login_keys}
}

# Switches to the workload's Secret. The workload's own key applies unless the Plan names another key or user.
choose_workload_login() { # ENGINE
  SECRET=$WORKLOAD_SECRET SECRET_DIRECTORY=$WORKLOAD_DIRECTORY
  choose_login "$1"
  # The Secret may also be that of another server, whose user does not apply.
  [ "$1" != redis ] || login_user=${PLAN_USER:-}
  [ -n "${WORKLOAD_PASSWORD_KEY:-}" ] && [ -z "${PLAN_PASSWORD_KEY:-}" ] || return 0
  set -- "${WORKLOAD_USER:-$administrator}"
  if [ -z "$1" ] || [ "${PLAN_USER:-$1}" = "$1" ]; then login_user=${PLAN_USER:-$1} login_keys=$WORKLOAD_PASSWORD_KEY; fi
}

# Whether the usual keys lead to no password, or the workload itself names the key for the same Secret and user.
needs_workload_login() {
  [ -n "${WORKLOAD_SECRET:-}" ] || return 1
  [ -z "$(secret_value "$login_keys")" ] || [ "$SECRET $login_user" = "$WORKLOAD_SECRET ${WORKLOAD_USER:-$administrator}" ]
}

read_address() {
  : "${DB_HOST:=$(secret_value host,PGHOST)}" "${DB_PORT:=$(secret_value port,PGPORT)}" "${DB_NAME:=$(secret_value dbname,PGDATABASE)}"
}

# Sets DB_HOST, DB_PORT, DB_USER, DB_PASSWORD and DB_NAME, unless the restore Secret has.
find_login() { # postgres|redis|mysql|other
  # A Plan can name only a Service of its own namespace.
  case ${PLAN_SERVICE:-} in *[!a-z0-9-]*) fail "$ANNOTATION.service must be the name of a Service in this namespace." ;; esac
  case ${PLAN_PORT:-} in *[!0-9]*) fail "$ANNOTATION.port must be a number." ;; esac
  case ${PLAN_PASSWORD_KEY:-} in *[!-._,A-Za-z0-9]*) fail "$ANNOTATION.passwordKey must be a key of a Secret." ;; esac
  [ -z "${PLAN_SECRET:-}" ] || [ -n "$(secret_keys)" ] || fail "Secret $SECRET does not exist in this namespace. Correct $ANNOTATION.secret."
  : "${DB_HOST:=${PLAN_SERVICE:+$PLAN_SERVICE.$NAMESPACE.svc}}" "${DB_PORT:=${PLAN_PORT:-}}"
  read_address
  choose_login "$1"
  if needs_workload_login; then
    choose_workload_login "$1"
    [ -z "$(secret_value "$login_keys")" ] || read_address
  fi
  # A StatefulSet need not have a Service of its own name.
  if [ -z "$DB_HOST" ] && [ -n "${FIRST_POD:-}" ] && ! getent hosts "$SERVICE.$NAMESPACE.svc" && getent hosts "$FIRST_POD.$NAMESPACE.svc"; then
    SERVICE=$FIRST_POD
  fi >/dev/null 2>&1
  : "${DB_HOST:=$SERVICE.$NAMESPACE.svc}" "${DB_USER:=$login_user}" "${DB_PASSWORD:=$(secret_value "$login_keys")}"
  # An engine without an administrator can run without a password.
  [ -z "$DB_PASSWORD" ] && [ -n "${PLAN_PASSWORD_KEY:-}$administrator" ] || return 0
  [ -n "$(secret_keys)" ] || fail "$(login_advice)"
  fail "Secret $SECRET has no key $login_keys. Set the Plan's annotation $ANNOTATION.passwordKey to one of:$(secret_keys)."
}
