-- The requests of each scenario of `run`, for wrk. Arguments: the scenario and the number of the round.
local ZIPF_PAGES = 100000

function init(arguments)
  local scenario, round, count = arguments[1], tonumber(arguments[2]), 0
  math.randomseed(round)
  if scenario == "miss" then
    request = function()
      count = count + 1
      return wrk.format("GET", "/10k?miss=" .. round .. "-" .. count)
    end
  elseif scenario == "zipf" then
    -- A rank whose logarithm is uniform has a probability proportional to 1 / rank.
    request = function() return wrk.format("GET", "/10k?page=" .. math.floor(ZIPF_PAGES ^ math.random())) end
  else
    local fixed = wrk.format("GET", scenario == "stampede" and "/slow" or "/" .. scenario)
    request = function() return fixed end
  end
end

function done(summary, latency)
  local e = summary.errors
  print("figures", summary.requests, e.connect + e.read + e.write + e.status + e.timeout, latency:percentile(99))
end
