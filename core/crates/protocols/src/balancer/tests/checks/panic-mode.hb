# No probe is answered, so the balancer ejects every server and uses them all the same.
protocol balancer
nodes 2
latency 1ms
set rate 20
client c1
at 0s cut b1->n1 probe
at 0s cut b1->n2 probe
end 3s
expect working servers are not all ejected
expect overall-errors = 0
