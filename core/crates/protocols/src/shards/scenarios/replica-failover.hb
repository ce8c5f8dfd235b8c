# chapter: Sharding
# position: 3813
# summary: A key's primary crashes, a backup takes over with the acknowledged write, and the old primary catches up when it returns.
# keywords: sharding, replication, failover, primary, backup, in-sync replicas, catch-up, promotion, epoch, fencing
# digest:

scenario "A backup takes over"
protocol shards
nodes 3
latency 30ms
set keys 4
set replicas 2
set resend 150ms
set client-timeout 250ms
set service-times constant
client c1

at 20ms c1 put user1 A
at 250ms crash n1
at 300ms c1 get user1
at 1100ms c1 put user1 B
at 1300ms restart n1
at 1900ms c1 get user1
end 2300ms
