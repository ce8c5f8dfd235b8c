# chapter: Quorums and replication
# position: 1445
# summary: A quorum write that gets no reply is not rolled back, so a later read can return it.
# keywords: timeout, partial write, indeterminate result, write quorum, Dynamo, failed write, coordinator
# button: "Run without the crash" remove at 75ms crash
# digest: ee3f132a5e2a76cf (world 3, dynamo 2)

scenario "A write that times out may still take effect"
protocol dynamo
nodes 3
seed 1
latency 20ms..40ms
disk 1ms
set client-timeout 400ms
set anti-entropy off
client c1 at n1
client c2 at n2

drop n1->n2 store #1
at 20ms c1 put x 1
at 75ms crash n1
at 600ms c2 get x
end 800ms

when put say "c1 writes x = 1 through n1, the coordinator." "The write succeeds once W = 2 of the three replicas have confirmed it." # run: this 25d53e0c2e
when crash say "n1 crashes before it can reply to c1." "Its copy for n3 gets through, but the one for n2 is lost." # run: this 25d5300f4b
when give-up say "c1 times out, and cannot know if its write took effect." "Nothing rolls the write back, so it would be wrong to report it as failed." # point: c1-result # run: this 25d5300f4b
when read of n2 say "c2 reads from n2 and n3, and finds x = 1 on n3." "A read returns the newest value in its quorum, whether or not that write was acknowledged." # point: c2-n3 # run: this 25d5325d53
when answer of c2 say "c2 gets the value of the write that timed out." "A timeout means that the outcome is unknown. It does not mean that the write failed." # point: c2-result # run: this 25d5325d53

expect answered 0 at 590ms
expect answered 1
expect n3 x 1
expect linearizable
