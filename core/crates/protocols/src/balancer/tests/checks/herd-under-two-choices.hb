# Between two reports, the same server wins every comparison.
protocol balancer with bug stale-load
nodes 2
latency 1ms
set policy two-choices
set load-source reports
set health-interval 1s
set rate 45
client c1
end 5s
expect violated requests do not herd on one server
