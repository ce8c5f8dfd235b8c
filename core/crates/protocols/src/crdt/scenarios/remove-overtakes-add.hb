# chapter: CRDTs and convergence
# position: 2902
# summary: Without causal delivery, a remove arrives before its add, and one replica keeps the item for good.
# keywords: causal delivery, causal order, operation-based CRDT, OR-set, divergence, reordering, FIFO order
# button: "Deliver in causal order" fix
# button: "Send whole states" set ship states
# digest: 04a26638c9e7b554 (world 3, crdt 1)

scenario "A remove overtakes its add"
protocol crdt with bug no-causal-order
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

when update of n1 say "n1 adds milk, and sends the operation to n2 and n3." "The message to n3 is slow." # run: both f8f6a448a5 d97646bfbf
when update of n2 say "n2 has applied the add, and now removes the milk." "The remove names the dot that it deletes, n1:1." # run: both f8f6af8f6a d9764d9764
at 300ms say "n3 has applied the remove, but had nothing to delete." "Only concurrent operations have to commute. An add and the remove that follows it do not." # run: buggy f8f6af8f6a
at 300ms say "n3 holds the remove back until it has the add." "The remove's version vector shows what it depends on." # run: fixed d9764d9764
at 550ms say "The add has arrived, and n3 alone has milk in its cart." "All replicas have the same operations, so anti-entropy finds nothing to repair. They have diverged for good." # point: n3-now # run: buggy f8f6af8f6a
at 550ms say "n3 has applied the add and then the remove." "With causal delivery, all three carts end up empty." # run: fixed d9764d9764

expect n1 cart empty
expect n3 cart milk
expect violated values follow from the updates
expect violated same updates same value
