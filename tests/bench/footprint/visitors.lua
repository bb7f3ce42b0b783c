-- A wrk script for a moderate load: each connection sends four requests a second, and one in fifty ends its connection.
local count = 0
request = function()
  count = count + 1
  return wrk.format("GET", "/" .. count % 200, {Connection = count % 50 == 0 and "close" or nil})
end
delay = function()
  return 250
end
