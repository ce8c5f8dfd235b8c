protocol system
part users users
part app service
part db database
request users view 50% -> app
request users edit 50% -> app
on app view: get db replica
on app edit: put db
set db replicas 1
set db lag 800ms
set max-staleness 500ms
end 2s
expect violated staleness is bounded
