# chapter: CRDTs and convergence
# position: 2901
# summary: A shopping cart that is merged by union gets back an item that was removed.
# keywords: shopping cart anomaly, Dynamo, deleted items resurface, set union, OR-set, resurrection
# button: "Merge by dots" fix
# digest: a782078b64f6084b (world 3, crdt 1)

scenario "A removed item comes back"
protocol crdt with bug merge-by-union
nodes 2
seed 1
latency 30ms
disk 1ms
client c1 at n1
client c2 at n2

at 20ms c1 add cart milk
at 220ms partition n1 c1 | n2 c2
at 280ms c1 remove cart milk
at 480ms c2 add cart eggs
at 800ms heal
end 1300ms

when merge of n2 say "Both replicas have milk in the cart." "It is tagged with the dot n1:1, which names the add that put it there." # run: both 4e21035e0b 0d802ed939
at 320ms say "During a partition, c1 removes the milk at n1." "n2 does not hear of it." # point: n1-now # run: both 4e210758bc 0d8029ecc9
when update of n2 say "c2 adds eggs at n2, where the milk is still in the cart." "Nobody has added milk again, so the merged cart should hold only eggs." # run: both 4e210f9f9f 0d802d1299
at 1150ms say "The replicas take the union, and the milk is back." "A union cannot tell a removed item from one that was never seen. Amazon's Dynamo carts had this anomaly." # point: n1-now # run: buggy 4e2104e210
at 1150ms say "After the merge, both carts hold only eggs." "n1 has seen the dot n1:1 but no longer has it, which proves that the milk was removed." # run: fixed 0d8020d802

expect n1 cart eggs milk
expect violated values follow from the updates
expect violated a replica's state only grows
