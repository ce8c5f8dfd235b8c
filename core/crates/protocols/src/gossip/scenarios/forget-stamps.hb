# chapter: Gossip
# position: 280
# summary: A node that forgets its counter in a crash gives two updates the same stamp, and the nodes never converge.
# keywords: gossip protocol, Lamport clock, timestamp, crash recovery, stable storage, divergence, durability
# button: "Store stamps on disk" fix
# button: "Set x to 3" c1 tell x 3
# digest: b22994b474020d4e (world 3, gossip 1)

scenario "Gossip: a stamp reused after a crash"
protocol gossip with bug forget-stamps
nodes 2
seed 1
latency 40ms
disk 1ms
set exchange push
client c1 at n1

at 30ms c1 tell x 1
at 250ms crash n1
at 260ms restart n1
at 300ms c1 tell x 2
end 900ms

when tell say "n1 sets x = 1, with stamp 1." "A stamp is a logical timestamp: a counter and the name of the node. It must identify exactly one update." # point: n1 # run: both 1876c030fd afb11e576f
when learn of n2 say "n2 receives x = 1." "From now on, n2 will accept a value for x only if it has a higher stamp." # point: n2 # run: both 1876c030fd afb11e576f
when crash say "n1 crashes, and forgets which stamps it has issued." "The bug is that n1 keeps its updates and their stamps only in memory." # point: n1 # run: buggy 1876c751ff
at 360ms say "After a restart, n1 sets x = 2 and reuses stamp 1." "Two different updates now have the same stamp." # run: buggy 1876c1876c
at 700ms say "n1 has x = 2 and n2 has x = 1, and gossip cannot fix it." "Each node sees a stamp that it already has, and ignores the update. A stamp must be on disk before it is sent." # point: n1 # run: buggy 1876c1876c
when crash say "n1 crashes, but its update and stamp are on disk." "It will continue counting from there when it restarts." # point: n1 # run: fixed afb11f26f2
at 360ms say "After a restart, n1 sets x = 2 with stamp 2." "No stamp is issued twice." # run: fixed afb11afb11
at 700ms say "Both nodes have x = 2." "The new value had a higher stamp, so n2 accepted it." # run: fixed afb11afb11

expect n2 x 1
expect n1 x 2
expect violated one value per timestamp
