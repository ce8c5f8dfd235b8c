# chapter: Messaging
# position: 2545
# summary: The service crashes between saving and publishing, so the consumer never hears of the change.
# keywords: dual write, dual-write problem, lost event, atomicity, idempotent consumer
# button: "Use an outbox" set publish outbox
# button: "Publish first" set publish before-commit
# digest: d6e57500c7595ee0 (world 3, outbox 1)

scenario "Dual write: a lost event"
protocol outbox
nodes 1
latency 30ms
disk 2ms
set publish after-commit
set idempotent on
set gap 400ms
set client-timeout 700ms
client c1

at 100ms c1 save order paid
at 450ms crash n1
at 700ms restart n1
end 1200ms

when saved say "Line 1 has committed the order." "The event has not been published yet." # point: rows # run: this 5a6f057eb2
when crash say "n1 crashes between the two lines." "The database keeps the row, but the intention to publish was only in memory." # point: n1-2 # run: this 5a6f013c24
at 950ms say "n1 is back, and knows nothing about the missing event." "k1 is an idempotent consumer, but that only removes duplicates. It cannot bring back an event that was never sent." # point: rows copy # run: this 5a6f05a6f0

expect d1 rows order paid
expect k1 rows empty
expect violated every commit has its event
expect violated the copy ends up equal to the source
