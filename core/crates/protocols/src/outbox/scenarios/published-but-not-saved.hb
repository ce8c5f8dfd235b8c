# chapter: Messaging
# position: 2548
# summary: Swapping the two lines does not help, because a crash then announces a change that never happened.
# keywords: dual write, dual-write problem, phantom event, atomicity
# button: "Use an outbox" set publish outbox
# button: "Save first" set publish after-commit
# digest: 7cfbb2914d7f9a23 (world 3, outbox 1)

scenario "Dual write: a phantom event"
protocol outbox
nodes 1
latency 30ms
disk 2ms
set publish before-commit
set gap 400ms
set client-timeout 700ms
client c1

at 100ms c1 save order paid
at 450ms crash n1
at 700ms restart n1
end 1200ms

when published say "This service publishes first, and saves afterwards." "Now no committed change can be without its event." # run: this 11671901fa
at 260ms say "k1 already believes that the order is paid." "It may ship the goods or send a receipt, although the database has no such row yet." # point: copy # run: this 11671901fa
when crash say "n1 crashes before it saves the order." "A published event cannot be taken back." # point: n1-2 # run: this 11671aef3b
at 950ms say "k1 has acted on a change that never happened." "Neither order of the two lines is safe, because a crash can always come between them." # point: copy rows # run: this 1167111671

expect d1 rows empty
expect k1 rows order paid
expect violated no event comes without a commit
expect violated the copy ends up equal to the source
