#!/bin/sh
# Shared by the Redis containers. They run in dash, bash and BusyBox, so a pipeline has only its last command's status.
# shellcheck shell=dash
set -eu
. "${0%/*}/connection.sh"
. "${0%/*}/redis-session.sh"
. "${0%/*}/redis-tls.sh"
export LC_ALL=C
[ -z "${VALKEYCLI_AUTH:-}" ] || export REDISCLI_AUTH="$VALKEYCLI_AUTH"
unset VALKEYCLI_AUTH
[ -n "${REDISCLI_AUTH:-}" ] || unset REDISCLI_AUTH
log=${TERMINATION_LOG:-/dev/termination-log}
outcome='' undo=:
probe=minutehand-probe-$(od -An -N8 -tx1 /dev/urandom | tr -d ' ')
# A database with this key holds only a restore's working copy.
SCRATCH=minutehand-restore-scratch
USE_PRIMARY="Set REDIS_HOST to the primary in the application's restore Secret, or pass --parameter service."

one_line() { printf %s "$1" | tr '\n' ' '; }
fail() { # MESSAGE [EXIT_CODE]
  local action="$undo"
  undo=:
  $action || true
  printf '%.500s%s\n' "$(one_line "$1")" "$outcome" | tee "$log" >&2
  exit "${2:-1}"
}
warn() { printf 'warning: %s\n' "$(one_line "$1")" | tee -a "$log" >&2; }
cause() { tr -d '\r' <errors | sed -n '/./{s/, with args beginning.*//; s/\.$//; p; q;}' | cut -c -200; }

if command -v valkey-server >/dev/null; then program=valkey product=Valkey; else program=redis product=Redis; fi
server=$(command -v $program-server) ||
  fail "The image has neither redis-server nor valkey-server. Set the BackupClass parameter image to the server's image."
version=$("$server" --version | sed 's/.* v=\([0-9.]*\).*/\1/')

# Variables from the restore Secret win.
find_server() {
  if has_own_secret; then
    [ -z "${REDIS_HOST:-}" ] || choose_tls
    return 0
  fi
  find_login
  REDIS_HOST=${REDIS_HOST:-$DB_HOST} REDIS_PORT=${REDIS_PORT:-$DB_PORT} REDIS_USER=${REDIS_USER:-$DB_USER}
  [ -z "$DB_PASSWORD" ] || export REDISCLI_AUTH="${REDISCLI_AUTH:-$DB_PASSWORD}"
  if [ "$REDIS_HOST" = "$DB_HOST" ] && find_primary_pod is_primary_at; then
    REDIS_HOST=$DB_HOST REDIS_PORT=$DB_PORT
  fi
  choose_tls
  # The official image ignores REDIS_PASSWORD, so a workload can name a password that its server does not have.
  if [ -n "${REDISCLI_AUTH:-}" ] && remote ping 2>&1 | grep -q 'without any password configured'; then
    unset REDISCLI_AUTH
  fi
}
reports_master() { choose_tls && remote info replication | grep -q '^role:master'; }
# The subshell keeps a failure from ending the script.
is_primary_at() (REDIS_HOST=$1 REDIS_PORT=$2 log=/dev/null reports_master) # HOST PORT
# shellcheck disable=SC2086
remote() { $program-cli -e $tls -h "${REDIS_HOST:-}" -p "${REDIS_PORT:-6379}" ${REDIS_USER:+--user "$REDIS_USER"} "$@"; }
in_pod() { env -u REDISCLI_AUTH $program-cli -e -s "$@"; } # SOCKET COMMAND...
temporary() { in_pod temporary.sock "$@"; }
field() { sed -n "s/^$1://p" "${2:-info}" | tr -d '\r'; } # NAME [FILE]
number() { field "$@" | grep . || echo 0; }
databases() { "$1" info keyspace >in-use && sed -n 's/^db\([0-9]*\):.*/\1/p' in-use; }
scratch_databases() { # SERVER
  local each
  for each in $(databases "$1"); do [ "$("$1" -n "$each" exists $SCRATCH 2>&1)" != 1 ] || echo "$each"; done
}
# Filters lines of names and values, and prints the server options that decide how much memory the data needs.
encodings() { sed -nE '/^((hash|zset)-max-ziplist-[a-z]+|set-max-intset-entries|list-compress-depth'"$1"')$/{s/^/--/; N; /\n[-a-z0-9]+$/p;}'; } # |OTHER_NAME...
setting() { remote config get "$1" >value 2>/dev/null && [ -s value ] && sed -n 2p value; }
advice() { if grep -qE 'NOAUTH|WRONGPASS|AUTH failed|ERR AUTH' errors; then login_advice; else echo "$1"; fi; } # UNLESS_LOGIN_FAILED
libraries() { "$1" --no-raw function list withcode >listed && sed -n 's/^[ 0-9)]*"#!/#!/p' listed | sort -u; }
# Prints the modules that one INFO lists and another does not. Valkey lists its Lua engine as a module.
modules_only_in() { # FILE OTHER_FILE
  for file in "$1" "$2" "$2"; do field module "$file"; done | sed '/^name=lua,/d; s/^name=//; s/,.*//' | sort | uniq -u | xargs
}
bulk() { printf '$%d\r\n%s\r\n' "$(printf %s "$1" | wc -c)" "$1"; }

