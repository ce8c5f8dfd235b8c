# chapter: A shop under load
# position: 4710
# summary: Slow recommendations take the whole shop down, including checkouts, which never call them.
# keywords: cascading failure, slow dependency, outage, thread pool exhaustion, retry storm, shop
# digest: 33d9d06b86965e3c (world 3, shop 2)

scenario "A shop with slow recommendations"
protocol shop
nodes 2
latency 1ms..2ms
set service-times constant
client c1

at 2s set recommendation-time 3s
end 10s

# button: "Time out and fall back" set timeout 200ms; set fallback on
# button: "Add a bulkhead of 4" set bulkhead 4; set fallback on

at 2s say "The recommendation service slows down to 3 s a call." "It only fills a box at the bottom of each page." # point: r1 # run: this 6945269452
at 3500ms say "All 16 workers are waiting for recommendations." "New requests queue up, and users begin to retry." # point: web # run: this 6945269452
at 9s say "Nothing succeeds, not even checkouts." "The least important service has taken the whole shop down." # run: this 6945269452

expect n1 recommendations-calls 8 at 3500ms
expect n2 recommendations-calls 8 at 3500ms
expect goodput = 0 at 9s
