# chapter: Start here
# position: 20
# summary: A client cannot tell a lost reply from a lost request, so its retry makes the server do the work twice.
# keywords: timeout, retry, message loss, packet loss, request and reply, idempotence, idempotent, unreliable network
# button: "Deliver the first reply" remove drop
# button: "Crash the server" crash n1
# digest: 624223e065b27363 (world 3, echo 1)

scenario "A lost reply"
protocol echo
nodes 1
seed 1
latency 20ms..40ms
client c1

drop n1->c1 back #1
at 100ms c1 echo hello
end 600ms

when request say "c1 sends a request to n1 and starts a 150 ms timeout." "c1 cannot see the network or the server. All it can observe is whether a reply arrives." # point: c1 # run: this d5374d5374
when lost say "n1 handles the request, but its reply is lost." "To c1, this looks the same as a lost request, a crashed server or a slow one." # run: this d5374d5374
at 251ms say "The timeout expires, so c1 sends the request again." "This is a retry. c1 does not know that n1 has already done the work." # run: this d5374d5374
when answer say "c1 gets a reply, but n1 has handled the request twice." "An echo is idempotent, so repeating it does no harm. A payment would have been made twice." # point: n1 # run: this d5374d5374

expect answered 0 at 250ms
expect n1 echoes 1 at 250ms
expect answered 1
expect n1 echoes 2
expect linearizable
