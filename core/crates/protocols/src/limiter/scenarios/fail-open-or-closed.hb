# chapter: Rate limiting
# position: 4550
# summary: A gateway that cannot reach the shared counter must either refuse good requests or break the limit.
# keywords: fail open, fail closed, distributed rate limiting, shared counter, Redis outage, CAP
# digest: 6eb18708dfc4242f (world 3, limiter 1)

scenario "Fail open or fail closed"
protocol limiter
nodes 2
latency 5ms
set sharing counter
set limit 30
set arrivals even
set c1 rate 20
set c2 rate 60
client c1
client c2

at 3s cut n2--r1
at 7s heal
end 10s

# button: "Fail open" set fallback open
# button: "Fall back to equal shares" set fallback split

at 2500ms say "Both gateways ask the counter about every request." "c1 stays below the limit of 30 per second, and c2 is held to it." # run: this 9d8cf2e3fe
when counter-lost say "n2 is cut off from the counter." "It cannot know how many requests n1 has passed." # point: n2 # run: this 9d8cf39e29
at 6500ms say "n2 fails closed, so c1 loses half of its requests." "The limit holds, but an outage of the limiter has become an outage of the service." # point: n2 c1 # run: this 9d8cf39e29
at 9500ms say "The link is back, and c1 is served in full." "Failing open would have kept c1 served, and let c2 exceed its limit." # run: this 9d8cf9d8cf

expect c1 served-per-second <= 11 at 6500ms
expect c1 served-per-second >= 19
expect no client exceeds its limit
