# chapter: Networks
# position: 60
# summary: Six clients each see only a timeout, and cannot tell which failure caused it.
# keywords: timeout, partial failure, at-most-once, remote procedure call, RPC, message loss, process pause, queueing delay, unreliable network
# button: "Let the clients retry" set retry until-answered
# button: "Restart n3" restart n3
# digest: ebf43085386aa9ad (world 3, rpc 1)

scenario "Six reasons for a timeout"
protocol rpc
nodes 6
seed 1
latency 30ms
disk 2ms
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
end 1s

when request of c1 say "Six clients each ask their own server to add 1." "Each client sends its request once, and gives up if it has no reply after a timeout of 300 ms." # run: this 1f5371f537
at 200ms say "Each of the six calls runs into a different failure." "A request is lost or queued, a server is crashed or paused, or a reply is lost or delayed. The clients cannot see these labels." # run: this 1f5371f537
at 300ms say "No client has a reply yet, but n5 and n6 have added 1." ask "How many of the six servers will have added 1 in the end?" "Two" "Four" "Six" # point: counter-n5 counter-n6 # run: this 1f5371f537
when timeout of c1 say "All six clients time out and give up." "Each client has seen exactly the same thing, so it cannot tell which failure it ran into." # run: this 1f5371f537
when execute of n4 say "n4 resumes and adds 1, although c4 has given up." "A timeout does not cancel a request. The queued request now reaches n2 as well." # point: counter-n4 # run: this 1f5371f537
at 800ms say "Four servers have added 1, and no client knows it." "A timeout means that the outcome is unknown, not that the operation failed." bears out "Four" # run: this 1f5371f537

expect answered 0
expect n5 counter 1 at 200ms
expect n6 counter 1 at 200ms
expect n4 counter 0 at 399ms
expect n1 counter 0
expect n2 counter 1
expect n4 counter 1
expect n5 counter 1
expect n6 counter 1
expect no operation takes effect twice