launch() { # NAME RDB_FILE [OPTION...]
  local name="$1" file="$2"
  shift 2
  "$server" --port 0 --unixsocket "$name.sock" --dbfilename "$file" --save "" --databases 1024 "$@" >"$name.log" 2>&1 &
  echo $! >"$name.pid"
  until in_pod "$name.sock" dbsize >/dev/null 2>&1; do
    if ! kill -0 $! 2>/dev/null; then
      rm "$name.pid"
      cat "$name.log" >&2
      sed -nE '/WARNING|Server initialized|oO0|Redis version|Configuration loaded| # </d; s/^[0-9]*:[A-Z] [^#]* # (.* -> )?//p' "$name.log" >errors
      return 1
    fi
    sleep 0.02
  done
}
stop() {
  local pid
  read -r pid <"$1.pid" || return 0
  rm "$1.pid"
  kill -9 "$pid" || true
  wait "$pid" || true
} 2>/dev/null
stop_all() { for file in *.pid; do stop "${file%.pid}"; done; }
trap stop_all EXIT
trap 'exit 143' TERM

# The entry points of redis:8 and valkey-bundle load these modules. A pod's command replaces the entry point.
bundled=
for file in "${server%/bin/*}"/lib/redis/modules/*.so /usr/lib/valkey/*.so; do
  if [ -f "$file" ] && launch trial none --loadmodule "$file"; then bundled="$bundled --loadmodule $file"; fi
  stop trial
done
# shellcheck disable=SC2086
try_start() { launch "$@" $bundled; }
start() {
  try_start "$@" ||
    fail "$product $version cannot load the dump: $(cause). Check the pod's memory, or use another Backup. If the dump needs another version or a module: $(use_image "an image that has it")"
}
use_image() { echo "Set the BackupClass parameter image to $1${image_flag:-}."; }

has_relay() {
  if [ -n "$tls" ]; then command -v openssl; else command -v bash || command -v nc; fi
} >/dev/null
# Relays standard input and output to the server. Debian has bash, and Alpine has nc.
connect() {
  [ -z "$tls" ] || connect_with_tls "$@"
  # shellcheck disable=SC2016
  ! command -v bash >/dev/null || exec bash -c 'exec 3<>"/dev/tcp/$1/$2" || exit; cat <&0 >&3 & exec cat <&3' connect "$@"
  exec nc "$@"
}
ask() {
  { printf '*%d\r\n' $# && for word; do bulk "$word"; done; } >&3
  # The server sends empty lines while it prepares a snapshot.
  reply=
  while [ -z "$reply" ]; do read -r reply || { echo "The server closed the connection" >&2 && exit 1; }; done
  reply=${reply%?}
  case $1$reply in REPLCONF*) ;; "$1"-*) printf '%s\n' "${reply#-}" >&2 && exit 1 ;; esac
}
receive() ( # FILE
  trap '' PIPE
  [ -z "${REDISCLI_AUTH:-}" ] || ask AUTH ${REDIS_USER:+"$REDIS_USER"} "$REDISCLI_AUTH"
  ask REPLCONF rdb-only 1 capa eof
  ask REPLCONF version "$version"
  ask SYNC
  case $reply in
    ?EOF:*) cat >"$1" && [ "$(tail -c 40 "$1")" = "${reply#?EOF:}" ] && truncate -s $(($(wc -c <"$1") - 40)) "$1" ;;
    *) head -c "${reply#?}" >"$1" && [ "$(wc -c <"$1")" = "${reply#?}" ] ;;
  esac || { echo "The transfer ended early" >&2 && exit 1; }
)
# Valkey 9 uses the RDB format of Redis 7.2, which has no hash field expiry, unless the client announces its version.
# "valkey-cli --rdb" does not announce it.
snapshot() { # FILE
  local status=0
  if [ $program = redis ] || ! has_relay; then
    remote --rdb "$1" || status=$?
  else
    mkfifo requests replies
    connect "$REDIS_HOST" "${REDIS_PORT:-6379}" <requests >replies &
    echo $! >relay.pid
    receive "$1" 3>requests <replies || status=$?
    stop relay
    rm requests replies
  fi 2>transfer
  cat transfer >&2
  sed -E '/^(sending )?REPLCONF|^SYNC sent/d' transfer >errors
  return $status
}

records() { sed -nE 's/^\[offset ([0-9]+)\] MODULE AUX for: /\1 /p' "$1"; } # REPORT
bytes() { tail -c +$(($2 + 1)) "$1" | head -c "$3" | sha256sum; }           # FILE OFFSET COUNT
# Prints the names of the module data that ./dump holds outside keys, such as search indexes. RESTORE cannot carry it.
# Some modules write such a record even without data, so this leaves out those that an empty server writes too.
# It needs the output of redis-check-rdb in ./report.
outside_keys() {
  local offset name from same to
  [ -n "$(records report)" ] || return 0
  start empty empty.rdb
  in_pod empty.sock save >/dev/null
  stop empty
  $program-check-rdb empty.rdb >empty.report
  # An offset follows a header of 12 bytes, and the file ends with 9 bytes. This prints "START NAME END".
  records empty.report | awk -v size="$(wc -c <empty.rdb)" '
    NR > 1 { print last, $1 - 12 } { last = $0 } END { if (NR) print last, size - 9 }' >empty.records
  records report | while read -r offset name; do
    while read -r from same to; do
      [ "$same $(bytes empty.rdb "$from" $((to - from)))" != "$name $(bytes dump "$offset" $((to - from)))" ] || continue 2
    done <empty.records
    echo "$name"
  done | sort -u | xargs
}

# Prints a command that creates the key $probe, in the format of the image's version.
create_probe() { # TTL [ABSTTL]
  temporary set "$probe" 1 >/dev/null
  printf 'RESTORE %s %s %s %s\n' "$probe" "$1" "$(temporary --no-raw dump "$probe")" "${2:-}"
  temporary del "$probe" >/dev/null
}

minor() { echo "$1" | awk -F . '{ print $1 * 1000 + $2 }'; }
# Prints why the remote server cannot take a restore, if there is a reason. It changes no data.
# It needs the server's INFO in ./info, and a temporary server.
obstacle() { # BYTES_OF_DATA
  local limit needed theirs comparable
  limit=$(number maxmemory)
  # Valkey always reports redis_version 7.2.4, the last version whose format both products read.
  theirs=$(field valkey_version | sed 's/^/Valkey /' | grep .) || theirs="Redis $(field redis_version)"
  comparable=$(field ${program}_version | grep .) || comparable=7.2
  # The margin is for client buffers and for hash tables while they grow.
  needed=$(($1 * 11 / 10 + $(number used_memory_startup) + 1048576))
  [ "$(field repl_backlog_active)" != 1 ] || needed=$((needed + $(number repl_backlog_size)))
  if [ "$(field cluster_enabled)" = 1 ]; then
    echo "The server is a node of a Redis Cluster and holds only its own slots. Use a standalone server."
  elif ! is_alone; then
    echo "The address leads to several servers. $USE_PRIMARY"
  elif [ "$(field role)" != master ]; then
    echo "The server is a replica. $USE_PRIMARY"
  elif [ "$limit" -gt 0 ] && [ $needed -gt "$limit" ]; then
    echo "The data needs about $((needed / 1048576 + 1)) MiB, but maxmemory is $((limit / 1048576)) MiB, so the policy $(field maxmemory_policy) would lose keys. Raise maxmemory."
  elif ! { remote del "$probe" && remote scan 0 && remote time && remote echo 1 && remote select 0; } >/dev/null 2>errors; then
    printf '%s\n' "The server rejects a command: $(cause). It must accept DEL, SCAN, TIME, ECHO and SELECT."
  # A key that expired in 1970 is checked but not stored.
  elif ! create_probe 1 ABSTTL | remote --pipe >/dev/null 2>errors; then
    # A full server has room once it is erased, but does not look at the payload.
    if grep -q ^OOM errors && [ "$(minor "$version")" -le "$(minor "$comparable")" ]; then return; fi
    case $(cause) in
      OOM* | *"payload version"*) echo "$theirs does not accept data from the image's $product $version. $(use_image "the server's image")" ;;
      *) printf '%s\n' "The server rejects RESTORE: $(cause). Allow it for all keys." ;;
    esac
  fi
}

accepts_functions() {
  libraries remote >/dev/null 2>errors || return
  remote function restore invalid >errors 2>&1 || grep -qiE '^OOM|payload' errors
}
