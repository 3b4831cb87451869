#!/bin/sh
# Defines "restore", which replaces the data of the remote server with ./dump.
# A running server cannot load a dump, so a temporary server turns it into RESTORE commands.
# shellcheck shell=dash
. "${0%/*}/redis-common.sh"
image_flag=", and run again with --parameter image=IMAGE"

# Lua that encodes a command for "redis-cli --pipe".
encode='local function encode(...)
  local out = { "*" .. select("#", ...) }
  for _, word in ipairs({ ... }) do out[#out + 1] = "$" .. #word; out[#out + 1] = word end
  return table.concat(out, "\r\n") .. "\r\n"
end'

# Runs Lua for each key, a page at a time, and prints the lines that it emits.
each_key() { # SERVER LUA
  local all database cursor
  all=$(databases "$1") || return
  for database in $all; do
    cursor=0
    while :; do
      "$1" eval "$encode"'
        local call, database, out = redis.call, ARGV[1], {}
        local function emit(line) out[#out + 1] = line end
        local function text(reply) return type(reply) == "number" and string.format("%.0f", reply) or reply.ok or reply end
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
        local seen = { string = true, list = true, set = true, zset = true, hash = true, stream = true }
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

# One value of each module type in a page, which expired in 1970.
as_sample='local kind = call("TYPE", key).ok
  if not seen[kind] then
    seen[kind] = true
    local payload = call("DUMP", key)
    if payload then emit(encode("RESTORE", ARGV[3], "1", payload, "ABSTTL")) end
  end'

# DUMP leaves out the compaction rules of a time series.
as_rules='if call("TYPE", key).ok == "TSDB-TYPE" then
    local info = call("TS.INFO", key)
    for at = 1, #info, 2 do
      for _, rule in ipairs(text(info[at]) == "rules" and info[at + 1] or {}) do
        emit(encode("SELECT", database))
        emit(encode("TS.CREATERULE", key, text(rule[1]), "AGGREGATION", text(rule[3]), text(rule[2]), text(rule[4] or 0)))
      end
    end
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
setting() { remote config get "$1" >value 2>/dev/null && [ -s value ] && sed -n 2p value; }

# Checks that the target can read the values of modules, and adds to "commands" what those values leave out.
prepare_modules() {
  local missing
  [ -n "$(modules_only_in loaded /dev/null)" ] || return 0
  { each_key temporary "$as_sample" >samples && { [ ! -s samples ] || each_key temporary "$as_rules" >>commands; }; } 2>errors ||
    fail "The keys cannot be prepared: $(cause). Check the pod's memory and disk."
  if [ -s samples ] && ! remote --pipe --pipe-timeout 0 <samples >/dev/null 2>errors; then
    missing=$(modules_only_in loaded info)
    # A full server does not look at the payload.
    if grep -q ^OOM errors && [ -z "$missing" ]; then return; fi
    fail "The target rejects the Backup's module data: $(cause). Load the module, in the image's version or later.${missing:+ The target lacks: $missing.}"
  fi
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
  options=$(remote config get '*' 2>/dev/null |
    sed -nE '/^((hash|zset)-max-ziplist-[a-z]+|set-max-intset-entries|list-compress-depth)$/{s/^/--/; N; p;}')
  # shellcheck disable=SC2086
  start temporary dump $options
  temporary info >loaded
  reason=$(obstacle $(($(number used_memory loaded) - $(number used_memory_startup loaded))))
  [ -z "$reason" ] || fail "$reason"
  last=$(databases temporary | tail -n 1)
  remote select "${last:-0}" >/dev/null 2>errors || fail "The Backup uses database $last: $(cause). Raise the setting databases."

  if [ -n "$(field number_of_libraries loaded)" ]; then
    libraries temporary >libraries.expected
    if [ -s libraries.expected ] || { [ "$mode" = exact ] && [ "$(number number_of_libraries)" -gt 0 ]; }; then
      accepts_functions || fail "The functions cannot be restored: $(cause). Allow FUNCTION LIST and FUNCTION RESTORE."
      temporary -D '' function dump >functions
    fi
  fi

  reader=remote
  if ! runs_digest >/dev/null 2>errors; then
    reader=temporary
    reason=$(cause)
    { snapshot snapshot && $program-check-rdb snapshot; } >&2 ||
      fail "The result could not be compared: $reason. Allow EVAL and the read commands, or SYNC."
    rm snapshot
  fi
  limit=$(setting proto-max-bulk-len) || limit=
  { each_key temporary "local limit = ${limit:-536870912} $as_command" >commands && each_key temporary "$as_digest" >expected; } 2>errors ||
    fail "The keys cannot be prepared: $(cause). Check that limit, and the pod's memory and disk."
  prepare_modules
  create_probe 60000 >marker
  stop temporary
  if [ -n "$bundled" ]; then
    $program-check-rdb dump >report
    state=$(outside_keys)
  fi
}

# Deletes the keys one by one. redis-cli quotes their names, and the server accepts 64 KiB in a quoted command.
delete_keys() {
  local all database
  all=$(databases remote) || return
  for database in $all; do
    remote -n "$database" --no-raw --scan >names || return
    awk 'length($0) < 60000 { print "DEL " $0 }' names | remote -n "$database" --pipe --pipe-timeout 0 || return
    awk 'length($0) >= 60000 { print "DEL " $0 }' names | remote -n "$database" >/dev/null || return
  done
}

# Also sets "snapshots" to on, off or unknown.
erase() {
  local rules
  if rules=$(setting save); then snapshots=${rules:+on}; else snapshots=unknown && sleep 1; fi
  : "${snapshots:=off}"
  remote info modules >before && remote info persistence >>before || return
  # FLUSHALL also drops search indexes, which a restore cannot create again.
  if [ -n "$state" ] || [ "$(number search_number_of_indexes before)" -gt 0 ] || ! remote flushall async >/dev/null 2>&1; then
    delete_keys || return
  elif [ "$snapshots" = unknown ]; then
    # FLUSHALL writes a snapshot only if the server has rules for them. Its time has a resolution of one second.
    remote info persistence >after || return
    [ "$(field rdb_last_save_time after)" = "$(field rdb_last_save_time before)" ] || snapshots=on
  fi
  # Memory that is still being freed counts towards maxmemory.
  while remote info memory | grep -q '^lazyfree_pending_objects:[1-9]'; do sleep 0.1; done
}

compare() {
  local now file missing extra
  if [ "$reader" = temporary ]; then
    snapshot snapshot || fail "The target sent no snapshot for the comparison. Restore again."
    start temporary snapshot
  fi
  { each_key "$reader" "$as_digest" >arrived && remote time >clocks && $reader time >>clocks; } 2>errors ||
    fail "The result cannot be read: $(cause). Restore again."
  stop temporary
  # Keys that have expired by now may be missing on either side.
  now=$(awk 'NR % 2 { seconds = $1; next } { printf "%.0f\n", seconds * 1000 + $1 / 1000 }' clocks | sort -n | tail -n 1)
  for file in expected arrived; do
    awk -v now="$now" '$1 == 0 || $1 > now' $file >live
    sort -u -T . live >$file
  done
  sort -u -T . expected arrived >both
  missing=$(($(wc -l <both) - $(wc -l <arrived)))
  extra=$(($(wc -l <both) - $(wc -l <expected)))
  [ $missing = 0 ] ||
    fail "$missing of $(wc -l <expected) keys are missing or different. Stop all writers, check maxmemory (policy $(field maxmemory_policy)) and restore again."
  [ $extra = 0 ] || fail "The target has $extra keys that are not in the Backup. Stop all writers and restore again."
  if [ -f functions ]; then
    libraries remote >libraries.arrived 2>errors || fail "The functions cannot be read: $(cause). Restore again."
    [ -z "$(sort libraries.expected libraries.arrived libraries.arrived | uniq -u)" ] || fail "Functions are missing or different. Restore again."
  fi
}

# Sets "state" to the names of the module data that it did not copy.
restore() {
  local mode="${REQUESTED_RESTORE_MODE:-${RESTORE_MODE:-${DEFAULT_RESTORE_MODE:-merge}}}" policy=replace reader
  [ "$mode" != exact ] || policy=flush
  state=
  stage "The target was not changed."
  prepare
  stage "The target was changed: its previous data is gone."
  erase 2>errors || fail "Erasing the target failed: $(cause). Fix that and restore again."
  remote --pipe --pipe-timeout 0 <commands 2>errors || fail "Copying the keys failed: $(cause). Fix that and restore again."
  if [ -f functions ]; then
    {
      printf '*4\r\n' && bulk function && bulk restore
      printf '$%d\r\n' "$(wc -c <functions)" && cat functions && printf '\r\n'
      bulk $policy
    } | remote --pipe 2>errors || fail "Copying the functions failed: $(cause). Fix that and restore again."
  fi
  compare
}
