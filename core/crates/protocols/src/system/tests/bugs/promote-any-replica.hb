protocol system with bug promote-any-replica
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
at 300ms cut db-primary--db-replica
at 1300ms crash db-primary
end 2s
expect violated no acknowledged write is lost
