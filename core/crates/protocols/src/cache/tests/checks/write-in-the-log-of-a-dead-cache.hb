# The write has not reached the database, but the disk of the cache has it.
protocol cache
nodes 1
latency 1ms
set writes write-behind
client c1
at 0s c1 put x 1
at 100ms crash n1
end 2s
expect no acknowledged write is lost
