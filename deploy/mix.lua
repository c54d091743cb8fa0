-- For wrk, by deploy/bench.sh: asks for the paths in the file PATHS in turn, as 250 readers behind a proxy. Each run begins at another one.
local requests, position = {}, 0

function init()
  for path in io.lines(os.getenv("PATHS")) do
    local headers = { ["X-Forwarded-For"] = "192.0.2." .. (#requests % 250 + 1), ["Accept-Encoding"] = "gzip" }
    requests[#requests + 1] = wrk.format("GET", path, headers)
  end
  math.randomseed(os.time())
  position = math.random(#requests)
end

function request()
  position = position % #requests + 1
  return requests[position]
end
