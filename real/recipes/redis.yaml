summary: Redis. By default it only takes snapshots, so a kill loses the latest writes.
programs: [redis-server, redis-cli]
debian: [redis-server]
conda_forge: [redis-server]
port: 6379
ready: Ready to accept connections
properties:
  - port=${WAVETANK_PORT}
  - dir="${WAVETANK_DATA}"
start: |
  for property; do printf '%s %s\n' "${property%%=*}" "${property#*=}"; done >"$TMPDIR/redis.conf"
  exec redis-server "$TMPDIR/redis.conf"
# The query is a pattern of keys. A string or a hash is one row, and so is each element of another type. A row of another
# database than 0 has the field `redis.db`. Bytes that are not UTF-8 are printed as `hex:` and their digits.
read: |
  exec redis-cli -e -h "$WAVETANK_HOST" -p "$WAVETANK_PORT" EVAL '
    local rows = {}
    local database = 0
    local function encode(bytes)
      local rest = bytes:gsub("[\194-\223][\128-\191]", ""):gsub("[\224-\239][\128-\191][\128-\191]", "")
      if rest:gsub("[\240-\244][\128-\191][\128-\191][\128-\191]", ""):find("[\128-\255]") then
        bytes = "hex:" .. bytes:gsub(".", function(byte) return string.format("%02x", byte:byte()) end)
      end
      return cjson.encode(bytes)
    end
    local function add(key, fields)
      local members = {[["redis.key":]] .. encode(key)}
      if database > 0 then table.insert(members, [["redis.db":]] .. database) end
      for i = 1, #fields, 2 do
        table.insert(members, encode(fields[i]) .. ":" .. encode(fields[i + 1]))
      end
      table.sort(members)
      table.insert(rows, "{" .. table.concat(members, ",") .. "}")
    end
    local function add_values(key, values)
      for _, value in ipairs(values) do add(key, {"value", value}) end
    end
    local function add_key(key)
      local kind = redis.call("TYPE", key).ok
      if kind == "hash" then add(key, redis.call("HGETALL", key))
      elseif kind == "list" then add_values(key, redis.call("LRANGE", key, 0, -1))
      elseif kind == "set" then add_values(key, redis.call("SMEMBERS", key))
      elseif kind == "zset" then
        for _, value in ipairs(redis.call("ZRANGE", key, 0, -1)) do
          add(key, {"value", value, "score", redis.call("ZSCORE", key, value)})
        end
      elseif kind == "stream" then
        for _, entry in ipairs(redis.call("XRANGE", key, "-", "+")) do add(key, entry[2]) end
      else add_values(key, {redis.call("GET", key)})
      end
    end
    repeat
      for _, key in ipairs(redis.call("KEYS", ARGV[1])) do add_key(key) end
      database = database + 1
    until redis.pcall("SELECT", database).err
    return rows' 0 "$1"
timeouts:
  timeout: {}
