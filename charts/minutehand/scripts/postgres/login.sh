# shellcheck shell=bash
# Turns the server and the login that shared/connection.sh finds into libpq's variables. A variable that is set
# already is from the Secret <application>-backup or <application>-restore, and wins.
#
# Reads step, the variables of shared/connection.sh, OWN_PGUSER, OWN_PGPASSWORD and DB_CA_FILE.
# Leaves, exported: PGHOST, PGPORT, PGUSER, PGPASSWORD, PGDATABASE, PGSSLMODE, PGSSLROOTCERT and LOGIN_ADVICE.

use_login() {
  local advice=''
  if [ "${PGUSER:-}:${PGPASSWORD:-}" != "${OWN_PGUSER:-}:${OWN_PGPASSWORD:-}" ]; then
    advice='Check the Secret <application>-restore.'
  fi
  if ! has_own_secret; then
    find_login
    export PGHOST=${PGHOST:-$DB_HOST} PGPORT=${PGPORT:-$DB_PORT}
    export PGUSER=${PGUSER:-$DB_USER} PGPASSWORD=${PGPASSWORD:-$DB_PASSWORD}
    # CloudNativePG's superuser Secret has the database "*".
    if [ "$DB_NAME" != '*' ]; then export PGDATABASE=${PGDATABASE:-$DB_NAME}; fi
  fi
  use_ca
  # A test has no server yet.
  if [ "$step" != verify ]; then await_address probe_at "${PGHOST:-}" "${PGPORT:-}"; fi
  if [ "${PGHOST:-}" = "${DB_HOST:-?}" ] && find_primary_pod is_primary_at; then
    export PGHOST=$DB_HOST PGPORT=$DB_PORT
  fi
  LOGIN_ADVICE=${advice:-$(login_advice)}
  export LOGIN_ADVICE
}

# Makes libpq verify the server's certificate if there is a CA. Without one, libpq uses TLS if the server offers it.
use_ca() {
  local ca
  ca=${DB_CA_FILE-$(ca_file "${PGHOST:-}")}
  if [[ -z $ca || -n ${PGSSLROOTCERT:-} ]]; then return 0; fi
  # Certificates often lack the name NAME.NAMESPACE.svc, so the host name is checked only on request.
  export PGSSLMODE=${PGSSLMODE:-verify-ca}
  # With a CA, libpq would verify in the weaker modes too.
  if [[ $PGSSLMODE = verify-* ]]; then export PGSSLROOTCERT=$ca; fi
}

# Without the password, a wrong one does not count as a second failed login.
probe_at() { # HOST PORT
  local host=$1 port=$2
  PGHOST=$host PGPORT=$port PGPASSWORD='' PGCONNECT_TIMEOUT=5 run_psql "${PGDATABASE:-postgres}" -c ''
}

is_primary_at() { # HOST PORT
  local host=$1 port=$2
  [ "$(PGHOST=$host PGPORT=$port PGCONNECT_TIMEOUT=5 run_psql postgres -c 'SELECT pg_is_in_recovery()')" = f ]
}

# The programs would read any other name as a connection string, which can name another server.
is_plain() { # NAME
  local name=$1
  [[ -n $name && $name != *=* && $name != *://* && $name != *$'\n'* ]]
}

require_plain() { # NAME
  local name=$1
  if ! is_plain "$name"; then
    fail "The database \"$name\" cannot be selected by name. Rename it, or give it its own Plan and Secret."
  fi
}

refuse_connection_string() { # MESSAGE...
  if ! is_plain "${PGDATABASE:-unset}"; then fail "$@"; fi
}
