# chapter: Messaging
# position: 2542
# summary: A service saves a row in its database and then publishes an event, which works if nothing fails.
# keywords: dual write, event-driven architecture, domain event, microservices, message broker
# button: "Crash the service" crash n1
# button: "Publish first" set publish before-commit
# button: "Use an outbox" set publish outbox
# digest: bb1e07fd27bc02ca (world 3, outbox 1)

scenario "Save, then publish"
protocol outbox
nodes 1
latency 30ms
disk 2ms
set publish after-commit
set gap 400ms
client c1

at 100ms c1 save order paid
end 1400ms

at 135ms say "The service n1 runs line 1, which saves the order." "Another service, k1, keeps a copy of the orders, and has to be told about every change." # point: n1-1 # run: this 097a5097a5
when saved say "The row is committed, but line 2 has not run yet." "At this moment, only n1's memory says that an event still has to be published." # point: rows n1-2 # run: this 097a5097a5
when enqueue say "Line 2 publishes event e1 to the broker." "This is a dual write: two writes to two systems, with no transaction around them." # point: queue # run: this 097a5097a5
at 720ms say "k1's copy now matches the database." "Nothing failed between the two lines, which is why this code passes its tests." # point: copy # run: this 097a5097a5

expect answered 1
expect k1 rows order paid
expect every commit has its event
