protocol system with bug serve-without-lease
part users users
part app service
part db database
request users view 50% -> app
request users edit 50% -> app
on app view: get db replica
on app edit: put db
set db replicas 1
set db replication sync
set db failover on
set db failover-after 200ms
set users read-back 50ms
at 300ms cut db-primary--db-replica
at 300ms cut app--db-monitor
end 2s
expect violated users read their own writes
