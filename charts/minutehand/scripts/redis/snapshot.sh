# Gets a snapshot of the remote server with SYNC, as a replica does.
#
# Valkey 9 uses the RDB format of Redis 7.2, which has no hash field expiry, unless the client announces its version.
# "valkey-cli --rdb" does not announce it, so with Valkey's image this file speaks the protocol itself.
#
# Reads: the connection from connect.sh, tls from tls.sh, and program and version from pod.sh
# Leaves: the snapshot, ./transfer with the client's messages, and ./errors with the errors among them
# shellcheck shell=dash

snapshot() { # FILE
  local file="$1" status=0
  if [ "$program" = valkey ] && has_relay; then
    sync_through_relay "$file" 2>transfer || status=$?
  else
    remote --rdb "$file" 2>transfer || status=$?
  fi
  cat transfer >&2
  sed -E '/^(sending )?REPLCONF|^SYNC sent/d' transfer >errors
  return $status
}

# Debian's images have bash, and Alpine's have nc.
has_relay() {
  if [ -n "$tls" ]; then
    command -v openssl
  else
    command -v bash || command -v nc
  fi
} >/dev/null

# Replaces the shell with a program that relays standard input and output to the server.
relay() { # HOST PORT
  if [ -n "$tls" ]; then
    relay_with_tls "$@"
  elif command -v bash >/dev/null; then
    # shellcheck disable=SC2016 # bash expands the arguments.
    exec bash -c 'exec 3<>"/dev/tcp/$1/$2" || exit; cat <&0 >&3 & exec cat <&3' connect "$@"
  else
    exec nc "$@"
  fi
}

sync_through_relay() { # FILE
  local file="$1" status=0
  mkfifo requests replies
  relay "$REDIS_HOST" "${REDIS_PORT:-6379}" <requests >replies &
  echo $! >relay.pid
  receive_snapshot "$file" 3>requests <replies || status=$?
  stop relay
  rm requests replies
  return $status
}

# Writes requests to descriptor 3, and reads replies from standard input. end_transfer leaves only this subshell.
receive_snapshot() ( # FILE
  local file="$1" header
  trap '' PIPE
  if [ -n "${REDISCLI_AUTH:-}" ]; then
    ask AUTH ${REDIS_USER:+"$REDIS_USER"} "$REDISCLI_AUTH" >/dev/null
  fi
  ask REPLCONF rdb-only 1 capa eof >/dev/null
  ask REPLCONF version "$version" >/dev/null
  header=$(ask SYNC) || exit 1
  read_payload "$file" "${header#?}" || end_transfer 'The transfer ended early'
)

end_transfer() { # MESSAGE
  printf '%s\n' "$1" >&2
  exit 1
}

# Prints one word of a command in the server's protocol.
bulk() { printf '$%d\r\n%s\r\n' "$(printf %s "$1" | wc -c)" "$1"; } # WORD

# Sends a command, and prints the first line of its reply.
ask() { # COMMAND [ARGUMENT...]
  local command="$1" word line=''
  printf '*%d\r\n' $# >&3
  for word; do bulk "$word" >&3; done
  # The server sends empty lines while it prepares a snapshot.
  while [ -z "$line" ]; do
    read -r line || end_transfer 'The server closed the connection'
  done
  # The line ends with a carriage return.
  line=${line%?}
  # A server that rejects REPLCONF can still send a snapshot.
  if [ "$command" != REPLCONF ]; then
    case $line in -*) end_transfer "${line#-}" ;; esac
  fi
  printf '%s\n' "$line"
}

# A server that sends a file announces its size. One that streams announces "EOF:MARK", and ends with those 40 bytes.
read_payload() { # FILE SIZE|EOF:MARK
  local file="$1" announced="$2"
  case $announced in
    EOF:*)
      cat >"$file" || return 1
      [ "$(tail -c 40 "$file")" = "${announced#EOF:}" ] || return 1
      truncate -s $(($(stat -Lc %s "$file") - 40)) "$file"
      ;;
    *)
      head -c "$announced" >"$file" || return 1
      [ "$(stat -Lc %s "$file")" = "$announced" ]
      ;;
  esac
}
