# chapter: Atomic commit and sagas
# position: 2375
# summary: One customer is turned away because of a reservation that is about to be undone.
# keywords: saga, isolation, dirty read, intermediate state, anomaly, ACD, semantic lock
# button: "Stock two items" set stock 2
# button: "Let order 1 be paid" set funds 300
# digest: eaa6fc6d4e693030 (world 3, saga 1)

scenario "Sagas have no isolation"
protocol saga
nodes 4
latency 28ms..32ms
disk 10ms
set stock 1
set funds 100
client c1
client c2

at 50ms c1 order 250
at 120ms c2 order 30
end 900ms

when execute of n2 say "Order 1 reserves the last item." "The reservation commits at once, although nobody knows yet whether the order will complete." # point: inventory # run: this 1065808012
when reject of n2 say "Order 2 finds no stock, and is rejected." "It has seen the unfinished work of another saga. This is the saga's version of a dirty read." # point: reserve # run: this 1065810658
when compensate say "Order 1 could not be paid, so its item goes back in stock." "A compensation undoes the step, but not what others have done because of it." # point: release # run: this 1065810658
when answer of c1 say "Both orders are cancelled, and the item is unsold." "Under two-phase commit, order 2 would have waited for the lock and could then have bought the item." # point: inventory # run: this 1065810658

expect refused = 2
expect n2 stock 1
