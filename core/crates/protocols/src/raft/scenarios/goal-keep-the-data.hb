# chapter: Goals
# position: 1820
# summary: What five machines can lose, one after the other, and still keep every promise.
# keywords: fault tolerance, majority, durability, quorum
# digest: e4cdffeba5117ba9 (world 3, raft 2)

scenario "Lose a majority and keep the data"
protocol raft
nodes 5
seed 5
latency 20ms..40ms
client c1 every 80ms put x or get x

at 300ms say "Five machines, and every one of them may lose its power." "Crash three of them, and bring them back. Nothing that a client was told may be lost, and the clients must get on." # run: similar 8ec6fe0780
end 4s

goal "Crash three and keep the data" answered 10 after 3 crash
goal "See three leaders and get on" answered 10 after 3 leader
