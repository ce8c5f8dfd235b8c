# The only initial key is placed well, but clients can put keys into an arc that is not.
protocol shards with bug same-machine-twice
nodes 3
set virtual-nodes 2
set replicas 2
set keys 1
end 100ms

expect violated replicas are on different machines
