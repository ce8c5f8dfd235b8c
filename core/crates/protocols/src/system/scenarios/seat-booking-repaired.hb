# chapter: System design
# position: 5583
# summary: A conditional write refuses the second buyer of a seat, who then finds it sold.
# keywords: system design, ticket booking, conditional write, compare-and-set, optimistic concurrency, double booking
# digest: d97841de2641317f (world 3, system 1)

scenario "Ticket booking with a conditional write"
protocol system

part fans users
part gateway balancer
part app service
part db database

table seats in db keys 300 initially 1 changes conditional
table orders in db

request fans book 100% -> gateway -> app for seats
on app book: take seats, insert orders

set fans rate 200
set fans popularity uniform
set app instances 2
set db workers 16
set db idempotency on
set app->db attempts 2

end 6s

# button: "Do not try again" set app->db attempts 1

at 100ms say "The database refuses a write if the seat has changed since it was read." "The app then reads it again, and tells the buyer that it is sold." # point: db # run: this ad503ad503
at 5s say "Every seat that was sold has one buyer." "No request had to wait for a lock." # point: db # run: this ad503ad503

expect availability >= 99.9%
expect sales > 270
expect nothing is sold twice
expect no update is lost
expect parts agree in the end
