# chapter: Circuit breakers
# position: 4420
# summary: A bulkhead limits how many workers may wait for the slow service, so pages survive.
# keywords: bulkhead, isolation, concurrency limit, semaphore, blast radius, Erlang B
# digest: 8ff9035816931573 (world 3, breaker 1)

scenario "A bulkhead"
protocol breaker
nodes 1
latency 1ms..2ms
set workers 12
set queue 20
set timeout 10s
set service-times constant
set breaker off
set bulkhead 6
client c1

at 2s set payment-time 8s
end 10s

at 2s say "The payment service slows down to 8 s a call." "This time, at most 6 of n1's 12 workers may wait for any one dependency." # run: this 1bfec1bfec
at 5s say "Six workers wait for payments, and further checkouts are refused." "The other six are free to serve pages." # run: this 1bfec1bfec
at 9s say "Checkouts fail, but pages do not." "The bulkhead keeps the failure within the feature that needs the slow service." # run: this 1bfec1bfec

expect n1 payments-calls 6 at 5s
expect c1 failed-pages 0
