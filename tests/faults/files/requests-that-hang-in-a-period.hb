protocol system
part u users
part app service
part db database
request u view -> app
on app view: get db
set u rate 10
set u timeout 5s
set app timeout 60s
at 2s pause db
end 12s
expect availability >= 99% from 1s to 5s
expect app availability >= 99% from 1s to 5s
expect app->db availability >= 99% from 1s to 5s
