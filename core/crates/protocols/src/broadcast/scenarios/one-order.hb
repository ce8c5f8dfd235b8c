# chapter: Logical time and ordering
# position: 740
# summary: Lamport timestamps and a reply from every process make the whole group deliver messages in the same order.
# keywords: total order broadcast, atomic broadcast, totally ordered multicast, Lamport timestamp, state machine replication, message stability
# digest: 8c692b943244c293 (world 3, broadcast 2)
# button: "Use only causal order" set order causal
# button: "Crash n3" crash n3

scenario "Total order broadcast"
protocol broadcast
nodes 3
seed 1
latency 20ms..40ms
set order total
client c1 at n1
client c2 at n2

at 100ms c1 post red
at 100ms c2 post blue
end 700ms

when post of n1 say "n1 broadcasts \"red\" while n2 broadcasts \"blue\"." "Both have the Lamport timestamp 1. The sender's ID breaks the tie, so n1's message comes first." # run: this 108c2108c2
when wait of n3 say "n3 receives a message, but holds it back." "An earlier message could still be in flight. n3 waits until it has seen a later timestamp from every other process." # point: held-n3 # run: this 108c2108c2
when deliver of n1 say "n1 has heard from both others, and delivers \"red\"." "Each process's timestamps only increase, so no earlier message can still arrive." # run: this 108c2108c2
at 650ms say "Every process has delivered \"red\" and then \"blue\"." "Replicas that apply messages in one order stay identical. The cost is a timestamp from everyone to everyone for each message." # point: delivered-n1 delivered-n2 delivered-n3 # run: this 108c2108c2

expect n1 delivered red blue
expect n2 delivered red blue
expect n3 delivered red blue
expect the same order everywhere
