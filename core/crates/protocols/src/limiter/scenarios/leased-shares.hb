# chapter: Rate limiting
# position: 4560
# summary: Gateways lease shares of a client's rate, so the limit follows the traffic without a round trip per request.
# keywords: distributed rate limiting, lease, quota, Doorman, capacity lease, global rate limit, sticky sessions
# digest: 00aa428e1b9b131b (world 3, limiter 1)

scenario "Leased shares of a limit"
protocol limiter
nodes 3
latency 5ms
set sharing leases
set limit 30
set burst 15
set lease 2s
set arrivals even
set rate 25
client c1 at n1

at 4s cut n1--r1
at 8s heal
end 12s

# button: "Use fixed equal shares" set sharing split
# button: "Use leases of 5 s" set lease 5s

at 200ms say "Each gateway leases a third of c1's 30 requests per second." "But c1 sends all of its 25 to n1." # run: this f1b37c2dd0
at 3500ms say "The counter has moved almost the whole rate to n1." "Gateways report their demand when they renew, and decide about each request by themselves." # point: n1 # run: this f1b37c2dd0
at 5s say "n1 is cut off from the counter, but c1 notices nothing." "A lease is valid for 2 seconds, and a short outage does not matter." # run: this f1b37cd377
when counter-lost say "n1's lease has expired, so it refuses c1's requests." "The counter may now give that share to the other gateways." # point: n1 # run: this f1b37cd377
at 11500ms say "n1 has its share back." "It had to wait until the other gateways had given it up." # run: this f1b37f1b37

expect n1 share-of-c1 10 at 200ms
expect n1 share-of-c1 >= 26 at 3500ms
expect c1 failed 0 at 5s
expect c1 served-per-second >= 24
