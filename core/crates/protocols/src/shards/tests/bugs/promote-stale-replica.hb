# The old primary returns, and takes its keys back without the write that it has missed.
protocol shards with bug promote-stale-replica
nodes 3
latency 30ms
set keys 4
set replicas 2
set resend 150ms
set client-timeout 250ms
set service-times constant
client c1
at 0s crash n1
at 20ms c1 put user3 A
at 1s restart n1
at 1600ms c1 get user3
end 2s

expect violated in-sync replicas have every write
expect violated no key goes missing
expect violated linearizable
