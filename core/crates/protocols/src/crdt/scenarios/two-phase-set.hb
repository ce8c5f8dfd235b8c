# chapter: CRDTs and convergence
# position: 2903
# summary: A two-phase set keeps a tombstone for each removed item, so the item can never be added again.
# keywords: 2P-set, two-phase set, tombstone, remove wins, CRDT, G-set
# button: "Use an OR-set" set sets or-set
# button: "Add eggs at n2" c2 add cart eggs
# digest: 5f003d08fe4ea17a (world 3, crdt 1)

scenario "Two-phase set"
protocol crdt
nodes 2
seed 1
latency 30ms
disk 1ms
set sets two-phase
set compare 2s
client c1 at n1
client c2 at n2

at 20ms c1 add cart milk
at 200ms c1 remove cart milk
at 400ms c2 add cart milk
end 650ms

when merge of n2 say "Both replicas have milk in the cart." "A two-phase set consists of two sets that only grow: the added items and the removed ones." # run: this d9faf1bc08
at 280ms say "c1 has removed the milk, which leaves a tombstone." "The tombstone keeps an older state from bringing the milk back. It has to be stored forever." # point: n1-now # run: this d9faf3e022
when answer of c2 say "c2 adds milk again, but the cart stays empty." "The tombstone cannot tell a new add from the old one. An OR-set can, because it tags each add with a dot." # point: n2-now # run: this d9fafd9faf

expect n1 cart empty
expect n2 cart empty
expect answered 3
