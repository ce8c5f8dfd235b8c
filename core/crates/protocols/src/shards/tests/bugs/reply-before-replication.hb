# The primary acknowledges a write that never reaches its backup, and crashes.
protocol shards with bug reply-before-replication
nodes 3
latency 30ms
set keys 4
set replicas 2
set resend 150ms
set client-timeout 250ms
set service-times constant
client c1
at 0s cut n1->n2
at 0s cut n1->n3
at 20ms c1 put user3 A
at 150ms crash n1
at 500ms c1 get user3
end 2s

expect violated in-sync replicas have every write
expect violated no key goes missing
expect violated linearizable
