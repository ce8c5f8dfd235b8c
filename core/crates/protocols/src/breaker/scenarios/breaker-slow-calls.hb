# chapter: Circuit breakers
# position: 4440
# summary: Calls that succeed too slowly count as failures, and open the breaker.
# keywords: slow call, grey failure, brownout, circuit breaker, latency threshold
# digest: e19df9b4ee709826 (world 3, breaker 2)

scenario "Slow calls open the breaker"
protocol breaker
nodes 1
latency 1ms..2ms
set workers 20
set queue 20
set window 10
set minimum-calls 10
set open-time 4s
set probes 3
set service-times constant
client c1

at 2s set recommendation-time 400ms
at 5s set slow-call 200ms
end 9s

# figure: recommendations-breaker
# button: "Count only errors" remove at 5s set slow-call
# button: "Turn the fallback off" set fallback off

at 2s say "Recommendations take 400 ms, within the 1 s timeout." "No call fails, so the breaker stays closed." # point: r1 # run: this 5b28091ee9
at 4500ms say "Every page now takes over 400 ms, and holds a worker for all that time." "A breaker that counts only errors does not notice." # point: window # run: this 5b28091ee9
when open say "Calls over 200 ms now count as failures, so the breaker opens." "Pages are served without recommendations, and are fast again." # point: breaker-r1 window # run: this 5b2805b280

expect p50 > 400ms at 4500ms
expect p99 < 100ms at 8s
expect overall-errors = 0
