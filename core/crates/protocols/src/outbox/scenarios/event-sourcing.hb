# chapter: Messaging
# position: 2572
# summary: The log of events is the source of truth, and a projection folds it into the current state.
# keywords: event sourcing, event store, projection, read model, CQRS, materialized view, replay
# button: "Rebuild the view" tell k1 rebuild
# button: "Take a snapshot" tell k1 snapshot
# button: "Pay in 20" c1 add balance 20
# digest: 29f230da94203b8f (world 3, outbox 1)

scenario "Event sourcing"
protocol outbox
nodes 1
latency 30ms
disk 2ms
set publish event-store
set relays 0
set brokers 0
set gap 20ms
set poll-interval 200ms
client c1

at 50ms c1 add balance 100
at 450ms c1 add balance -30
at 850ms c1 add balance 5
end 3s

when saved say "n1 appends an event: 100 was paid in." "The event store keeps what happened, not the balance. There is only one write, so there is no dual write." # point: e1 # run: this f8225d0427
at 500ms say "The projection k1 has read e1 from the log." "It applies each event to a view that answers queries, and sends the customer an email." # point: copy # run: this f8225df612
at 760ms say "A withdrawal is appended as a second event." "Nothing is overwritten, so the log is also a complete audit trail." # point: e2 # run: this f8225df612
at 1350ms say "The view says 75, which is the sum of the three events." "The view is derived data. It can be deleted at any time and rebuilt from the log." # point: copy # run: this f8225f8225

expect k1 rows balance 75
expect k1 position 3
expect the view matches a prefix of the log
