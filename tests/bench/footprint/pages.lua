-- A wrk script that requests 200 pages in turn.
local page = 0
request = function()
  page = (page + 1) % 200
  return wrk.format("GET", "/" .. page)
end
