-- For wrk with two threads, by deploy/bench.sh: asks for the paths in the file PATHS in turn, as 250 readers behind a
-- proxy. Each run begins at another one. The second thread asks the host SECOND_GATEWAY, if that is set.
local threads = 0
math.randomseed(os.time())
local first_start = math.random()

function setup(thread)
  thread:set("number", threads)
  thread:set("start", first_start + threads / 2)
  local second = os.getenv("SECOND_GATEWAY")
  if second and threads == 1 then
    thread.addr = wrk.lookup(second, wrk.port)[1]
  end
  threads = threads + 1
end

local paths, position = {}, 0

-- Must be quick: the first thread already runs meanwhile, and wrk does not count that time.
function init()
  for path in io.lines(os.getenv("PATHS")) do
    paths[#paths + 1] = path
  end
  position = math.floor(start * #paths)
end

function request()
  position = position + 1
  local reader = number * 125 + position % 125 + 1
  return string.format("GET %s HTTP/1.1\r\nHost: %s:%s\r\nX-Forwarded-For: 192.0.2.%d\r\nAccept-Encoding: gzip\r\n\r\n",
    paths[position % #paths + 1], wrk.host, wrk.port, reader)
end
