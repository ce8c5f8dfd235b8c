# The leader's disk hangs, but both followers store the write, and they are a majority.
protocol raft
latency 10ms
client c1

at 1s disk leader slow by 60s
at 1100ms c1 put x 1
at 2s c1 put x 2
end 3s

expect answered 2
