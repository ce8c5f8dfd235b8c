# chapter: Chord
# position: 3917
# summary: Two neighbours crash, a new node joins and one of the two returns, and stabilisation repairs the ring each time.
# keywords: Chord, DHT, churn, node failure, join, restart, stabilisation, ring repair
# button: "Keep only one successor" bug one-successor
# digest: 2d6e7abdf04a79ee (world 3, chord 1)

scenario "Joins and failures"
protocol chord
nodes 11
latency 30ms
set spares 1
set fix-fingers 60s

at 300ms crash n3 n4
at 1800ms tell n11 join
at 2900ms restart n3
end 4500ms

at 350ms say "Nodes 14 and 21 crash together." "Node 8 knows three successors, so it still has one that is alive." # run: this fa896cd019
at 1700ms say "Node 8 has dropped both, and the ring is closed again." "It has refilled its list from node 32, so it could survive two more failures." # run: this fa896cd019
at 2800ms say "Node 26 has joined, and node 8 has found it." # run: this fa8968794b
at 4400ms say "Node 14 has restarted and joined again as a newcomer." "The ring survives any amount of churn, as long as the repairs keep up with it." # run: this fa896fa896

expect n2 successors 32 38 42 at 1700ms
expect n2 successor 26 at 2800ms
expect n2 successors 14 26 32
expect n1 successors 8 14 26
