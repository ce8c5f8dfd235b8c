protocol system
part users users
part app service
part db database
part jobs queue
part biller worker
part bank third-party
table seats in db keys 1 initially 40
table orders in db
request users book -> app for seats
on app book: take seats with insert orders with publish jobs
on biller jobs: call bank
set users rate 40
set app attempts 3
set db replicas 1
set db replication sync
set db failover on
set db failover-after 200ms
set db idempotency on
set jobs copies 2
set bank idempotency on
at 500ms crash db-primary
at 1s crash jobs-1
at 1200ms restart all
end 5s
expect no update is lost
expect nothing is sold twice
expect parts agree in the end
expect effects happen at most once
