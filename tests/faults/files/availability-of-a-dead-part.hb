protocol system
part shoppers users
part app service
part db database
request shoppers view -> app
on app view: get db
set app->db timeout 200ms
at 2s crash db
end 4s
expect db availability >= 99%
