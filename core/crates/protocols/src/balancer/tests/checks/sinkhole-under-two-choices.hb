# The failing server wins nearly every comparison, because it never holds a request.
protocol balancer with bug errors-look-fast
nodes 4
latency 1ms
set policy two-choices
set n2 error-rate 100
client c1
end 3s
expect violated errors do not attract requests
