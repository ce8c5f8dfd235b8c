# chapter: System design
# position: 5550
# summary: A whole region fails, and the standby region takes over without losing a write.
# keywords: system design, multi-region, failover, disaster recovery, active-passive, standby, synchronous replication, RPO, RTO
# digest: facbc6fbe1b654df (world 3, system 1)

scenario "Failover between regions"
protocol system

part customers users
part router balancer
part east region
part west region
part app service
part standby service
part db database

request customers read 70% -> router
request customers write 30% -> router
on router any: call app, else call standby
on app read: get db
on app write: put db
on standby read: get db
on standby write: put db

set customers rate 60
set customers attempts 3
set router timeout 500ms
set app region east
set standby region west
set db region east
set db replicas 1
set db replica-region west
set db replication sync
set db failover on

at 5s crash east
end 12s

# button: "Replicate asynchronously" set db replication async; set db lag 300ms
# button: "Bring the east back" restart east

at 1s say "The east serves all requests, and the west stands by." "Each write waits for the replica in the west, which adds a round trip of 80 ms." # point: replicas:db # run: this 1b3680bf34
at 5s say "The whole east region loses power." "Requests time out until the router gives up on the app and the monitor promotes the replica." # point: east # run: this 1b3681b368
at 9s say "The west has taken over, with every acknowledged write." "That is what the slower writes have paid for. The customers' retries bridged the gap." # point: west # run: this 1b3681b368

expect p50 < 150ms
expect availability >= 99%
expect p99 < 150ms from 9s to 12s
expect no acknowledged write is lost
