# chapter: Rate limiting
# position: 4520
# summary: One client floods a shared backend and starves another, until each gets its own limit.
# keywords: noisy neighbour, noisy neighbor, per-client limit, quota, fairness, multi-tenancy, isolation, rate limiting
# digest: 822e2ed5c66017d9 (world 3, limiter 1)

scenario "A noisy neighbour"
protocol limiter
nodes 1
latency 5ms
set limit 1000
set workers 5
set service-time 83ms
set service-times constant
set c1 rate 20
set c1 arrivals even
set c2 rate 20
client c1
client c2

at 3s set c2 rate 180
at 7s set limit 30
end 11s

# button: "Limit from the start" set limit 30
# button: "Never limit the clients" remove at 7s set limit

at 1500ms say "Two clients share a backend that can serve 60 requests per second." "Each sends 20, and their limit is too high to matter." # run: this 8eed6ef997
at 3s say "c2 begins to send 180 requests per second." "The backend's queue will fill with them." # point: c2 # run: this 8eed650763
at 6500ms say "c1 has done nothing wrong, but most of its requests now fail." "A full queue refuses whichever request arrives next." # point: c1 queue # run: this 8eed650763
at 7s say "Each client now gets a limit of 30 requests per second." "The gateway keeps a separate token bucket for each of them." # point: n1 # run: this 8eed68eed6
at 10500ms say "c1 is served in full again, and only c2 is refused." "The excess stops at the gateway, where refusing it costs almost nothing." # run: this 8eed68eed6

expect c1 served-per-second < 10 at 6500ms
expect c1 served-per-second >= 18 at 10500ms
expect c1 limited 0
expect c2 served-per-second <= 34
