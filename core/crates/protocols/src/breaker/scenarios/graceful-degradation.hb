# chapter: Circuit breakers
# position: 4430
# summary: When recommendations fail, the shop serves its pages without them.
# keywords: graceful degradation, fallback, degraded response, optional dependency, partial result
# digest: b22ce61fe1fba8a3 (world 3, breaker 2)

scenario "A page without recommendations"
protocol breaker
nodes 1
latency 1ms..2ms
set workers 10
set queue 20
set window 10
set minimum-calls 10
set open-time 2s
set probes 3
set fallback off
client c1

at 2s kill r1
at 5s set fallback on
end 9s

# figure: recommendations-breaker
# button: "Fall back from the start" set fallback on
# button: "Restart r1 now" restart r1

when kill say "The recommendation service dies, and its machine refuses every call." "n1 treats recommendations as a vital part of a page." # point: r1 # run: this a3057ab04a
at 4s say "Every page fails, and only checkouts succeed." "The breaker makes pages fail quickly, but it cannot make them succeed." # point: failures # run: this a3057ab04a
at 5s say "n1 can now serve a page without recommendations." "This fallback marks the reply as degraded, so that monitoring can still see the problem." # run: this a3057a3057
at 8s say "No request fails any more." "Users get a slightly worse page instead of an error. This is graceful degradation." # point: degraded # run: this a3057a3057

expect errors > 20 at 4s
expect errors = 0 at 8s
expect c1 degraded > 60
