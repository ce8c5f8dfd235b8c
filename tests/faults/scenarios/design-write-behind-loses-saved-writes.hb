# Users are told "saved" once the write is in a queue without a disk. The queue then crashes with about 100 of them.
# Those writes count as acknowledged, so the check must fail.
protocol system
part editors users
part api service
part pending queue
part writer worker
part db database
request editors save 100% -> api
on api save: publish pending
on writer pending: put db
set editors rate 50
set editors keys 100000
set editors popularity uniform
set pending durable off
at 3s crash writer
at 5s crash pending
at 6s restart pending
at 6s restart writer
at 10s set editors rate 0
end 20s
expect violated no acknowledged write is lost
