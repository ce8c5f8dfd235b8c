# Only n3 is set to need all three acceptors. The leader n1 needs two, so its value is chosen without n2.
protocol multipaxos
latency 10ms
set n3 phase-2-quorum 3
client c1 at n1

at 0ms crash n2
at 1ms timeout n1
at 50ms c1 put x 1
end 300ms

expect answered 1
expect chosen values are on disk
