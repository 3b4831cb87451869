# shellcheck shell=bash
# Makes libpq verify the server's certificate if there is a CA. Without one, libpq uses TLS if the server offers it.
# Reads DB_CA_FILE or the login's Secret, and sets PGSSLMODE and PGSSLROOTCERT unless a Secret has chosen them.

use_ca() {
  local ca=${DB_CA_FILE-$(ca_file)}
  [[ -n $ca && -z ${PGSSLROOTCERT:-} ]] || return 0
  # Certificates often lack the name NAME.NAMESPACE.svc, so the host name is checked only on request.
  export PGSSLMODE=${PGSSLMODE:-verify-ca}
  # With a CA, libpq would verify in the weaker modes too.
  if [[ $PGSSLMODE = verify-* ]]; then export PGSSLROOTCERT=$ca; fi
}
