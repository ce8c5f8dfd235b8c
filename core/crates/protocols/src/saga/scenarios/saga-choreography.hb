# chapter: Atomic commit and sagas
# position: 2380
# summary: Services pass an order along by events, and retry a compensation that fails until it succeeds.
# keywords: saga, choreography, event-driven, domain event, outbox, compensation failure, retry, microservices
# button: "Use an orchestrator" set style orchestration
# button: "Let shipping succeed" remove at 0s tell n4
# digest: aeab70821c7bb99b (world 3, saga 1)

scenario "A choreographed saga"
protocol saga
nodes 4
latency 28ms..32ms
disk 10ms
set style choreography
set stock 5
set funds 100
client c1

at 0s tell n4 fail
at 50ms c1 order 30
at 200ms tell n3 fail
at 380ms tell n3 recover
end 800ms

when execute of n2 say "Inventory reacts to the event “placed” by reserving an item." "There is no orchestrator. Each service stores an event with its change, and sends it until it is acknowledged." # point: reserve # run: this 2abf41788e
when execute of n3 say "Payments reacts to “reserved” by charging the card." "The order service hears nothing until the end, so no single log shows how far the order has come." # point: charge # run: this 2abf41788e
when reject say "Shipping rejects the order, and the events turn back." "Payments subscribes to this event, and has to answer it with a refund." # point: ship # run: this 2abf4ef096
when error say "The refund fails, because payments is failing too." "A saga has no way to undo a compensation or to skip it. It can only try again." # point: refund # run: this 2abf4ef096
when compensate of n3 say "The event is sent again, and this time the refund works." "Payments publishes “refunded”, which tells inventory to release the item." # point: refund # run: this 2abf42abf4
when answer say "The order service hears “released” and cancels the order." "The steps were undone in reverse order, just as an orchestrator would have undone them." # point: order-1 # run: this 2abf42abf4

expect refused = 1
expect n2 stock 5
expect n3 card 100
