# The write existed only in the memory of the cache, and nobody reads its key after the crash.
protocol cache with bug ack-from-cache
nodes 1
latency 1ms
set writes write-behind
client c1
at 0s c1 put x 1
at 100ms crash n1
end 2s
expect violated no acknowledged write is lost
