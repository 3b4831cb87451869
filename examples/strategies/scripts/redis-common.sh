#!/bin/bash
# Shared by the Redis containers.
set -euo pipefail
shopt -s inherit_errexit
export LC_ALL=C
[ -n "${REDISCLI_AUTH:-}" ] || unset REDISCLI_AUTH
log=${TERMINATION_LOG:-/dev/termination-log}
outcome=
probe=minutehand-probe-$RANDOM$RANDOM$RANDOM
address=(-h "${REDIS_HOST:-}" -p "${REDIS_PORT:-6379}" ${REDIS_USER:+--user "$REDIS_USER"})

fail() {
  printf '%.500s%s\n' "${1//$'\n'/ }" "$outcome" | tee "$log" >&2
  exit 1
}
warn() { echo "warning: ${1//$'\n'/ }" | tee -a "$log" >&2; }
cause() { sed -n '/./{s/\r//; s/, with args beginning.*//; s/\.$//; p; q}' errors | cut -c -200; }
remote() { redis-cli -e "${address[@]}" "$@"; }
temporary() { env -u REDISCLI_AUTH redis-cli -e -s temporary.sock "$@"; }
field() { sed -n "s/^$1:\(.*\)\r/\1/p" "${2:-info}"; } # NAME [FILE]
databases() { "$1" info keyspace | sed -n 's/^db\([0-9]*\):.*/\1/p'; }
libraries() { "$1" --no-raw function list withcode | sed -n 's/^[ 0-9)]*"#!/#!/p' | sort; }
image_version() { redis-server --version | sed 's/.* v=\([0-9]*\.[0-9]*\).*/\1/'; }

declare -A servers=()
start() { # NAME RDB_FILE [OPTION...]
  redis-server --port 0 --unixsocket "$1.sock" --dbfilename "$2" --save "" --databases 1024 "${@:3}" >"$1.log" 2>&1 &
  servers[$1]=$!
  until env -u REDISCLI_AUTH redis-cli -e -s "$1.sock" dbsize &>/dev/null; do
    if ! kill -0 "${servers[$1]}" 2>/dev/null; then
      cat "$1.log" >&2
      sed -n '/WARNING\|Server initialized\|oO0\|Redis version\|Configuration loaded/d; s/^[0-9]*:[A-Z] [^#]* # //p' "$1.log" >errors
      fail "Redis $(image_version) cannot load the dump: $(cause). Check the parameter image and the pod's memory, or use another Backup."
    fi
    sleep 0.05
  done
}
stop() {
  kill -9 "${servers[$1]}" || true
  wait "${servers[$1]}" || true
  unset "servers[$1]"
} 2>/dev/null
stop_all() { for server in "${!servers[@]}"; do stop "$server"; done; }
trap stop_all EXIT
trap 'exit 143' TERM

# Lua that encodes a command for "redis-cli --pipe".
encode='local function encode(...)
  local out = { "*" .. select("#", ...) }
  for _, word in ipairs({ ... }) do out[#out + 1] = "$" .. #word; out[#out + 1] = word end
  return table.concat(out, "\r\n") .. "\r\n"
end'

# Prints why the remote server cannot take a restore, if there is a reason. It changes no data.
# It needs the server's INFO in ./info, and a temporary server.
obstacle() { # BYTES_OF_DATA
  local limit needed version
  limit=$(field maxmemory)
  version=$(field redis_version)
  # The margin is for client buffers and for hash tables while they grow.
  needed=$(($1 * 11 / 10 + $(field used_memory_startup) + 1048576))
  [ "$(field repl_backlog_active)" != 1 ] || needed=$((needed + $(field repl_backlog_size) + 0))
  if [ "$(field cluster_enabled)" = 1 ]; then
    echo "The server is a node of a Redis Cluster and holds only its own slots. Use a standalone server."
  elif [ "$(field role)" != master ]; then
    echo "The server is a replica. Set REDIS_HOST to the primary in the application's restore Secret."
  elif ((${limit:-0} > 0 && needed > limit)); then
    echo "The data needs about $((needed / 1048576 + 1)) MiB, but maxmemory is $((limit / 1048576)) MiB, so the policy $(field maxmemory_policy) would lose keys. Raise maxmemory."
  elif ! { remote del "$probe" && remote scan 0 && remote time && remote echo 1 && remote select 0; } >/dev/null 2>errors; then
    echo "The server rejects a command: $(cause). It must accept DEL, SCAN, TIME, ECHO and SELECT."
  # A key that expired in 1970 is checked but not stored.
  elif ! temporary eval "$encode"' redis.call("SET", KEYS[1], 1)
      local payload = redis.call("DUMP", KEYS[1])
      redis.call("DEL", KEYS[1])
      return encode("RESTORE", KEYS[1], "1", payload, "ABSTTL")' 1 "$probe" | remote --pipe >/dev/null 2>errors; then
    # A full server has room once it is erased, but does not look at the payload.
    if grep -q ^OOM errors && printf '%s\n' "$(image_version)" "$version" | sort -CV; then return; fi
    case $(cause) in
      OOM* | *"payload version"*) echo "Redis $version does not accept data from the image's Redis $(image_version). Set the parameter image to the server's version." ;;
      *) echo "The server rejects RESTORE: $(cause). Allow it for all keys." ;;
    esac
  fi
}

accepts_functions() {
  libraries remote >/dev/null 2>errors || return
  remote function restore invalid &>errors || grep -qiE '^OOM|payload' errors
}
