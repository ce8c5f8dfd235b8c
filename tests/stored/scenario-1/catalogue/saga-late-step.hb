# chapter: Atomic commit and sagas
# position: 2365
# summary: A refund overtakes the charge that it should undo, so the service must refuse the charge when it arrives.
# keywords: saga, empty compensation, timeout, message reordering, compensating transaction, tombstone, Seata
# digest: 104607d61176d0d4 (world 3, saga 1)

scenario "A compensation that arrives first"
protocol saga
nodes 4
latency 28ms..32ms
disk 10ms
set stock 5
set funds 100
client c1
delay n1->n3 step #1 by 400ms

at 50ms c1 order 30
end 800ms

when timeout say "The charge is delayed, and the orchestrator times out." "It cannot tell whether the card was charged, so it has to request a refund." # run: this e4376e4376
when empty-compensation say "The refund arrives first, and there is nothing to undo." "Payments reports success, and records that this order must never be charged." # run: this e4376e4376
when cancel say "The item is released, and the order is cancelled." "The request to charge the card is still in the network." # run: this e4376e4376
when late-step say "The charge finally arrives, and payments refuses it." "Without its record of the refund, it would take the money for a cancelled order." # run: this e4376e4376

expect refused = 1
expect n2 stock 5
expect n3 card 100
