protocol system
part u users
part app service
part db database
request u view -> app
on app view: get db
set u rate 10
at 9s crash db
end 1s
