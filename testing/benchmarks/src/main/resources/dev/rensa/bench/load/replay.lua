-- Makes wrk send each request of a file exactly once, and end with the last response. Needs --threads 1.
--
-- Arguments: the file, the number of connections, the expected status, and a text that each response must contain.
-- The file holds, for each request, a line with its length and then its bytes.
-- The first line on stderr is "replayed SECONDS CPU_SECONDS", or says what went wrong.

-- Lua's own clocks give only whole seconds and CPU time.
local ffi = require("ffi")
ffi.cdef [[
    typedef struct { long seconds; long nanos; } replay_time;
    int clock_gettime(int clock, replay_time *time);
]]
local CLOCK_MONOTONIC = ffi.os == "OSX" and 6 or 1

local requests = {}
local connections, expected_status, expected_text
local sent, answered, unexpected = 0, 0, 0
local sampled, began, began_cpu, first_unexpected

local function now()
    local time = ffi.new("replay_time")
    ffi.C.clock_gettime(CLOCK_MONOTONIC, time)
    return tonumber(time.seconds) + tonumber(time.nanos) / 1e9
end

-- wrk itself would wait for the end of --duration. Its own output goes to stdout.
local function finish(status, format, ...)
    io.stderr:write(format:format(...), "\n")
    os.exit(status)
end

function init(arguments)
    connections, expected_status, expected_text = tonumber(arguments[2]), tonumber(arguments[3]), arguments[4]
    local file = assert(io.open(arguments[1], "rb"))
    for length in file:lines() do
        requests[#requests + 1] = file:read(tonumber(length))
    end
    file:close()
end

function request()
    -- wrk checks the syntax of one request before it connects, and does not send that one.
    if not sampled then
        sampled = true
        return requests[1]
    end
    if sent == 0 then
        began, began_cpu = now(), os.clock()
    end
    -- wrk replaces a broken connection silently, and the new one asks for a request.
    if sent - answered == connections then
        finish(1, "a connection broke after %d of %d responses", answered, #requests)
    end
    sent = sent + 1
    -- An empty request leaves its connection idle.
    return requests[sent] or ""
end

function response(status, _, body)
    answered = answered + 1
    if status ~= expected_status or not body:find(expected_text, 1, true) then
        unexpected = unexpected + 1
        first_unexpected = first_unexpected or status .. " " .. body:gsub("%s+", " ")
    end
    if answered < #requests then
        return
    end
    if unexpected > 0 then
        finish(1, "%d of %d responses were unexpected; the first: %s", unexpected, answered, first_unexpected)
    end
    finish(0, "replayed %.6f %.6f", now() - began, os.clock() - began_cpu)
end

function done(summary)
    finish(1, "only %d requests were answered within %d s", summary.requests, summary.duration / 1e6)
end
