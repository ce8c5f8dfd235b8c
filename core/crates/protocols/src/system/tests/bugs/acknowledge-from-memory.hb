protocol system with bug acknowledge-from-memory
part users users
part app service
part db database
request users view 50% -> app
request users edit 50% -> app
on app view: get db replica
on app edit: put db
disk 300ms
at 1s crash db
at 1200ms restart db
end 2s
expect violated no acknowledged write is lost
