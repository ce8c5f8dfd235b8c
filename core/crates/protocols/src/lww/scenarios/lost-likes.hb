# chapter: CRDTs and convergence
# position: 1532
# summary: A count that is stored in a last-write-wins register converges, but loses one of two concurrent likes.
# keywords: last write wins, LWW, lost update, counter, read-modify-write, CRDT, convergence
# button: "Use version vectors" set stamps vector
# digest: 13d2ec920421ccfb (world 3, lww 1)

scenario "Counting likes without a CRDT"
protocol lww
nodes 3
seed 1
latency 30ms
disk 1ms
set anti-entropy 500ms
client c1 at n1
client c2 at n3

at 20ms c1 put likes 1
at 200ms partition n1 n2 c1 | n3 c2
at 240ms c1 get likes
at 240ms c2 get likes
at 340ms c1 put likes 2
at 440ms c2 put likes 2
at 800ms heal
end 1300ms

when write of n1 say "c1 stores the first like in an ordinary register." "To count another like, a client has to read the number, add one and write it back." # run: this 5e1d77d322
when answer of c2 say "On both sides of a partition, a client reads 1." "Each of them wants to add a like." # run: this 5e1d708c99
when write of n3 say "Both clients have written 2." "The register stores only the result, so nothing shows that each write was an increment." # point: n1.2-at-n1 n3.1-at-n3 # run: this 5e1d7c9496
at 1200ms say "The replicas agree on 2, although there were 3 likes." "Last write wins converges by discarding an update. A CRDT counter would have kept both." # run: this 5e1d75e1d7

expect n1 likes 2
expect n2 likes 2
expect n3 likes 2
