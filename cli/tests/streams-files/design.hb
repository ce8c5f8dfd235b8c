protocol system
part users users
part app service
request users view -> app
on app view: work 50ms
set users rate 5
set app workers 1
set app instances 1
end 1s
expect p99 < 1s
