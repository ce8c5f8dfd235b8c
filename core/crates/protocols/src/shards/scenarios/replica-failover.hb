# chapter: Sharding
# position: 3813
# summary: A key's primary crashes, a backup takes over with the acknowledged write, and the old primary catches up when it returns.
# keywords: sharding, replication, failover, primary, backup, in-sync replicas, catch-up, promotion, epoch, fencing
# digest: 3da8a843f5d30e02 (world 3, shards 2)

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

at 20ms c1 put user3 A
at 250ms crash n1
at 300ms c1 get user3
at 1150ms c1 put user3 B
at 1300ms restart n1
at 1900ms c1 get user3
end 2300ms

# button: "Reply before replicating" bug reply-before-replication
# button: "Keep three replicas" set replicas 3

at 60ms say "n1 is the primary of user3, and sends the write to its backup." "It replies only when every in-sync replica has stored the write." # point: n1-user3 # run: this 5c54bcbf7c
when crash say "n1 crashes after the write has been acknowledged." "The client's next request will get no answer." # run: this 5c54bacb48
when suspect say "c1 times out and reports n1, so the manager probes it." # run: this 5c54bca1d2
when failover say "n1 has missed two probes, so the manager promotes its backups." "Only an in-sync replica can become primary, so the client still reads A." # point: m1 # run: this 5c54bca1d2
at 1190ms say "The new primary stores B without n1." "n1 has missed this write, so it is no longer in sync." # run: this 5c54b31b35
when rejoin say "n1 answers the manager again, but may not serve its keys yet." "First it has to catch up from their present primaries." # run: this 5c54b78965
at 1950ms say "n1 is in sync again, and has taken its keys back." "It answers with B, which was written while it was down." # point: n1-user3 # run: this 5c54b5c54b

expect answered 4
expect m1 failed 1 at 1s
expect m1 failed 0
expect linearizable
expect in-sync replicas have every write
