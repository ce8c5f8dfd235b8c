# chapter: Zab and ZooKeeper
# position: 3210
# summary: A follower answers a read from its own copy, and misses a write that has already been acknowledged.
# keywords: Zab, ZooKeeper, stale read, local read, sync, linearizability, follower read
# button: "Read at the leader" c1 get x
# button: "Keep the link fast" remove at 400ms latency
# digest: d4201bbd04bc119e (world 3, zab 2)

scenario "Zab: a stale read at a follower"
protocol zab
nodes 3
seed 1
latency 20ms
client c1 at n3
client c2 at n1

at 250ms c1 put x 1
at 400ms latency n3->n1 140ms
at 500ms c1 put x 2
at 660ms c2 get x
end 1200ms

at 400ms say "The link from the leader n3 to n1 becomes slow." "Every server has delivered x = 1. n3 and n2 are a majority, so writes need not wait for n1." # run: this a100b56358
at 585ms say "c1 is told that x = 2 is committed." "n1 has not even received the proposal, and c2 is about to read from n1." # point: n3-2 # run: this a100bbe01b
when local-read say "{node} answers c2 from its own copy, where x is 1." "Local reads are fast and scale with the number of servers, but they are not linearizable." # point: {node}-1 # run: this a100ba100b

expect violated linearizable
expect writes are linearizable
