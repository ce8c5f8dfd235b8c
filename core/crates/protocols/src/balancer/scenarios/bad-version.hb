# chapter: Autoscaling and deployment
# position: 4240
# summary: The new version never becomes ready, so the deployment stops at its first server.
# keywords: failed deployment, stuck rollout, readiness probe, rollback, crash loop, max unavailable, canary
# digest: 55dc221c825aa9fe (world 3, balancer 2)

scenario "A version that never becomes ready"
protocol balancer
nodes 5
seed 1
latency 250us
set controllers 1
set spares 1
set rate 40
set max-unavailable 0
set defect never-ready
client c1
at 1s set version 2
at 5s set version 1
end 7s

# button: "Repair version 2" set defect none
# button: "Allow 50% unavailable" set max-unavailable 50

when start say "n5 starts version 2, which will never become ready." "This deployment may have no unavailable server, so all four old ones stay in service." # point: n5 # run: this 97c1a3e66a
at 4s say "The deployment is stuck at its first server, and no user has noticed." "The controller removes an old server only when a new one is ready to replace it." # point: n5 # run: this 97c1a3e66a
at 5s say "The operator rolls back by asking for version 1 again." "Only n5 has to be stopped." # run: this 97c1a97c1a

always k1 in-service 4
expect k1 running 5 at 4s
expect k1 running 4
expect overall-errors = 0
