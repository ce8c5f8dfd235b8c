# Two balancers spread requests over servers that a controller watches.
protocol balancer
nodes 6
latency 1ms..2ms
set balancers 2
set controllers 1
set spares 1
set autoscale on
set policy two-choices
set rate 70
client c1
end 60s
