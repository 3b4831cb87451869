#!/bin/sh
# Prepares ./dump for the remote server, and compares the result. Shared by restores and their tests.
# A running server cannot load a dump, so a temporary server turns it into RESTORE commands.
# shellcheck shell=dash disable=SC2034
. "${0%/*}/redis-common.sh"
image_flag=", and run again with --parameter image=IMAGE"

# Lua that encodes a command for "redis-cli --pipe".
encode='local function encode(...)
  local out = { "*" .. select("#", ...) }
  for _, word in ipairs({ ... }) do out[#out + 1] = "$" .. #word; out[#out + 1] = word end
  return table.concat(out, "\r\n") .. "\r\n"
end'

# Runs Lua for each key, a page at a time, and prints the lines that it emits.
each_key() { # SERVER LUA [DATABASES]
  local all="${3:-}" database cursor
  [ -n "$all" ] || all=$(databases "$1") || return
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
        for _, key in ipairs(page[2]) do if key ~= ARGV[4] then '"$2"' end end
        return out' 0 "$database" "$cursor" "$probe" $SCRATCH >page || return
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
    'TYPE _,DUMP _,PTTL _,GET _,LLEN _,LRANGE _ 0 0,ZCARD _,ZRANGE _ 0 0,SSCAN _ 0,HSCAN _ 0,XRANGE _ - +,XINFO STREAM _,XINFO GROUPS _'
}

# The message stays in the termination log if the container is killed.
stage() {
  outcome=${1:+ $1}
  echo "The restore was interrupted; check the pod's log and its memory limit.$outcome" >"$log"
}
data_memory() { echo $(($(number used_memory "$1") - $(number used_memory_startup "$1"))); } # INFO_FILE
# Prints the command that gives a server the functions of this one.
copy_functions() { # SERVER POLICY
  "$1" -D '' function dump >payload || return
  printf '*4\r\n' && bulk function && bulk restore
  printf '$%d\r\n' "$(wc -c <payload)" && cat payload && printf '\r\n'
  bulk "$2"
}

# Checks that the target can read the values of modules, and adds to "commands" what those values leave out.
prepare_modules() {
  local missing
  [ -n "$(modules_only_in loaded /dev/null)" ] || return 0
  { each_key temporary "$as_sample" >samples && { [ ! -s samples ] || each_key temporary "$as_rules" >>commands; }; } 2>errors ||
    fail "The keys cannot be prepared: $(cause). Check the pod's memory and disk."
  if [ -s samples ] && ! send <samples >/dev/null; then
    missing=$(modules_only_in loaded info)
    # A full server does not look at the payload.
    if grep -q ^OOM errors && [ -z "$missing" ]; then return; fi
    fail "The target rejects the Backup's module data: $(cause). Load the module, in the image's version or later.${missing:+ The target lacks: $missing.}"
  fi
}

# Loads the dump into the temporary server, checks the target, and writes the file "functions".
# Sets "state" to the names of the module data that cannot be copied.
check_target() {
  local mode="${REQUESTED_RESTORE_MODE:-${RESTORE_MODE:-${DEFAULT_RESTORE_MODE:-merge}}}" policy options reason last database
  case $mode in merge) policy=replace ;; exact) policy=flush ;; *) fail "The restore mode '$mode' is unknown. Use exact or merge." ;; esac
  [ -s dump ] || fail "The dump is missing or empty. Use another Backup."
  remote INFO >info 2>errors || true
  if [ -z "$(field role)" ]; then
    cat info >>errors
    fail "Cannot read INFO from the target: $(cause). $(advice "Check the server's address, and that INFO is allowed.")"
  fi
  # With the target's encodings, the temporary server needs as much memory as the target will.
  options=$(remote config get '*' 2>/dev/null | encodings '')
  # shellcheck disable=SC2086
  start temporary dump $options
  for database in $(scratch_databases temporary); do temporary -n "$database" flushdb sync >/dev/null; done
  temporary info >loaded
  reason=$(obstacle "$(data_memory loaded)")
  [ -z "$reason" ] || fail "$reason"
  last=$(databases temporary | tail -n 1)
  remote select "${last:-0}" >/dev/null 2>errors || fail "The Backup uses database $last: $(cause). Raise the setting databases."

  : >functions
  if [ -n "$(field number_of_libraries loaded)" ]; then
    libraries temporary >libraries.expected
    if [ -s libraries.expected ] || { [ "$mode" = exact ] && [ "$(number number_of_libraries)" -gt 0 ]; }; then
      accepts_functions || fail "The functions cannot be restored: $(cause). Allow FUNCTION LIST and FUNCTION RESTORE."
      copy_functions temporary $policy >functions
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
  create_probe 0 | sed "s/$probe/$SCRATCH/" >mark-scratch
  create_probe 60000 >marker
  state=
  if [ -n "$bundled" ]; then
    $program-check-rdb dump >report
    state=$(outside_keys)
  fi
}

# Turns the temporary server's keys into the files "commands" and "expected".
prepare() {
  local limit
  limit=$(setting proto-max-bulk-len) || limit=
  as_command="local limit = ${limit:-536870912} $as_command"
  { each_key temporary "$as_command" >commands && each_key temporary "$as_digest" >expected; } 2>errors ||
    fail "The keys cannot be prepared: $(cause). Check that limit, and the pod's memory and disk."
  prepare_modules
  stop temporary
}

# Makes the target's keys readable through "$reader".
open_target() { stop temporary && { [ "$reader" = remote ] || { snapshot snapshot && try_start temporary snapshot; }; }; }

# These two set "difference" when they fail.
has_keys() { # DIGEST_FILE [DATABASES]
  local now file missing extra
  if ! open_target || ! { each_key "$reader" "$as_digest" "${2:-}" >arrived && remote time >clocks && $reader time >>clocks; } 2>errors; then
    difference="The result cannot be read: $(cause). Restore again."
    return 1
  fi
  stop temporary
  difference="The result cannot be confirmed, because another server has answered. $USE_PRIMARY"
  is_alone || return
  difference="The result cannot be compared. Check the pod's disk."
  # Keys that have expired by now may be missing on either side.
  now=$(awk 'NR % 2 { seconds = $1; next } { printf "%.0f\n", seconds * 1000 + $1 / 1000 }' clocks | sort -n | tail -n 1)
  for file in "$1" arrived; do
    awk -v now="$now" '$1 == 0 || $1 > now' "$file" >live && sort -u -T . live >"$file" || return
  done
  sort -u -T . "$1" arrived >both || return
  missing=$(($(wc -l <both) - $(wc -l <arrived)))
  extra=$(($(wc -l <both) - $(wc -l <"$1")))
  difference="The target has $extra keys that are not in the Backup. Stop all writers and restore again."
  [ $missing = 0 ] ||
    difference="$missing of $(wc -l <"$1") keys are missing or different. Stop all writers, check maxmemory (policy $(field maxmemory_policy)) and restore again."
  [ $((missing + extra)) = 0 ]
}
has_functions() {
  [ -s functions ] || return 0
  difference="The target did not take the functions. If another library uses their names, restore with restoreMode exact."
  libraries remote >libraries.arrived && [ -z "$(sort libraries.expected libraries.arrived libraries.arrived | uniq -u)" ]
}
