# chapter: Chord
# position: 3915
# summary: A node crashes, and its predecessor can repair the ring only if it knows more than one successor.
# keywords: Chord, DHT, successor list, node failure, ring repair, churn
# button: "Keep a successor list" fix
# digest: 3c95da269ebb3a3b (world 3, chord 1)

scenario "Successor lists"
protocol chord with bug one-successor
nodes 6
latency 30ms
set ids hashed
set successors 2
set fix-fingers 60s

at 300ms crash n3
end 2s

at 0s say "Each node regularly asks its successor for that node's pointers." "This is also how it notices that the successor has failed." # run: both 5f7999cb96 7503f9dc0a
at 350ms say "Node 4 has crashed, and node 53 knows no other successor." "One failure has broken the ring for good." # run: buggy 5f7995f799
when dead-successor say "Node 4 does not answer, so node 53 moves on to node 8." "With r successors, the ring survives unless r neighbours fail before it is repaired." # run: fixed 7503f7503f

expect violated there is a ring
