# Finds out whether the server uses TLS, without sending the password. With a CA, it must.
#
# Reads: REDIS_HOST, REDIS_PORT, DB_CA_FILE or the login's Secret, and program from pod.sh
# Leaves these variables, which choose_tls sets. Each is empty if it does not apply.
#   tls             the options of redis-cli
#   ca, client_key  the paths of the CA's certificate and of the client's key
# shellcheck shell=dash
tls=
ca=
client_key=

# Succeeds on any reply, including NOAUTH.
probe_server() { # SECONDS [OPTION...]
  local seconds="$1"
  shift
  env -u REDISCLI_AUTH timeout "$seconds" "$program-cli" -h "$REDIS_HOST" -p "${REDIS_PORT:-6379}" "$@" ping
}

answers() { probe_server 30 "$@" >errors 2>&1; } # [OPTION...]

set_tls_options() {
  tls='--tls --insecure'
  if [ -n "$ca" ]; then tls="--tls --cacert $ca"; fi
  # SNI takes a name, and no IPv6 or IPv4 address.
  case $REDIS_HOST in
    *:*) ;;
    *[!0-9.]*) tls="$tls --sni $REDIS_HOST" ;;
  esac
  # By default, Redis asks its clients for a certificate. A Secret of cert-manager has one beside the CA.
  if [ -n "$ca" ] && [ -s "${ca%/*}/tls.crt" ] && [ -s "${ca%/*}/tls.key" ]; then
    client_key=${ca%/*}/tls.key
    tls="$tls --cert ${ca%/*}/tls.crt --key $client_key"
  fi
}

choose_tls() {
  local required='The Secret has ca.crt, so the server needs TLS with a certificate from that CA.'
  ca=${DB_CA_FILE-$(ca_file "${DB_HOST:-}")}
  # A server without TLS would wait for the rest of a handshake, so the plain attempt comes first.
  if answers; then
    [ -z "$ca" ] || fail "The server $REDIS_HOST answers without TLS. $required Correct the port or the Secret."
    return 0
  fi
  # The server is down, which the next command reports.
  if [ -z "$ca" ] && grep -q '^Could not connect' errors; then return 0; fi
  set_tls_options
  # shellcheck disable=SC2086 # A list of options.
  if answers $tls; then return 0; fi
  case $(cause) in
    *'verify failed'*) fail "The certificate of $REDIS_HOST was rejected: $(cause). $required Correct one of them." ;;
  esac
  fail "Cannot connect to $REDIS_HOST, with or without TLS: $(cause). Check the address." \
    'If the server asks for a client certificate, add ca.crt, tls.crt and tls.key to the Secret.'
}

# Replaces the shell with a program that relays standard input and output to the server, over TLS.
relay_with_tls() { # HOST PORT
  local host="$1" port="$2"
  exec openssl s_client -quiet -verify_quiet -connect "$host:$port" ${ca:+-CAfile "$ca" -verify_return_error} \
    ${client_key:+-cert "${ca%/*}/tls.crt" -key "$client_key"}
}
