# A shard loses its disk, and a deleted row comes back.
protocol transactions
nodes 2
latency 10ms
client c1
at 0ms c1 delete y
at 500ms wipe n2
at 600ms restart n2
at 1s c1 read y
end 2s

expect c1 answer 100
expect violated reads see earlier commits
