# chapter: Networks
# position: 70
# summary: Clients that retry until they get a reply can make an operation take effect twice.
# keywords: retry, at-least-once, duplicate request, idempotence, idempotent, timeout, RPC
# button: "Use idempotency keys" set keys on
# button: "Never retry" set retry never
# digest: a77d766b8e98c9f6 (world 3, rpc 1)

scenario "Retries: at-least-once execution"
protocol rpc
nodes 6
seed 1
latency 30ms
disk 2ms
set retry until-answered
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

when request of c1 say "Six clients each ask their own server to add 1." "Each call runs into a different failure. A client that has no reply after 300 ms will retry." # run: this e35c23dab0
when execute of n5 say "n5 adds 1, but its reply to c5 will be lost." "The operation has taken effect, and c5 has no way to know it." # point: counter-n5 # run: this e35c23dab0
when retry of c1 say "All six clients time out and send the request again." "A retry looks exactly like a new request to add 1, so a server cannot tell the two apart." # run: this e35c23dab0
when answer of c5 say "c5 asked to add 1 once, but the counter is now 2." "n5 executed both the original request and the retry. Adding is not idempotent, so the duplicate changes the result." # point: counter-n5 # run: this e35c23dab0
when execute of n4 say "n4 resumes and executes both of c4's requests." "n2 does the same when its two queued requests arrive. A retry can cause a duplicate even if nothing was lost." # point: counter-n4 # run: this e35c2e35c2
at 1100ms say "Every client has a reply, but four counters say 2." "Retrying gives at-least-once semantics: no operation is missed, but some take effect more than once." # point: counter-n2 counter-n4 counter-n5 counter-n6 # run: this e35c2e35c2

expect answered 6
expect n1 counter 1
expect n2 counter 2
expect n3 counter 1
expect n4 counter 2
expect n5 counter 2
expect n6 counter 2
expect violated no operation takes effect twice
expect answered operations took effect
