# chapter: Logical time and ordering
# position: 790
# summary: Deferring a reply makes release messages unnecessary, which saves a third of the messages.
# keywords: mutual exclusion, distributed mutual exclusion, Ricart-Agrawala, deferred reply, critical section, message complexity
# digest: 561caf7ca96c4881 (world 3, mutex 2)
# button: "Use Lamport's algorithm" set algorithm lamport
# button: "Let n1 ask too" tell n1 enter

scenario "The Ricart-Agrawala algorithm"
protocol mutex
nodes 5
seed 1
latency 20ms..40ms
set algorithm ricart-agrawala
set stay 80ms

at 100ms tell n4 enter
at 110ms tell n2 enter
end 700ms

when ask of n4 say "n4 asks all the others for permission to enter." "It may enter the critical section once every one of them has replied." # run: this 15b09e3e70
when ask of n2 say "n2 asks too, before it has heard of n4's request." "Both requests have the timestamp 1, so the lower process ID, n2, has priority." # run: this 15b0915b09
when defer of n2 say "n2 receives n4's request and defers its reply." "A process defers its reply while it is inside, or while it is waiting with an earlier request." # point: defers-n2 # run: this 15b0915b09
when enter of n2 say "n2 has a reply from everyone, and enters." "n4 replied at once, because n2's request comes before its own." # point: section # run: this 15b0915b09
when leave of n2 say "n2 leaves and sends the deferred reply to n4." "This one message both releases the resource and grants it." # run: this 15b0915b09
when enter of n4 say "n4 now has all four replies, and enters." "Each entry costs 2(N-1) messages, here 8. Lamport's algorithm needs 12." # run: this 15b0915b09

expect n2 deferred n4 at 160ms
expect n2 entered 1
expect n4 entered 1
expect one node in the critical section
expect granted in timestamp order
