#!/bin/bash
# Defines "restore", which replaces the data of the remote server with ./dump.
# A running server cannot load a dump, so a temporary server turns it into RESTORE commands.
. "${0%/*}/redis-common.sh"

# Runs Lua for each key, a page at a time, and prints the lines that it emits.
each_key() { # SERVER LUA
  local all database cursor
  all=$(databases "$1") || return
  for database in $all; do
    cursor=0
    while :; do
      "$1" eval "$encode"'
        local call, database, out = redis.call, ARGV[1], {}
        local function emit(text) out[#out + 1] = text end
        local function now() local time = call("TIME") return time[1] * 1000 + math.floor(time[2] / 1000) end
        local absolute = type(redis.pcall("PEXPIRETIME", "")) == "number"
        local field_expiry = not redis.pcall("HPEXPIRETIME", ARGV[3], "FIELDS", 1, "").err
        -- In milliseconds since 1970, or 0 for none.
        local function expiry(key)
          if absolute then return math.max(call("PEXPIRETIME", key), 0) end
          while true do
            local before, left = now(), call("PTTL", key)
            if left < 0 then return 0 elseif now() == before then return before + left end
          end
        end
        call("SELECT", database)
        local page = call("SCAN", ARGV[2], "COUNT", 1000)
        emit(page[1])
        for _, key in ipairs(page[2]) do '"$2"' end
        return out' 0 "$database" "$cursor" "$probe" >page || return
      read -r cursor <page && tail -n +2 page || return
      [ "$cursor" != 0 ] || break
    done
  done
}

as_command='local payload = call("DUMP", key)
  if payload then
    if #payload > limit then return redis.error_reply("a value is larger than the proto-max-bulk-len of the target") end
    if #out == 1 then emit(encode("SELECT", database)) end
    emit(encode("RESTORE", key, string.format("%.0f", expiry(key)), payload, "REPLACE", "ABSTTL"))
  end'

# Emits "EXPIRY DIGEST". DUMP depends on the encoding and the hash seed, so this sums the hashes of the elements.
as_digest='local kind, ends, sum, count = call("TYPE", key).ok, expiry(key), 0, 0
  local function hash(...) return redis.sha1hex(cmsgpack.pack(...)) end
  local function add(...) sum = (sum + tonumber(hash(...):sub(1, 13), 16)) % 2 ^ 52; count = count + 1 end
  local function line(at, ...) emit(string.format("%.0f ", at) .. hash(database, key, kind, ends, ...)) end
  local function named(list) local map = {} for i = 1, #list, 2 do map[list[i]] = list[i + 1] end return map end
  if kind == "string" then add(call("GET", key))
  elseif kind == "list" then
    for at = 0, call("LLEN", key) - 1, 1000 do add(at, call("LRANGE", key, at, at + 999)) end
  elseif kind == "zset" then
    for at = 0, call("ZCARD", key) - 1, 1000 do
      for member, score in pairs(named(call("ZRANGE", key, at, at + 999, "WITHSCORES"))) do add(member, tonumber(score)) end
    end
  elseif kind == "set" then
    local part = { "0" }
    repeat
      part = call("SSCAN", key, part[1], "COUNT", 1000)
      for _, member in ipairs(part[2]) do add(member) end
    until part[1] == "0"
  elseif kind == "hash" then
    local part = { "0" }
    repeat
      part = call("HSCAN", key, part[1], "COUNT", 1000)
      for name, value in pairs(named(part[2])) do
        -- A field with its own expiry gets its own line.
        local at = field_expiry and call("HPEXPIRETIME", key, "FIELDS", 1, name)[1] or -1
        if at == -1 then add(name, value)
        elseif at > 0 then line(ends > 0 and math.min(at, ends) or at, at, name, value) end
      end
    until part[1] == "0"
  elseif kind == "stream" then
    add(named(call("XINFO", "STREAM", key))["last-generated-id"])
    for _, list in ipairs(call("XINFO", "GROUPS", key)) do
      local group = named(list)
      add(group.name, group.consumers, group.pending, group["last-delivered-id"])
    end
    local from = "-"
    repeat
      local entries = call("XRANGE", key, from, "+", "COUNT", 1000)
      add(entries)
      from = entries[1000] and "(" .. entries[1000][1]
    until not from
  elseif kind ~= "none" then add(kind) end
  if count > 0 then line(ends, count, sum) end'

runs_digest() {
  remote eval 'for command in string.gmatch(ARGV[1], "[^,]+") do
      local words = {}
      for word in string.gmatch(command, "%S+") do words[#words + 1] = word == "_" and KEYS[1] or word end
      local reply = redis.pcall(unpack(words))
      if type(reply) == "table" and reply.err and not reply.err:find("no such key") then return reply end
    end' 1 "$probe" \
    'TYPE _,PTTL _,GET _,LLEN _,LRANGE _ 0 0,ZCARD _,ZRANGE _ 0 0,SSCAN _ 0,HSCAN _ 0,XRANGE _ - +,XINFO STREAM _,XINFO GROUPS _'
}

throwaway=false
# The message stays in the termination log if the container is killed.
stage() {
  $throwaway || outcome=" $1"
  echo "The restore stopped early; check the pod's log and its memory limit.$outcome" >"$log"
}

# Checks the target, and writes the files "commands", "expected" and "functions".
prepare() {
  local options reason last limit
  case $mode in merge | exact) ;; *) fail "The restore mode '$mode' is unknown. Use exact or merge." ;; esac
  [ -s dump ] || fail "The dump is missing or empty. Use another Backup."
  remote INFO >info 2>errors || true
  if [ -z "$(field role)" ]; then
    cat info >>errors
    fail "Cannot read INFO from the target: $(cause). Check the application's Secret, and that INFO is allowed."
  fi
  # With the target's encodings, the temporary server needs as much memory as the target will.
  mapfile -t options < <(remote config get '*' 2>/dev/null | paste - - |
    sed -nE 's/^((hash|zset)-max-ziplist-[a-z]+|set-max-intset-entries|list-compress-depth)\t/--\1\n/p')
  start temporary dump "${options[@]}"
  temporary info >loaded
  reason=$(obstacle $(($(field used_memory loaded) - $(field used_memory_startup loaded))))
  [ -z "$reason" ] || fail "$reason"
  last=$(databases temporary | tail -n 1)
  remote select "${last:-0}" >/dev/null 2>errors || fail "The Backup uses database $last: $(cause). Raise the setting databases."

  if [ -n "$(field number_of_libraries loaded)" ]; then
    libraries temporary >libraries.expected
    if [ -s libraries.expected ] || [[ $mode = exact && $(field number_of_libraries) = [1-9]* ]]; then
      accepts_functions || fail "The functions cannot be restored: $(cause). Allow FUNCTION LIST and FUNCTION RESTORE."
      temporary function dump | head -c -1 >functions
    fi
  fi

  reader=remote
  if ! runs_digest >/dev/null 2>errors; then
    reader=temporary
    { remote --rdb snapshot && redis-check-rdb snapshot; } >&2 ||
      fail "The result could not be compared: $(cause). Allow EVAL and the read commands, or SYNC."
    rm snapshot
  fi
  limit=$(remote config get proto-max-bulk-len 2>/dev/null | tail -n 1) || limit=
  { each_key temporary "local limit = ${limit:-536870912} $as_command" >commands && each_key temporary "$as_digest" >expected; } 2>errors ||
    fail "The keys cannot be prepared: $(cause). Check that limit, and the pod's memory and disk."
  stop temporary
}

