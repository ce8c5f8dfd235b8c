# chapter: Logical time and ordering
# position: 810
# summary: Lamport timestamps give a total order only if process IDs break the ties.
# keywords: mutual exclusion, tie-breaking, Lamport timestamp, total order, Ricart-Agrawala
# digest: 96ff7e438b084b69 (world 3, mutex 2)
# button: "Break ties by process ID" fix

scenario "Mutual exclusion without a tie-breaker"
protocol mutex with bug ignore-ties
nodes 3
seed 1
latency 20ms..40ms
set algorithm ricart-agrawala

at 100ms tell n1 n2 enter
end 400ms

when ask of n1 say "n1 and n2 request the resource with the same timestamp." "Concurrent events can have equal Lamport timestamps." # point: asks-n1 asks-n2 # run: both 016f9016f9 3c0163c016
when reply of n1 say "n1's request is not earlier than n2's, so n1 replies." "n2 gives n1 its permission for the same reason." # run: buggy 016f9016f9
when enter say "{node} has every reply and enters the critical section." "The other process is about to do the same." # run: buggy 016f9016f9
at 390ms say "Both processes were in the critical section at once." "When two timestamps are equal, the process IDs must decide which request goes first." # run: buggy 016f9016f9
when defer of n1 say "The lower ID wins the tie, so n1 defers its reply to n2." "Both processes apply the same rule, so they agree on who goes first." # point: defers-n1 # run: fixed 3c0163c016
when enter of n1 say "n1 enters while n2 waits." "n2 still needs n1's reply." # run: fixed 3c0163c016
when enter of n2 say "n1 has left and sent its reply, so n2 enters." "A timestamp and a process ID together put all requests in a total order." # run: fixed 3c0163c016

expect violated one node in the critical section
