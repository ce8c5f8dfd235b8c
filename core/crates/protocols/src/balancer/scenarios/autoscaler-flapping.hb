# chapter: Autoscaling and deployment
# position: 4210
# summary: Without a stabilisation window, the autoscaler removes servers just before it needs them again.
# keywords: autoscaling, flapping, thrashing, oscillation, stabilisation window, stabilization, cooldown, hysteresis, HPA
# digest: 3b7aa22e4781ec7a (world 3, balancer 2)
# figure: scaling

scenario "Flapping and the stabilisation window"
protocol balancer with bug no-stabilisation
nodes 6
seed 1
latency 250us
set controllers 1
set spares 2
set autoscale on
set policy least-outstanding
set service-time 50ms
set service-times constant
set arrivals even
set start-up 1500ms
set rate 48
client c1
at 1s set rate 16
at 3s set rate 48
at 8s set rate 16
at 10s set rate 48
end 15s

# button: "Wait before scaling in" fix

at 1s say "The load drops for two seconds, as it will again later." "Four servers are right for the normal load." # run: both 8e5a41e74b 88105ad31c
when scale-in say "The autoscaler removes a server after a single low measurement." "A second later, it removes another." # point: k1 # run: buggy 8e5a41e74b
at 4500ms say "The load is back, and requests queue while new servers start up." "Stopping a server is quick, but starting one is slow." # run: buggy 8e5a430d61
at 13s say "The same happens after the next dip." "The number of servers flaps, and it is always too low just when the load returns." # run: buggy 8e5a48e5a4
at 4500ms say "The autoscaler has kept all four servers through the dip." "It uses the highest number that it has wanted in the last 5 s, so no request has to wait." # run: fixed 8810566aff

expect violated the number of servers does not flap
expect k1 replicas 3 at 2500ms
expect k1 replicas 2 at 3500ms
expect queue-depth > 5 at 4500ms
expect queue-depth > 5 at 12s
