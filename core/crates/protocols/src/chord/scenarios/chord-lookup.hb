# chapter: Chord
# position: 3900
# summary: A lookup follows finger tables, and reaches the key's owner in a logarithmic number of hops.
# keywords: Chord, distributed hash table, DHT, finger table, peer-to-peer, lookup, consistent hashing, routing
# button: "Route without fingers" bug no-fingers
# button: "Look up key 30" c1 lookup 30
# button: "Look up key 5" c1 lookup 5
# digest: 774d40ba1e8fd553 (world 3, chord 1)

scenario "A Chord lookup"
protocol chord
nodes 10
latency 30ms
set stabilize 60s
set fix-fingers 60s
client c1 at n2

at 50ms c1 lookup 54
end 300ms

at 0s say "Ten nodes lie on a circle of 64 identifiers." "A key belongs to the next node clockwise. Each node has fingers to the owners of the identifiers 1, 2, 4, 8, 16 and 32 further on." # run: this 624845fb5d
when forward of n2 say "Node 8 looks for key 54, and asks node 42." "That is its last finger before the key." # run: this 6248462484
when forward of n7 say "Node 42 asks its own last finger before 54, node 51." "The nearer a node is to the key, the more it knows about that part of the circle." # run: this 6248462484
when forward of n9 say "Key 54 lies between node 51 and its successor, node 56." "So node 56 is the owner." # run: this 6248462484
when answer say "The lookup took three hops." "Each finger at least halves the distance to the last node before the key, so the number of hops grows with log N." # run: this 6248462484

expect n2 fingers 14 14 14 21 32 42
expect answered 1
