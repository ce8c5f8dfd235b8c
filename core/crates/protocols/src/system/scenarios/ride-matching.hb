# chapter: System design
# position: 5590
# summary: Drivers' position reports share a database with the trips, so at rush hour many requests for a ride fail.
# keywords: system design, ride matching, ride sharing, ride hailing, taxi, dispatch, location updates, write load
# digest: a6792b0e3c3440b7 (world 3, system 1)

scenario "Ride matching: positions swamp the database"
protocol system

# It leaves out the search by distance, drivers who decline, and the trip itself.
part drivers users
part riders users
part dispatch service
part db database

table trips in db

request drivers report -> dispatch
request riders ride -> dispatch for new trips
on dispatch report: put db
on dispatch ride: get db times 3, insert trips

set drivers rate 400
set riders rate 40
set dispatch instances 2
set dispatch workers 200

at 3s set drivers rate 900
end 10s

at 1s say "Each position that a driver reports is a write to the database." "There are ten reports for each ride that someone requests." # point: db # run: this a0fa539492
at 7s say "At rush hour the reports alone overload the database." "There are no more riders than before, but their requests wait in the same queue." # point: db # run: this a0fa5a0fa5

goal "Keep requests for a ride working at rush hour." ride availability >= 99.9%
expect ride p99 < 200ms from 0s to 3s
