# A cached shop with a replica and a queue.
protocol system
part shoppers users
part gateway balancer
part app service
part cache cache
part db database
part emails queue
part mailer worker
request shoppers view 90% -> gateway -> app
request shoppers edit 10% -> gateway -> app
on app view: get cache, else get db replica, fill cache
on app edit: put db, delete cache, publish emails
on mailer emails: work
set shoppers rate 600
set app instances 3
set db replicas 1
set db workers 32
set app->db timeout 200ms
end 10s
expect no acknowledged write is lost
expect every message is processed