erase() {
  local all database
  if ! remote flushall async &>/dev/null; then
    all=$(databases remote) || return
    for database in $all; do
      remote -n "$database" --no-raw --scan | sed 's/^/DEL /' | remote -n "$database" --pipe --pipe-timeout 0 || return
    done
  fi
  # Memory that is still being freed counts towards maxmemory.
  while [[ $(remote info memory) = *lazyfree_pending_objects:[1-9]* ]]; do sleep 0.1; done
}

compare() {
  local now file missing extra
  if [ "$reader" = temporary ]; then
    remote --rdb snapshot || fail "The target sent no snapshot for the comparison. Restore again."
    start temporary snapshot
  fi
  each_key "$reader" "$as_digest" >arrived 2>errors || fail "The result cannot be read: $(cause). Restore again."
  # Keys that have expired by now may be missing on either side.
  now=$({ remote time && $reader time; } | awk 'NR % 2 { seconds = $1; next } { printf "%.0f\n", seconds * 1000 + $1 / 1000 }' | sort -n | tail -n 1)
  for file in expected arrived; do awk -v now="$now" '$1 == 0 || $1 > now' $file | sort -u -T . >$file.live; done
  missing=$(comm -23 expected.live arrived.live | wc -l)
  extra=$(comm -13 expected.live arrived.live | wc -l)
  ((missing == 0)) ||
    fail "$missing of $(wc -l <expected.live) keys are missing or different. Stop all writers, check maxmemory (policy $(field maxmemory_policy)) and restore again."
  ((extra == 0)) || fail "The target has $extra keys that are not in the Backup. Stop all writers and restore again."
  if [ -f functions ]; then
    libraries remote >libraries.arrived
    [ -z "$(comm -23 libraries.expected libraries.arrived)" ] || fail "Functions are missing or different. Restore again."
  fi
}

restore() {
  local mode=${RESTORE_MODE:-${DEFAULT_RESTORE_MODE:-merge}} policy=replace reader
  [ "$mode" != exact ] || policy=flush
  stage "The target was not changed."
  prepare
  stage "The target was changed: its previous data is gone."
  erase 2>errors || fail "Erasing the target failed: $(cause). Fix that and restore again."
  remote --pipe --pipe-timeout 0 <commands 2>errors || fail "Copying the keys failed: $(cause). Fix that and restore again."
  if [ -f functions ]; then
    {
      printf '*4\r\n'
      printf '$%d\r\n%s\r\n' 8 function 7 restore
      printf '$%d\r\n' "$(wc -c <functions)"
      cat functions
      printf '\r\n$%d\r\n%s\r\n' ${#policy} $policy
    } | remote --pipe 2>errors || fail "Copying the functions failed: $(cause). Fix that and restore again."
  fi
  compare
  : >"$log"
}
