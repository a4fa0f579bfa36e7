-- Returns each hash whose key matches the argument as one JSON object, with its fields in a fixed order.
local rows = {}
for _, key in ipairs(redis.call('KEYS', ARGV[1])) do
  local fields, members = redis.call('HGETALL', key), {'"redis.key":' .. cjson.encode(key)}
  for i = 1, #fields, 2 do
    table.insert(members, cjson.encode(fields[i]) .. ':' .. cjson.encode(fields[i + 1]))
  end
  table.sort(members)
  table.insert(rows, '{' .. table.concat(members, ',') .. '}')
end
return rows
