# Reads every key of a server with Lua, and prints commands that create the keys, or digests that compare them.
# The scripts only read, and each call covers one page of SCAN, so that it blocks the server only briefly.
# The server's own DEBUG DIGEST is disabled by default.
#
# Reads: probe from set_up
# Leaves: value_limit, the size of the largest value that the target accepts (read_value_limit), and ./page
# shellcheck shell=dash

# The start of every script. Its result is "out": the next cursor, and then the lines of "emit".
# "encode" returns a command for redis-cli --pipe.
LUA_OUTPUT='local call, out = redis.call, {}
local database, cursor, probe, scratch = unpack(ARGV)
local function emit(line) out[#out + 1] = line end
local function encode(...)
  local parts = { "*" .. select("#", ...) }
  for _, word in ipairs({ ... }) do
    parts[#parts + 1] = "$" .. #word
    parts[#parts + 1] = word
  end
  return table.concat(parts, "\r\n") .. "\r\n"
end
local function text(reply)
  if type(reply) == "number" then return string.format("%.0f", reply) end
  return reply.ok or reply
end'

# "expiry" returns milliseconds since 1970, or 0 for none. Before Redis 7, it must add the time that is left to the
# clock, and repeats that until the clock has not moved in between.
LUA_EXPIRY='local has_expiretime = type(redis.pcall("PEXPIRETIME", "")) == "number"
local has_field_expiry = not redis.pcall("HPEXPIRETIME", probe, "FIELDS", 1, "").err
local function now()
  local time = call("TIME")
  return time[1] * 1000 + math.floor(time[2] / 1000)
end
local function expiry(key)
  if has_expiretime then return math.max(call("PEXPIRETIME", key), 0) end
  while true do
    local before, left = now(), call("PTTL", key)
    if left < 0 then return 0 end
    if now() == before then return before + left end
  end
end'

# Runs Lua for each key except the mark of a working copy, and prints the lines that it emits.
each_key() { # SERVER LUA [DATABASES]
  local server="$1" action="$2" selected="${3:-}" script database cursor
  # "sampled" is for AS_SAMPLE, and lasts for one page.
  script="$LUA_OUTPUT $LUA_EXPIRY"'
local sampled = { string = true, list = true, set = true, zset = true, hash = true, stream = true }
call("SELECT", database)
local page = call("SCAN", cursor, "COUNT", 1000)
emit(page[1])
for _, key in ipairs(page[2]) do
  if key ~= scratch then '"$action"' end
end
return out'
  if [ -z "$selected" ]; then selected=$(databases "$server") || return 1; fi
  for database in $selected; do
    cursor=0
    while :; do
      "$server" eval "$script" 0 "$database" "$cursor" "$probe" $SCRATCH >page || return 1
      read -r cursor <page || return 1
      tail -n +2 page || return 1
      if [ "$cursor" = 0 ]; then break; fi
    done
  done
}

read_value_limit() { value_limit=$(setting proto-max-bulk-len) || value_limit=; }

# Prints a RESTORE command for each key. The first command of a page selects its database.
print_restore_commands() { # SERVER
  each_key "$1" "local limit = ${value_limit:-536870912}"'
local payload = call("DUMP", key)
if payload then
  if #payload > limit then return redis.error_reply("a value is larger than the proto-max-bulk-len of the target") end
  if #out == 1 then emit(encode("SELECT", database)) end
  emit(encode("RESTORE", key, text(expiry(key)), payload, "REPLACE", "ABSTTL"))
end'
}

# Emits a RESTORE command for one value of each module type. It expired in 1970, so a server checks it and drops it.
AS_SAMPLE='local kind = call("TYPE", key).ok
if not sampled[kind] then
  sampled[kind] = true
  local payload = call("DUMP", key)
  if payload then emit(encode("RESTORE", probe, "1", payload, "ABSTTL")) end
end'

# Emits the commands that create the compaction rules of a time series, which DUMP leaves out.
AS_RULES='if call("TYPE", key).ok == "TSDB-TYPE" then
  local info = call("TS.INFO", key)
  for at = 1, #info, 2 do
    if text(info[at]) == "rules" then
      for _, rule in ipairs(info[at + 1] or {}) do
        local into, duration, aggregator, alignment = text(rule[1]), text(rule[2]), text(rule[3]), text(rule[4] or 0)
        emit(encode("SELECT", database))
        emit(encode("TS.CREATERULE", key, into, "AGGREGATION", aggregator, duration, alignment))
      end
    end
  end
end'

# Emits "EXPIRY DIGEST". The output of DUMP depends on the encoding and the hash seed, so "add" sums the hashes of the
# elements, in any order. The sum has 52 bits, which a Lua number holds exactly. A hash field with its own expiry gets
# its own line, because it can expire during the restore. A module's value counts only with its type.
AS_DIGEST='local kind, ends = call("TYPE", key).ok, expiry(key)
local sum, count = 0, 0
local function hash(...) return redis.sha1hex(cmsgpack.pack(...)) end
local function add(...)
  sum = (sum + tonumber(hash(...):sub(1, 13), 16)) % 2 ^ 52
  count = count + 1
end
local function emit_digest(at, ...) emit(text(at) .. " " .. hash(database, key, kind, ends, ...)) end
local function named(list)
  local map = {}
  for i = 1, #list, 2 do map[list[i]] = list[i + 1] end
  return map
end
if kind == "string" then
  add(call("GET", key))
elseif kind == "list" then
  for at = 0, call("LLEN", key) - 1, 1000 do add(at, call("LRANGE", key, at, at + 999)) end
elseif kind == "zset" then
  for at = 0, call("ZCARD", key) - 1, 1000 do
    local scores = named(call("ZRANGE", key, at, at + 999, "WITHSCORES"))
    for member, score in pairs(scores) do add(member, tonumber(score)) end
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
      local at = has_field_expiry and call("HPEXPIRETIME", key, "FIELDS", 1, name)[1] or -1
      if at == -1 then
        add(name, value)
      elseif at > 0 then
        emit_digest(ends > 0 and math.min(at, ends) or at, at, name, value)
      end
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
elseif kind ~= "none" then
  add(kind)
end
if count > 0 then emit_digest(ends, count, sum) end'

# Whether the remote server lets a script run the commands above. Each "_" becomes a key that does not exist.
runs_digest() {
  local commands='TYPE _,DUMP _,PTTL _,GET _,LLEN _,LRANGE _ 0 0,ZCARD _,ZRANGE _ 0 0,SSCAN _ 0,HSCAN _ 0'
  remote eval 'for command in string.gmatch(ARGV[1], "[^,]+") do
  local words = {}
  for word in string.gmatch(command, "%S+") do words[#words + 1] = word == "_" and KEYS[1] or word end
  local reply = redis.pcall(unpack(words))
  if type(reply) == "table" and reply.err and not reply.err:find("no such key") then return reply end
end' 1 "$probe" "$commands,XRANGE _ - +,XINFO STREAM _,XINFO GROUPS _"
}
