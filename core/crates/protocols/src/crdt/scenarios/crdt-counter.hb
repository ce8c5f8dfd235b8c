# chapter: CRDTs and convergence
# position: 1531
# summary: Both sides of a partition count likes, and no like is lost when their counters are merged.
# keywords: CRDT, conflict-free replicated data type, G-counter, grow-only counter, state-based CRDT, CvRDT, merge, strong eventual consistency, network partition, anti-entropy
# button: "Add a like at n1" c1 increment likes
# button: "Add a like at n3" c2 increment likes
# digest: 843ee3c41b8873e3 (world 3, crdt 1)

scenario "CRDT counter"
protocol crdt
nodes 3
seed 1
latency 30ms
disk 1ms
set compare 300ms
client c1 at n1
client c2 at n3

at 20ms c1 increment likes
at 220ms partition n1 n2 c1 | n3 c2
at 280ms c1 increment likes
at 420ms c2 increment likes
at 800ms heal
end 1500ms

when update of n1 say "n1 counts a like in its own entry of the counter." "A G-counter has one entry for each replica. A replica increments only its own, and the value is the sum." # point: n1-now # run: this 6dca72dc19
when merge of n3 say "n2 and n3 receive n1's state and merge it." "A merge takes the maximum of each entry. c1 has its reply already, because n1 did not wait for the others." # run: this 6dca72dc19
when partition say "A partition cuts n3 and c2 off from the others." "Both sides will keep accepting likes." # run: this 6dca70b9b1
when update of n3 say "Each side has counted one more like, and shows 2." "The totals are equal, but the entries show that these are different likes." # point: n1-now n3-now # run: this 6dca7f11e4
when heal say "The partition heals." "The replicas compare their states in the background, and send each other what they have missed." # run: this 6dca76dca7
at 1300ms say "All replicas have merged the entries, and show 3." "No like was lost or counted twice. Replicas with the same updates have the same value: this is strong eventual consistency." # run: this 6dca76dca7

expect n1 likes 2 at 790ms
expect n3 likes 2 at 790ms
expect answered 3 at 790ms
expect n1 likes 3 at 1300ms
expect n2 likes 3 at 1300ms
expect n3 likes 3 at 1300ms
