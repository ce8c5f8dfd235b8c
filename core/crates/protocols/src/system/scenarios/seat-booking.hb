# chapter: System design
# position: 5582
# summary: Two buyers read that a seat is free before either has written, so both get it.
# keywords: system design, ticket booking, double booking, overselling, race condition, lost update, read-modify-write
# digest: 1fc60aba2c7eef8a (world 3, system 1)

scenario "Ticket booking sells a seat twice"
protocol system

part fans users
part gateway balancer
part app service
part db database

table seats in db keys 300 initially 1
table orders in db

request fans book 100% -> gateway -> app for seats
on app book: take seats, insert orders

set fans rate 200
set fans popularity uniform
set app instances 2
set db workers 16

end 6s

# button: "Change seats atomically" table seats in db keys 300 initially 1 changes atomic

at 100ms say "The app reads whether a seat is free, and then writes that it is sold." "Another request can read the same seat in between." # point: db # run: this 0334203342
at 5s say "Some seats now have two buyers." "Every request succeeded quickly, so only a check on the data shows it." # point: db # run: this 0334203342

expect availability >= 99.9%
expect oversold > 0
expect violated nothing is sold twice
