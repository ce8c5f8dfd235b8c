# chapter: Circuit breakers
# position: 4410
# summary: A slow payment service holds every worker, so even pages that never call it fail.
# keywords: slow dependency, cascading failure, thread pool exhaustion, resource exhaustion, blocked workers
# digest: f75050b256d76e86 (world 3, breaker 2)

scenario "A slow dependency"
protocol breaker
nodes 1
latency 1ms..2ms
set workers 10
set queue 20
set timeout 10s
set service-times constant
set breaker off
set bulkhead 0
client c1

at 2s set payment-time 8s
end 10s

# button: "Add a bulkhead of 5" set bulkhead 5
# button: "Time out after 300 ms" set timeout 300ms

at 1s say "One request in four is a checkout, which calls the payment service." "The others are pages. n1's 10 workers are mostly idle." # run: this 45f1c34a6e
at 2s say "The payment service slows down to 8 s a call." "A worker that waits for it can do nothing else." # point: p1 # run: this 45f1c45f1c
at 5s say "All 10 workers are waiting for the payment service." "Pages queue behind the checkouts, or are refused." # point: workers # run: this 45f1c45f1c
at 9s say "Every page fails, although pages never call the payment service." "This is a cascading failure. A slow dependency does more harm than a dead one." # point: queue # run: this 45f1c45f1c

expect n1 payments-calls 10 at 5s
expect goodput = 0 at 9s
