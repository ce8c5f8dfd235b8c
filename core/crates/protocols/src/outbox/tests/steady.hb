# Two clients keep changing rows, and the events reach an idempotent consumer through an outbox.
protocol outbox
nodes 2
latency 2ms
set publish outbox
set idempotent on
set reads wait
set gap 2ms
set poll-interval 20ms
client c1 every 100ms save x or read x
client c2 every 100ms add y or read y
end 80s
