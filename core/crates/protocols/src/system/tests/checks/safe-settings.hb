protocol system
part users users
part app service
part cache cache
part db database
part jobs queue
part biller worker
part bank third-party
request users view 50% -> app
request users edit 50% -> app
on app view: get cache, else get db replica, fill cache
on app edit: put db, delete cache, publish jobs
on biller jobs: call bank
set users rate 40
set users keys 5
set users read-back 10ms
set app attempts 3
set app->cache required on
set cache leases on
set db replicas 1
set db replication sync
set db failover on
set db failover-after 200ms
set bank idempotency on
set max-staleness 0ms
at 500ms crash db-primary
at 1s crash jobs
at 1200ms restart all
end 3s
expect no acknowledged write is lost
expect users read their own writes
expect staleness is bounded
expect effects happen at most once
expect every message is processed
