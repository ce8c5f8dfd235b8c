# chapter: Load balancing
# position: 4170
# summary: A server that fails every request at once looks idle, so it attracts most of the traffic.
# keywords: sinkhole, black hole, fast failures, least outstanding requests, least connections, error rate
# digest: 87309504a88eeaaf (world 3, balancer 2)

scenario "A server that fails fast"
protocol balancer with bug errors-look-fast
nodes 4
seed 1
latency 250us
set rate 60
set service-time 120ms
set workers 3
set policy least-outstanding
client c1
at 3s set n3 error-rate 100
end 8s

# button: "Count errors as load" fix
# button: "Use round robin" set policy round-robin

at 1s say "The balancer picks the server with the fewest outstanding requests." "All four servers are equally fast, so each gets about a quarter." # run: both 910db4fb5c 1766b7531b
at 3s say "n3 now fails every request at once, but passes its health checks." "It never has a request outstanding for long." # point: n3 # run: both 910db910db 1766b1766b
at 6s say "n3 always looks idle, so it attracts about two thirds of all requests." "One broken server out of four takes most of the service down. This is called sinkholing." # point: n3 # run: buggy 910db910db
at 6s say "The balancer counts each recent error as an outstanding request." "n3 now looks busy, and gets fewer than one request in ten." # run: fixed 1766b1766b

expect violated errors do not attract requests
expect errors >= 38 at 6s
expect goodput <= 24 at 6s
