protocol system
part u users
part app service
part db database
request u view -> app
on app view: get db
set u rate 10
set u timeout 60s
set app timeout 60s
at 2s pause db
end 6s
expect availability >= 99%
