# chapter: Retries and overload
# position: 4340
# summary: Three layers each make four attempts, so one request reaches the failing server 64 times.
# keywords: retry amplification, nested retries, layers, multiplication, call chain, microservices
# digest: ed855f2c86765f81 (world 3, retries 1)

scenario "Retries in a chain of services"
protocol retries with bug retry-at-every-layer
nodes 1
latency 20ms
set middle-layers 2
set attempts 4
set backoff 0s
set timeout 10s
set retry-budget off
set error-percent 100
set service-time 10ms
set service-times constant
set rate 5
set arrivals even
client c1

at 250ms set rate 0
end 4400ms

# button: "Retry at one layer only" fix
# button: "Make only two attempts" set attempts 2

at 210ms say "c1 sends one request, which passes through m1 and m2 to n1." "n1 is broken, and answers everything with an error." # run: both 9593c49ff5 4f3278730e
at 450ms say "m2 has made four attempts, and reports the error to m1." "m1 retries, so m2 starts again with four more." # point: m2 # run: buggy 9593c9593c
at 1200ms say "m1 gives up too, after 16 attempts have reached n1." "Now c1 retries, and it all repeats." # point: m1 # run: buggy 9593c9593c
at 4190ms say "One request has become 4 × 4 × 4 = 64." "The server that is already failing gets the most load. Only one layer should retry." # point: n1 # run: buggy 9593c9593c
at 1300ms say "Only one layer retries, so n1 gets four attempts instead of 64." "The other layers pass the error on." # point: n1 # run: fixed 4f3274f327

expect n1 requests 4 at 450ms
expect n1 requests 16 at 1200ms
expect n1 requests 64 at 4190ms
expect violated retries do not multiply
