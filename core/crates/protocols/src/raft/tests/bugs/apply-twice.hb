# The leader crashes between the commit and its reply, so the client retries at another server.
protocol raft with bug apply-twice
nodes 3
latency 5ms
client c1 at n1
at 1ms timeout n1
at 400ms c1 append x a
when commit of n1: crash n1
at 3s c1 get x
end 4s

expect violated linearizable
expect answered 2
