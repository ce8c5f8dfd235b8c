# chapter: Load balancing
# position: 4180
# summary: One server dies, the others are too busy to pass their health checks, and the balancer ejects them all.
# keywords: cascading failure, health check, panic threshold, fail open, overload, domino effect, N+1 capacity
# digest: 462065ac08b7a7c2 (world 3, balancer 2)

scenario "Health checks under overload"
protocol balancer with bug eject-all
nodes 4
seed 1
latency 250us
set rate 88
set arrivals even
set service-times constant
set queue 30
set probes queued
client c1
at 2100ms kill n4
end 11s

# button: "Add a panic mode" fix
# button: "Answer probes at once" set probes direct

at 1s say "Four servers can finish 100 requests per second, and get 88." "Their health checks wait in the same queue as the requests." # run: both 3d7cf03a1c 3ef354ccc9
when kill say "n4 dies, which leaves a capacity of 75." "Once n4 is ejected, the other three get more than they can finish." # point: n4 # run: both 3d7cf3d7cf 3ef353ef35
at 6s say "The queues are now so long that the probes time out." "The servers work as fast as ever, but to the balancer they look dead." # point: servers # run: both 3d7cf3d7cf 3ef353ef35
at 7900ms say "The balancer has ejected every server, and refuses all requests." "The servers will drain, pass their probes, fill up and be ejected again." # run: buggy 3d7cf3d7cf
when panic say "Most probes fail, so the balancer stops believing them." "In panic mode it uses all servers, even n4, and the goodput stays at 75." # run: fixed 3ef353ef35

expect violated working servers are not all ejected
expect goodput = 75 at 6s
expect b1 healthy 0 at 7900ms
expect errors = 88 at 8s
expect b1 healthy 3 at 9s
