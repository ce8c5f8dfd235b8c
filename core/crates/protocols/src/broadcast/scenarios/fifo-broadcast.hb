# chapter: Logical time and ordering
# position: 695
# summary: Sequence numbers and a hold-back queue make every process deliver a sender's messages in order.
# keywords: FIFO broadcast, FIFO order, reliable broadcast, multicast, sequence number, hold-back queue, message reordering, delivery
# digest: 30c2ed164ad42026 (world 3, broadcast 2)
# button: "Deliver on arrival" bug as-it-comes
# button: "Broadcast from n2" tell n2 broadcast 3

scenario "FIFO broadcast"
protocol broadcast
nodes 3
seed 1
latency 20ms
set order fifo

delay n1->n3 message #1 by 80ms
at 40ms tell n1 broadcast 1
at 80ms tell n1 broadcast 2
end 240ms

when post of n1 say "n1 broadcasts message #1 to the group." "Each message carries its sender's sequence number. The copy for n3 is delayed in the network." # run: this e1ea921ce8
when deliver of n2 say "n2 receives #1 and delivers it." "To deliver a message is to hand it to the application. That can happen later than receiving it." # run: this e1ea921ce8
when wait of n3 say "Message #2 overtakes #1, so n3 holds it back." "The gap in the sequence numbers tells n3 that a message is missing." # point: held-n3 # run: this e1ea9e1ea9
when deliver of n3 say "#1 arrives, and n3 delivers #1 and then #2." "This is FIFO order: every process delivers a sender's messages in the order in which they were sent." # point: delivered-n3 # run: this e1ea9e1ea9

expect n3 waiting 1 at 120ms
expect n2 delivered 1 2
expect n3 delivered 1 2
expect each sender's order is kept
