# chapter: Circuit breakers
# position: 4400
# summary: A breaker opens when the payment service fails, probes it, and closes when it is back.
# keywords: circuit breaker, open, half-open, closed, probe, fail fast, resilience4j, Hystrix
# digest: ad3bffeb4e205a33 (world 3, breaker 2)

scenario "A circuit breaker"
protocol breaker
nodes 1
latency 1ms..2ms
set workers 10
set queue 20
set window 10
set minimum-calls 10
set open-time 2s
set probes 3
set timeout 300ms
set bulkhead 0
set checkout-percent 40
client c1

at 2s crash p1
at 6500ms restart p1
end 10s

# button: "Turn the breaker off" set breaker off
# button: "Restart p1 now" restart p1
# button: "Crash the database" crash d1

at 1s say "n1 calls each of its dependencies through a circuit breaker." "A closed breaker lets calls through, and counts how many of the last 10 have failed." # point: window # run: this 600653e08c
when crash say "The payment service goes silent." "Each checkout now holds one of n1's workers until its 300 ms timeout." # point: p1 # run: this 60065a844f
when open say "Half of the last 10 calls have failed, so the breaker opens." "Checkouts now fail at once. They hold no workers, and send nothing to p1." # point: breaker-p1 window # run: this 60065a844f
when half-open say "After 2 s the breaker is half-open, and lets three probes through." "They will time out, so it will open again." # point: breaker-p1 window # run: this 60065a844f
when restart say "The payment service is back." "n1 will find out with its next probes." # point: p1 # run: this 6006560065
when close say "The probes have succeeded, so the breaker closes." "Checkouts work again, and nobody had to intervene." # point: breaker-p1 # run: this 6006560065

expect n1 payments-breaker open at 4s
expect n1 payments-breaker closed
expect c1 failed-pages 0
