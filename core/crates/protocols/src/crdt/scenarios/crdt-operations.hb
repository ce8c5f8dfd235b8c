# chapter: CRDTs and convergence
# position: 1535
# summary: Replicas send operations instead of states, and hold back a remove that arrives before its add.
# keywords: operation-based CRDT, op-based CRDT, CmRDT, causal delivery, hold-back queue, OR-set, commutativity
# button: "Drop causal delivery" bug no-causal-order
# button: "Send whole states" set ship states
# digest: 8411c82888df391d (world 3, crdt 1)

scenario "Operation-based CRDTs"
protocol crdt
nodes 3
seed 1
latency 30ms
disk 1ms
set ship operations
set compare 2s
client c1 at n1
client c2 at n2

delay n1->n3 operations #1 by 400ms
at 20ms c1 add cart milk
at 200ms c2 remove cart milk
end 700ms

when update of n1 say "n1 adds milk, and sends only that operation to the others." "An operation is much smaller than a whole state, but the network has to deliver it with more care." # run: this d97646bfbf
when update of n2 say "n2 has applied the add, and now removes the milk." "The add is still on its way to n3." # run: this d9764d9764
when hold-back say "The remove reaches n3 first, so n3 holds it back." "Its version vector shows that it depends on an operation that n3 lacks. This is causal delivery." # point: n3-held # run: this d9764d9764
when apply of n3 say "The add arrives. n3 applies it, and then the remove." "Each replica has applied each operation once and in causal order, so all three carts are empty." # point: n3-now # run: this d9764d9764

expect n1 cart empty
expect n2 cart empty
expect n3 cart empty
