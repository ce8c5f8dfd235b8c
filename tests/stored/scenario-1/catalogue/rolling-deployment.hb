# chapter: Autoscaling and deployment
# position: 4220
# summary: Four servers are replaced a few at a time, and no request fails.
# keywords: rolling deployment, rolling update, rollout, max surge, max unavailable, readiness, connection draining, zero downtime, Kubernetes
# digest: a3c861b504b04e83 (world 3, balancer 1)

scenario "A rolling deployment"
protocol balancer
nodes 5
seed 1
latency 250us
set controllers 1
set spares 1
set rate 40
client c1
at 1s set version 2
end 8s

when drain say "The controller starts version 2 on the spare server, and drains n1." "The limits allow one extra server and one unavailable server." # run: this eb979eb979
when stop say "n1 stops only after the balancer has received all of its replies." "This is called draining. The machine can now start version 2." # run: this eb979eb979
at 2600ms say "n5 has reported that it is ready, so it replaces the next old server." "Both versions now serve requests side by side, so they must be compatible." # run: this eb979eb979
when deployed say "Four servers run version 2, and no request has failed." "There were never fewer than three in service, and never more than five running." # run: this eb979eb979

always k1 in-service >= 3
always k1 running <= 5
expect k1 deployed 2
expect overall-errors = 0
