protocol system
part users users
part app service
part db database
table seats in db keys 1 initially 20
request users book -> app for seats
on app book: take seats
end 2s
expect violated no update is lost
expect violated nothing is sold twice
