# The balancer avoids a server that fails at once.
protocol balancer
nodes 2
latency 1ms
set policy two-choices
set rate 20
set n2 error-rate 100
client c1
end 2s
expect errors do not attract requests
expect requests do not herd on one server
