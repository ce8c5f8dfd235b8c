# chapter: Atomic commit and sagas
# position: 2360
# summary: The orchestrator crashes halfway through an order, and resumes it from its log without charging twice.
# keywords: saga, saga log, orchestrator, crash recovery, forward recovery, idempotency, durable execution
# button: "Keep the orchestrator down" remove at 400ms restart
# button: "Crash payments" crash n3
# digest: c561b1be5ea3fead (world 3, saga 1)

scenario "A saga survives a crash"
protocol saga
nodes 4
latency 28ms..32ms
disk 10ms
set stock 5
set funds 100
client c1

at 50ms c1 order 30
at 220ms crash n1
at 400ms restart n1
end 800ms

when crash say "The orchestrator crashes just after the card is charged." "The result is lost. Unlike in two-phase commit, no service holds a lock while n1 is down." # run: this 90efa05364
when resume-saga say "n1 restarts, and its log says that the charge was requested." "It cannot know whether the charge happened, so it requests it again." # point: order-1 # run: this 90efa90efa
when repeat say "Payments recognises the order and does not charge again." "Each step is idempotent: the service stores the order's number together with the change." # point: charge # run: this 90efa90efa
when answer say "The saga carries on, and the order completes." "The crash delayed the order, but every step took effect exactly once." # run: this 90efa90efa

expect answered 1
expect n3 card 70
expect n4 parcels 1
