# chapter: System design
# position: 5500
# summary: A load balancer, two app servers and a database serve a steady load.
# keywords: system design, architecture, three-tier, web application, load balancer, bottleneck, capacity planning, single point of failure, SLO
# digest: f739a50093392bad (world 3, system 1)

scenario "A three-tier web application"
protocol system

part visitors users
part gateway balancer
part app service
part db database

request visitors read 80% -> gateway -> app
request visitors write 20% -> gateway -> app
on app read: get db
on app write: put db

set visitors rate 100
set visitors keys 100
set visitors read-back 200ms
set app instances 2
set app workers 8
set db workers 4
set db time 20ms
end 10s

# button: "Double the load" set visitors rate 200
# button: "Crash an app server" crash app-1
# button: "Crash the database" crash db

at 1s say "The gateway spreads the requests over two app servers." "Each request has a real key, which the app reads from the database or writes to it." # point: app # run: this ffefdffefd
at 4s say "The database is the busiest part." "Its four workers take 20 ms for each query, so it can serve at most 200 queries a second." # point: db # run: this ffefdffefd
at 7s say "Every request succeeds, and visitors read what they wrote." "Change the design, raise the load or crash a part, and see whether that stays true." # run: this ffefdffefd

expect p99 < 300ms
expect availability >= 99.9%
expect no acknowledged write is lost
expect users read their own writes
