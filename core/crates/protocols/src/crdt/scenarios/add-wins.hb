# chapter: CRDTs and convergence
# position: 1533
# summary: One replica removes an item while another adds it again, and the OR-set lets the add win.
# keywords: OR-set, observed-remove set, add-wins set, ORSWOT, dot, version vector, shopping cart, CRDT, concurrent updates
# button: "Use a two-phase set" set sets two-phase
# button: "Merge by union" bug merge-by-union
# digest: 9e018fb93eacf3f9 (world 3, crdt 1)

scenario "CRDT sets: add against remove"
protocol crdt
nodes 2
seed 1
latency 30ms
disk 1ms
client c1 at n1
client c2 at n2

at 20ms c1 add cart milk
at 220ms partition n1 c1 | n2 c2
at 280ms c1 remove cart milk
at 480ms c2 add cart milk
at 800ms heal
end 1300ms

when update of n1 say "n1 adds milk to the cart and tags it with the dot n1:1." "A dot names one add, by its replica and a counter. Every add gets a new one." # point: n1-now # run: this a1440ed939
at 320ms say "During a partition, n1 removes the milk." "It deletes the dot n1:1, but remembers having seen it, so a merge cannot bring that add back." # point: n1-now # run: this a14409ecc9
when update of n2 say "On the other side, n2 adds milk again, with the dot n2:1." "The add and the remove are concurrent: neither replica knows of the other's update." # point: n2-now # run: this a1440ec3a1
when merge of n1 say "After the partition, both carts contain milk." "A remove deletes only the dots that it has observed. n1 had never seen n2:1, so the add wins." # point: n1-now n2-now # run: this a1440a1440

expect n1 cart empty at 790ms
expect n2 cart milk at 790ms
expect n1 cart milk
expect n2 cart milk
