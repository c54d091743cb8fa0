-- For wrk, by deploy/bench.sh: each request writes and publishes an update. KEY is an operator's API key.
local threads = 0
function setup(thread)
  threads = threads + 1
  thread:set("name", threads .. "-" .. os.time())
end

local headers, sent = {}, 0
function init()
  headers["Authorization"] = "Bearer " .. os.getenv("KEY")
  headers["Content-Type"] = "application/json"
end

local body = '{"owner":"kbt","publish":true,"topics":["hope"],"inviteCentres":["sagatun","varres"],'
  .. '"texts":[{"language":"nb","title":"Benk %s","body":"Tekst fra benken."}]}'
function request()
  sent = sent + 1
  local unique = name .. "-" .. sent
  headers["Idempotency-Key"] = unique
  return wrk.format("POST", "/v1/updates", headers, body:format(unique))
end

local has_failed = false
function response(status, _, problem)
  if status >= 400 and not has_failed then
    has_failed = true
    io.stderr:write(problem, "\n")
  end
end

-- Prints updates a second, and the median and the 99th percentile of the time for each, in ms.
function done(summary, latency)
  io.write(string.format("%.0f\t%.2f\t%.2f\n", summary.requests / summary.duration * 1e6,
    latency:percentile(50) / 1000, latency:percentile(99) / 1000))
end
