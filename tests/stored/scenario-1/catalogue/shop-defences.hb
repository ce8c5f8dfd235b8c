# chapter: A shop under load
# position: 4720
# summary: A timeout, a fallback, a breaker and a cache bring the shop back, one at a time.
# keywords: resilience, defence in depth, timeout, fallback, circuit breaker, cache, graceful degradation, shop
# digest: ea5d907941844bac (world 3, shop 1)

scenario "Defending the shop"
protocol shop
nodes 2
latency 1ms..2ms
set service-times constant
set queue 10
client c1

at 1s set recommendation-time 3s
at 4s set timeout 600ms
at 4s set fallback on
at 7s set breaker on
at 11s set rate 110
at 14s set cache-size 50
end 17s

at 3500ms say "Slow recommendations hold every worker, and the shop is down." "The web servers have no defences yet." # run: this 224e23c69b
at 4s say "The web servers get a 600 ms timeout and a fallback." "A page whose recommendations time out is served without them." # run: this 224e288b2b
at 6900ms say "Some requests succeed again, but many still fail." "Each page holds a worker for 600 ms, so 16 workers are not enough." # run: this 224e288b2b
when open say "A circuit breaker opens, and stops the calls for recommendations." "Pages no longer wait for them." # run: this 224e242610
at 11s say "A sale begins, and the load rises to 110 requests a second." "The database can answer only 66 queries a second." # run: this 224e20e2ac
at 14s say "Each web server gets a cache." "Most pages no longer need the database." # run: this 224e2224e2
at 16900ms say "The shop survives both the slow service and the sale." "Each defence removed one bottleneck, and none would have been enough alone." # run: this 224e2224e2

expect goodput = 0 at 3500ms
expect goodput > 2 at 6900ms
expect errors > 5 at 6900ms
expect errors = 0 at 11s
expect errors > 10 at 14s
expect errors = 0
