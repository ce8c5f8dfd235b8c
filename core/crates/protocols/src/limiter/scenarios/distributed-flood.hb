# chapter: Security
# position: 5340
# summary: Twelve sources each stay under the limit per client, and together overload the backend.
# keywords: DDoS, distributed denial of service, botnet, flood, per-client limit, rate limiting, load shedding, Sybil attack
# button: "Serve c1 first" set shedding priority
# button: "Halve the limit" set limit 15
# digest: 8f40bbaa7cde2866 (world 3, limiter 1)

scenario "A flood from many sources"
protocol limiter
nodes 1
latency 5ms
set limit 30
set workers 5
set service-time 83ms
set service-times constant
set priority low
set c1 priority high
set c1 arrivals even
set c1 rate 20
client c1
client c2
client c3
client c4
client c5
client c6
client c7
client c8
client c9
client c10
client c11
client c12
client c13

at 2s set rate 20
end 7s

at 1500ms say "c1 sends 20 requests per second to a backend that can serve 60." "The gateway allows each client 30." # point: c1 # run: this 8201195a24
at 3s say "Twelve more clients each send 20 requests per second." "None of them exceeds its limit, so the gateway passes the flood." # point: crowd # run: this 8201182011
at 6500ms say "The backend sheds most requests, including most of c1's." "A limit per client does not bound the total, and an attacker can add clients." # point: c1 queue # run: this 8201182011

expect c1 served-per-second >= 19 at 1900ms
expect c1 served-per-second < 10 at 6500ms
expect c1 limited 0
expect no client exceeds its limit
