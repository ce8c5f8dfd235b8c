# chapter: Atomic commit and sagas
# position: 2370
# summary: The result of a refund is lost, and the retry pays the customer back a second time.
# keywords: saga, idempotent compensation, idempotency, retry, duplicate, double refund, at-least-once delivery
# button: "Make the refund idempotent" fix
# button: "Deliver the first result" remove drop
# digest: 23e5afea06fe4e98 (world 3, saga 1)

scenario "A compensation that runs twice"
protocol saga with bug refund-twice
nodes 4
latency 28ms..32ms
disk 10ms
set stock 5
set funds 100
client c1
drop n3->n1 result #2

at 0s tell n4 fail
at 50ms c1 order 30
end 900ms

when reject say "Shipping rejects the order after the card was charged." "The orchestrator now compensates in reverse order: first the charge, then the reservation." # point: ship # run: both d76b4d76b4 314c9314c9
when lost say "Payments has refunded 30, but its result is lost." "The orchestrator must retry a compensation until it hears that it has succeeded." # point: refund # run: both d76b4d76b4 314c9314c9
at 600ms say "The retry refunds another 30, so the card now has 130." "A compensation can arrive any number of times, so it has to be idempotent." # point: payments # run: buggy d76b4d76b4
when repeat say "Payments has already refunded this order, and says so." "The refund is idempotent, so the card stays at 100." # point: refund # run: fixed 314c9314c9

expect n3 card 130
expect violated no effect happens twice
expect violated stock and money add up
