protocol system
part u users
part app service
part db database
request u view -> app
on app view: get db
set u rate 10
at 1s set u rate 0
end 5s
expect errors = 0 from 3s to 5s
expect oversold = 0
expect dead-letters = 0
