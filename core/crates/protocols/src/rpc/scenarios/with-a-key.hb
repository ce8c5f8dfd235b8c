# chapter: Networks
# position: 80
# summary: Idempotency keys let a server spot a retry and apply the operation only once.
# keywords: idempotency key, idempotence, idempotent, exactly-once, effectively-once, deduplication, request ID, retry, RPC
# button: "Run it without keys" set keys off
# button: "Use a new key for each try" bug key-per-try
# digest: 010c7c6678d35eea (world 3, rpc 1)

scenario "Idempotency keys"
protocol rpc
nodes 6
seed 1
latency 30ms
disk 2ms
set retry until-answered
set keys on
set client-timeout 300ms
client c1 at n1
client c2 at n2
client c3 at n3
client c4 at n4
client c5 at n5
client c6 at n6

drop c1->n1 request #1
drop n5->c5 reply #1
delay n6->c6 reply #1 by 400ms
at 90ms clog c2->n2 for 560ms
at 90ms crash n3
at 90ms pause n4 for 560ms
at 100ms c1 add 1
at 100ms c2 add 1
at 100ms c3 add 1
at 100ms c4 add 1
at 100ms c5 add 1
at 100ms c6 add 1
at 600ms restart n3
end 1200ms

when request of c1 say "Six clients each send “add 1” with an idempotency key." "The key identifies the operation. Each call runs into a different failure, so every client will have to retry." # run: this 849a0e16c6
when execute of n5 say "n5 adds 1 and records the key together with its reply." "This idempotency table is on disk with the counter. The reply to c5 is about to be lost." # point: key-c5 # run: this 849a0e16c6
when retry of c1 say "All six clients time out and retry with the same key." "A client still cannot tell whether its first try took effect, but it no longer needs to know." # run: this 849a0e16c6
when repeat of n5 say "n5 recognises the key and repeats its first reply." "It does not add 1 again. This is called deduplication." # point: key-c5 # run: this 849a0e16c6
when execute of n3 say "n3 has restarted and does not know the key, so it adds 1." "The earlier tries arrived while n3 was down. The same rule is right whether or not they took effect." # point: counter-n3 # run: this 849a0849a0
at 1100ms say "Every counter says 1, and every client has its reply." "This is exactly-once semantics. Messages are still lost and repeated, but each operation takes effect once." # run: this 849a0849a0

expect answered 6
expect n1 counter 1
expect n2 counter 1
expect n3 counter 1
expect n4 counter 1
expect n5 counter 1
expect n6 counter 1
expect no operation takes effect twice
expect answered operations took effect
