# digest: c9760b3fcc02b23b (world 3, system 1)
scenario "Stored design with pinned captions"
protocol system
seed 3
part käufer users
part gateway balancer
part app service
part cache cache
part db database
part emails queue
part mailer worker
part eu region
part us region
table seats in db keys 20 initially 500 changes atomic
request käufer view 80% -> gateway -> app
request käufer book 20% -> gateway -> app for seats
on app view: get cache, else get db replica, fill cache
on app book: take seats, delete cache and publish emails
on mailer emails: work 20ms
set käufer rate 20
set app instances 3
set app region eu
set db region eu
set db replicas 1
set db replica-region us
set db failover on
set app->db timeout 200ms
set warm-up 75ms
latency gateway->app 1ms..2ms
loss app->db 1%
drop app-1->cache request #4
delay app-2->cache request #2 by 5ms

when crash of app: set app->db hedge-after 50ms
when crash of app-2 by 2s: slow mailer by 5ms for 100ms
when restart of eu: cut app-3--cache
when crash of db-replica: isolate emails
when pause of mailer again: set käufer rate 25

at 200ms crash cache app-2
at 400ms restart eu
at 500ms restart cache
at 600ms isolate db
at 800ms heal
at 1s cut app--db
at 1100ms heal app--db
at 1200ms cut app->db request
at 1300ms cut app-1->db-primary
at 1400ms heal
at 1500ms set käufer rate 30
at 1600ms set app instances 4
at 1700ms set app->db timeout 300ms
at 1800ms isolate eu
at 1900ms partition eu gateway | us db-monitor
at 2s heal
at 2100ms slow db by 5ms for 200ms
at 2200ms disk db-primary emails slow by 5ms
at 2300ms latency app->cache 3ms
at 2400ms pause mailer for 100ms
at 2500ms clog app-1->cache for 50ms
at 2600ms crash db-replica
at 2700ms isolate app-3
end 3s

at 100ms say "Nothing has failed yet." # run: this 08fbae1f81
when crash of app-2 say "{node} has crashed." # run: this 08fba62f6f
at 700ms say "The database is isolated." # point: db # run: this 08fba82a5f
at 1050ms say "The app cannot reach the database." # run: this 08fbae4be1
at 1350ms say "Single links are cut." # run: this 08fba63ccf
at 1750ms say "Three settings have changed." # run: this 08fbaa01b3
at 1950ms say "The regions are partitioned." # run: this 08fba13c21
at 2900ms say "Every action has happened." # run: this 08fba08fba
when restart again say "{node} restarts." # run: similar 2047fef04a
