# chapter: Logical time and ordering
# position: 780
# summary: Five processes share one resource without a coordinator, by sorting their requests by Lamport timestamp.
# keywords: mutual exclusion, distributed mutual exclusion, Lamport's algorithm, critical section, Lamport clock, total order, request queue
# digest: 6680966bd55c5bfb (world 3, mutex 2)
# button: "Use Ricart-Agrawala" set algorithm ricart-agrawala
# button: "Crash n3" crash n3

scenario "Lamport's mutual exclusion algorithm"
protocol mutex
nodes 5
seed 1
latency 20ms..40ms
set stay 80ms

at 100ms tell all enter
end 1s

when ask of n1 say "Five processes request a shared resource at the same time." "Each sends a request with its Lamport timestamp to all the others. All five timestamps are 1, so process IDs break the tie." # run: this 4258942589
when reply of n1 say "Each process queues the requests and acknowledges them." "There is no coordinator. Every process sorts its own copy of the queue in the same way." # run: this 4258942589
when enter of n1 say "n1 enters the critical section." "Its request is first in its queue, and it has heard something later from everyone. On FIFO channels, no earlier request can still arrive." # point: queue-n1 # run: this 4258942589
when leave of n1 say "n1 leaves and sends a release to all the others." "Each of them removes n1's request from its queue." # point: queue-n1 # run: this 4258942589
when enter of n2 say "n2's request is now first in its queue, so n2 enters." "No one had to grant it the resource. n2 worked that out from its own queue." # point: queue-n2 # run: this 4258942589
when enter of n5 say "n5 enters last, in timestamp order." "Each entry costs 3(N-1) messages, here 12: a request, an acknowledgement and a release for each other process." # point: section # run: this 4258942589

expect n1 state inside at 150ms
expect n1 entered 1
expect n2 entered 1
expect n3 entered 1
expect n4 entered 1
expect n5 entered 1
expect one node in the critical section
expect granted in timestamp order
