# chapter: Logical time and ordering
# position: 820
# summary: Lamport's algorithm lets two processes in at once if an acknowledgement can overtake a request.
# keywords: mutual exclusion, FIFO channel, message reordering, Lamport's algorithm
# digest: a454b45e1440bc63 (world 3, mutex 2)
# button: "Use FIFO channels" fix

scenario "Mutual exclusion without FIFO channels"
protocol mutex with bug overtaking
nodes 2
seed 1
latency 20ms..40ms
set stay 300ms

delay n1->n2 request #1 by 200ms
at 100ms tell n1 n2 enter
end 800ms

when ask of n1 say "n1 and n2 request the resource at the same time." "n1's request has priority, but it is delayed in the network." # run: both 082d9082d9 1311013110
when enter of n1 say "n1 acknowledges n2's request, and enters first." "The acknowledgement will reach n2 before n1's own request does." # run: both 082d9082d9 1311013110
when enter of n2 say "n2 gets the acknowledgement and enters too." "n2 has heard something later from n1, so it assumes that n1 has no earlier request. That is only true on a FIFO channel." # point: queue-n2 # run: buggy 082d9082d9
at 160ms say "n2 keeps waiting, because it handles n1's messages in order." "Lamport's algorithm needs first-in, first-out (FIFO) channels." # run: fixed 1311013110
when enter of n2 say "n1 has left, and only now does n2 enter." "n2 saw n1's request before the acknowledgement, and waited for its turn." # run: fixed 1311013110

expect violated one node in the critical section
