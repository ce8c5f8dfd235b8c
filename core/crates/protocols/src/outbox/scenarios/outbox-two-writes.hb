# chapter: Messaging
# position: 2566
# summary: An outbox protects nothing unless the event is committed in the same transaction as the row.
# keywords: transactional outbox, atomicity, dual write, transaction boundary, lost event
# button: "Use one transaction" fix
# digest: 63ea80ce1eeb93a0 (world 3, outbox 1)

scenario "An outbox outside the transaction"
protocol outbox with bug two-writes
nodes 1
latency 30ms
disk 2ms
set publish outbox
set gap 400ms
set poll-interval 300ms
set transaction-timeout 700ms
client c1

at 100ms c1 save order paid
at 450ms crash n1
at 700ms restart n1
end 1200ms

when saved say "n1 commits the row by itself." "The outbox is in the same database, but it gets a transaction of its own." # point: rows # run: buggy 602ee2436b
when insert say "n1 writes the row and its event in one transaction." "Nobody else can see either of them before the commit." # run: fixed db55ad28fe
when crash say "n1 crashes between its two lines." "What matters now is what the database has committed." # point: n1-2 # run: both 602eeb9cb1 db55a55c38
at 900ms say "The row is committed, but the outbox is empty." "Two transactions are a dual write, even in a single database." # point: outbox # run: buggy 602ee602ee
when rollback say "The database rolls back the abandoned transaction." "There is no row and no event, so the database and the copy still agree." # run: fixed db55adb55a

expect violated every commit has its event
expect violated the copy ends up equal to the source
