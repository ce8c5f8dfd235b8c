# chapter: CRDTs and convergence
# position: 1534
# summary: Two replicas each allow a withdrawal that their own copy covers, and the balance converges below zero.
# keywords: PN-counter, invariant, overdraft, coordination, limits of CRDTs, bank account, non-negative counter
# button: "Run without the partition" remove at 220ms partition
# button: "Deposit 100 at n1" c1 increment cash 100
# digest: a55417ec84674cb0 (world 3, crdt 1)

scenario "CRDTs cannot enforce a limit"
protocol crdt
nodes 2
seed 1
latency 30ms
disk 1ms
client c1 at n1
client c2 at n2

at 20ms c1 increment cash 100
at 220ms partition n1 c1 | n2 c2
at 280ms c1 withdraw cash 80
at 480ms c2 withdraw cash 80
at 800ms heal
end 1300ms

when merge of n2 say "The account holds 100 on both replicas." "The balance is a PN-counter: each replica has one entry for its increments and one for its decrements." # run: this 8778f6c932
at 320ms say "During a partition, n1 lets c1 withdraw 80." "A replica refuses any withdrawal that its own copy of the balance does not cover. This one is covered." # point: n1-now # run: this 8778f43ed0
when update of n2 say "n2 still sees 100, so it lets c2 withdraw 80 too." "Each replica has followed the rule, and shows 20." # point: n2-now # run: this 8778f1751d
at 1150ms say "The replicas converge on a balance of -60." "Agreeing on a value does not make it valid. A limit that depends on all replicas needs coordination." # point: n1-now n2-now # run: this 8778f8778f

expect n1 cash 20 at 790ms
expect n2 cash 20 at 790ms
expect n1 cash -60
expect n2 cash -60
expect violated no balance is overdrawn
expect violated linearizable
