# chapter: CRDTs and convergence
# position: 2900
# summary: A merge that adds up counters is not idempotent, so it counts the same like twice.
# keywords: idempotence, merge, semilattice, G-counter, double counting, state-based CRDT
# digest: 5f1ff5f2944d41c1 (world 3, crdt 1)

scenario "A merge must be idempotent"
protocol crdt with bug merge-by-sum
nodes 2
seed 1
latency 30ms
disk 1ms
client c1 at n1
client c2 at n2

at 20ms c1 increment likes
at 200ms c2 increment likes
end 450ms

when merge of n2 say "n2 merges n1's state, which has the first like." "n2's counter was empty, so the sum and the maximum give the same result." # run: both 23ba93a596 da10766138
when update of n2 say "n2 counts a second like, and sends its state to n1." "That state includes the first like, which n1 already has." # run: both 23ba923ba9 da107da107
at 330ms say "n1 has added the two states, and shows 3 likes, not 2." "States overlap, so merging an update again must change nothing. The maximum is idempotent, but the sum is not." # run: buggy 23ba923ba9
at 330ms say "n1 has taken the maximum of each entry, and shows 2." "The first like was in both states, and it still counts once." # run: fixed da107da107

expect n1 likes 3
expect violated values follow from the updates
expect violated same updates same value
