# chapter: System design
# position: 5580
# summary: Half of all reads go to one key, which overloads its shard until equal reads share one query.
# keywords: system design, sharding, hot key, hot shard, celebrity problem, request coalescing, single flight
# digest: 26bf0b0fe0408f8d (world 3, system 1)

scenario "Shards and a viral post"
protocol system

part readers users
part api service
part posts database

request readers read 98% -> api
request readers edit 2% -> api
on api read: get posts
on api edit: put posts

set readers rate 160
set readers popularity uniform
set api workers 64
set posts shards 4
set posts workers 2
set posts time 25ms
set posts distribution constant

at 4s set readers popularity hot-key
at 9s set api->posts combine-reads on
end 14s

# button: "Double the shards" set posts shards 8
# button: "Combine reads from the start" remove at 9s set; set api->posts combine-reads on

at 1s say "Four shards share the load evenly." "Each can serve 80 queries a second, and gets about 40." # run: this 22bcc89023
at 7s say "One post now gets half of all requests, and overloads its shard." "The other shards have little to do. They cannot help, because a key lives on only one shard." # point: posts # run: this 22bcc926cd
at 12s say "The API now combines equal reads, and the shard has recovered." "While one query for the post is under way, other readers wait for its result." # point: api->posts # run: this 22bcc22bcc

expect p99 < 200ms from 1s to 4s
expect availability >= 99.9% from 1s to 4s
expect p99 > 500ms from 7s to 9s
expect p99 < 200ms from 12s to 14s
expect no acknowledged write is lost
