# chapter: Rate limiting
# position: 4530
# summary: Three gateways each enforce the whole limit, so a client gets three times as much.
# keywords: distributed rate limiting, local rate limit, global rate limit, API gateway, horizontal scaling
# digest: dac322ad46f01984 (world 3, limiter 1)

scenario "One limit, three gateways"
protocol limiter with bug each-gateway-in-full
nodes 3
latency 5ms
set limit 15
set burst 15
set arrivals even
set rate 12
client c1

at 2s set rate 72
end 7s

# button: "Divide the limit" fix
# button: "Use five gateways" nodes 5

at 1s say "c1 may send 15 requests per second, and sends 12." "Its requests go to the three gateways in turn." # run: both f8caf48c06 b3fa9e8df0
at 2s say "c1 speeds up to 72 requests per second." "Each gateway sees only a third of them." # run: both f8caff8caf b3fa9b3fa9
at 6500ms say "c1 gets about 45 requests per second, although its limit is 15." "Each gateway allows the whole limit, so adding a gateway raises it." # point: n1 n2 n3 # run: buggy f8caff8caf
at 6500ms say "Each gateway allows 5 requests per second, which makes 15." "This needs no coordination, but it is fair only if a client's requests are spread evenly." # run: fixed b3fa9b3fa9

expect c1 served-per-second >= 43
expect c1 served-per-second <= 47
expect violated no client exceeds its limit
