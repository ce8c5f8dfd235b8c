# Two clients want one name, and the one that gets it waits for its own write.
protocol outbox
nodes 2
latency 10ms
set publish outbox
set idempotent on
set reads wait
client c1
client c2
at 0ms c1 register ada
at 20ms c2 register ada
at 200ms c1 read ada
end 2s

expect a name is registered only once
expect clients read their own writes
expect every commit has its event
expect the copy ends up equal to the source
