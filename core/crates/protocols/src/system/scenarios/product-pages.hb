# chapter: System design
# position: 5510
# summary: A shop's cache crashes, which overloads the replica behind it and exposes that replica's lag.
# keywords: system design, web shop, cache failure, read replica, write-through, retry storm, read your writes, stale read
# digest: 6f2bae3d33b9132e (world 3, system 1)

scenario "Product pages"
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
on app edit: put db, put cache, publish emails
on mailer emails: work

set warm-up 2s
set shoppers rate 200
set shoppers keys 100
set shoppers popularity uniform
set shoppers read-back 100ms
set app instances 3
set app distribution constant
set cache leases on
set db replicas 1
set db workers 4
set db time 30ms
set db distribution constant
set db connections 26
set db lag 500ms
set app->db timeout 200ms
set app->db attempts 3

at 10s crash cache
end 20s

# button: "Restart the cache" restart cache
# button: "Add two synchronous replicas" set db replicas 3; set db replication sync

at 3s say "The cache answers most product views." "A miss goes to the database's replica. An edit writes to the primary and to the cache." # point: cache # run: this 7e94cae731
at 10s say "The cache is down, so every view goes to the replica." "The replica is 500 ms behind. Until now, the cache hid that from shoppers who had just made an edit." # point: cache # run: this 7e94c7e94c
at 14s say "The replica is overloaded, and retries add to its load." "It can serve about 130 reads a second. The design needs its cache for capacity, and not only for speed." # point: replicas:db # run: this 7e94c7e94c

expect p99 < 300ms from 2s to 10s
expect availability >= 99% from 2s to 10s
expect availability < 70% from 13s to 20s
expect no acknowledged write is lost
expect stale-reads = 0 from 0s to 10s
expect violated users read their own writes
