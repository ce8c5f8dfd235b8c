protocol system
part u users
part app service
part db database
request u view -> app
on app view: get db
set u rate 10
end 1s
expect availability >= 0%
expect error-rate <= 100%
