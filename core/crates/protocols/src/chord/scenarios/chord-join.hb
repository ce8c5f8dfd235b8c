# chapter: Chord
# position: 3910
# summary: Two nodes join in the same gap, and stabilisation sorts them into the ring and hands a key over.
# keywords: Chord, DHT, join, stabilisation, stabilize, notify, rectify, concurrent joins, churn
# button: "Look up key 24" c1 lookup 24
# button: "Stabilize twice as often" set stabilize 200ms
# digest: ea9d02069653fe10 (world 3, chord 1)

scenario "Two nodes join in one gap"
protocol chord
nodes 12
latency 30ms
set spares 2
set successors 2
set stabilize 400ms
set fix-fingers 60s
client c1 at n4

at 0s c1 put 24 A
at 200ms tell n11 join
at 200ms tell n12 join
end 2500ms

when answer say "Key 24 is stored on node 32." "Nodes 26 and 29 are about to join between nodes 21 and 32." # run: this 5a86b5891f
when joined of n12 say "Both newcomers copy node 21's successor list, and point to node 32." "They know nothing of each other, and nobody points to them yet." # run: this 5a86b5a86b
when new-successor of n4 say "Node 21 asks node 32, and finds a closer successor." "This step is called stabilisation, and every node repeats it for ever." # run: this 5a86b5a86b
at 2400ms say "The ring now runs 21, 26, 29, 32, and key 24 is on node 26." "No node coordinated the joins. Each only corrected its own pointers." # run: this 5a86b5a86b

expect n4 successors 26 29
expect n11 successors 29 32
expect n11 keys 1
expect n5 keys 0
