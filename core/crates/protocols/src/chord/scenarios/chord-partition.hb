# chapter: Chord
# position: 3920
# summary: During a partition each side closes its own ring, and the two rings never merge again.
# keywords: Chord, DHT, network partition, split brain, ring merge, disjoint rings
# button: "Keep the network whole" remove at 200ms partition; remove at 2s heal
# digest: c4deda39392ce54d (world 3, chord 1)

scenario "A partition leaves two rings"
protocol chord
nodes 8
latency 30ms
set ids hashed
set successors 2
set fix-fingers 60s

at 200ms partition n1 n4 n7 n8 | n2 n3 n5 n6
at 2s heal
end 3500ms

when partition say "A partition separates every second node from the rest." "Each node takes its silent successor for dead, and moves on to the next." # run: this 23482fe90a
at 1900ms say "Each side has closed a ring of its own." "Both rings look perfect from inside, and each has an owner for every key." # run: this 23482fe90a
at 3400ms say "The network has healed, but the rings stay apart." "Stabilisation follows only successors and predecessors, and none of those leads to the other ring." # run: this 2348223482

expect violated there is only one ring
