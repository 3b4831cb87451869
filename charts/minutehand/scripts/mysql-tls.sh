# shellcheck shell=bash
# Sets the array "server" to the options that reach the server, with TLS if it offers that.
# With DB_CA_FILE, TLS and a certificate from that CA are required. Reads FORMAT and the DB_* variables.

set_host() { # HOST
  server=(--protocol=tcp --host="$1" --port="${DB_PORT:-3306}" --user="${DB_USER:-}")
  case $FORMAT:${DB_CA_FILE:+verified} in
    mariadb:verified) server+=(--ssl-ca="$DB_CA_FILE" --ssl-verify-server-cert) ;;
    # Unless the client is told not to verify, it warns of a login without a password, because that is in MYSQL_PWD.
    mariadb:) server+=(--ssl --skip-ssl-verify-server-cert) ;;
    mysql:verified) server+=(--ssl-ca="$DB_CA_FILE" --ssl-mode=VERIFY_CA) ;;
  esac
}

# MariaDB's client cannot verify a certificate without its host name. This tries the Service's other names.
try_other_names() {
  local name
  [[ $FORMAT == mariadb && -n ${DB_CA_FILE:-} && $DB_HOST == *.*.svc ]] || return 1
  for name in "$DB_HOST.cluster.local" "${DB_HOST%.svc}" "${DB_HOST%.*.svc}"; do
    set_host "$name"
    if choose_server 2>other-error; then return 0; fi
    # The certificate has this name, so the login's error is the one to report.
    if grep -q '^ERROR 1045' other-error; then cp other-error error; fi
  done
  return 1
}

tls_advice() {
  local name=''
  [ "$FORMAT" != mariadb ] || name=" for the name $DB_HOST"
  echo "The Secret has ca.crt, so the server needs TLS with a certificate from that CA$name. Correct one of them"
}

set_host "${DB_HOST:-}"
