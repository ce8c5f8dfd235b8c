# A cold start releases many requests at once, while slow start keeps some servers from being candidates for some of them.
# Each goes to the better of its two choices, so that is no herd.
protocol balancer
nodes 3
seed 7110468
set policy two-choices
client c1
set service-time 400ms
set slow-start 1s
set queue 8
set controllers 1
at 0s set rate 0
at 2669ms set rate 8
set idle-timeout 1s
end 4400ms
expect requests do not herd on one server
