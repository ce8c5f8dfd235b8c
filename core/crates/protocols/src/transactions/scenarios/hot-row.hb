# chapter: Transactions and isolation
# position: 2180
# summary: When four clients update the same rows, most optimistic transactions do all their work and then abort.
# keywords: contention, hot row, hot spot, optimistic versus pessimistic, abort rate, retry, throughput
# button: "Use two-phase locking" set control locking
# digest: 6b0cd19e36d5868d (world 3, transactions 1)

scenario "Optimism under contention"
protocol transactions
nodes 1
latency 10ms
disk 1ms
set control optimistic
set back-off 20ms..60ms
client c1
client c2
client c3
client c4

at 10ms c1 transfer x y
at 30ms c2 transfer x y
at 50ms c3 transfer x y
at 70ms c4 transfer x y
end 900ms

at 100ms say "Four transfers between the same accounts run at once." "Without locks, nothing tells them that they are in each other's way." # run: this 9a6ce9a6ce
at 200ms say "The first one commits, and the other three fail validation." "Each had finished all its reads and writes before it found out." # point: c1 # run: this 9a6ce9a6ce
at 380ms say "The three retry, and again only one of them gets through." "The more transactions overlap, the more work is wasted. With locks, they would wait in line instead." # run: this 9a6ce9a6ce
at 800ms say "All four transfers have committed in the end." "Optimistic concurrency control pays off only where conflicts are rare." # run: this 9a6ce9a6ce

expect answered 4
expect n1 x 60
expect n1 y 140
