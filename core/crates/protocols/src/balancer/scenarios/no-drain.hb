# chapter: Autoscaling and deployment
# position: 4230
# summary: Old servers are stopped with requests still in their queues.
# keywords: connection draining, graceful shutdown, lame duck, deregistration delay, SIGTERM, rolling deployment
# digest: 59353438be91ddbe (world 3, balancer 2)

scenario "Connection draining"
protocol balancer with bug no-drain
nodes 5
seed 1
latency 250us
set controllers 1
set spares 1
set rate 40
set service-time 200ms
set service-times constant
set workers 4
set timeout 1500ms
client c1
at 1s set version 2
end 8s

# button: "Drain before stopping" fix

when stop say "n1 is stopped at once, while it still works on a request." "The client will get no reply, and has to wait for its timeout." # point: n1 # run: buggy 5303253032
when drain say "The controller takes n1 out of service, but leaves it running." "n1 gets no new requests, and finishes those that it has." # run: fixed a3382a3382
at 6500ms say "The deployment is complete, and has cost six requests." "No machine failed. Without draining, every deployment causes errors." # run: buggy 5303253032
when deployed say "The deployment is complete, and no request has failed." # run: fixed a3382a3382

expect violated no accepted request is dropped
expect overall-errors = 6 at 6500ms
