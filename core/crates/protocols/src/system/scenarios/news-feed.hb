# chapter: System design
# position: 5530
# summary: Each post is copied into ten followers' timelines, so reads are cheap and a burst of posts makes them stale.
# keywords: system design, news feed, timeline, social network, fan-out on write, write amplification, bounded staleness
# digest: 2c44f96ee374e683 (world 3, system 1)

scenario "A feed with fan-out"
protocol system

part readers users
part authors users
part feed service
part posts queue
part fan-out worker
part timelines database

request readers read 100% -> feed
request authors post 100% -> feed
on feed read: get timelines
on feed post: publish posts
on fan-out posts: put timelines times 10

set max-staleness 3s
set readers rate 60
set readers keys 200
set readers popularity uniform
set authors rate 6
set authors keys 200
set authors popularity uniform
set feed instances 2
set fan-out workers 1
set timelines shards 2

at 4s set authors rate 35
at 6s set authors rate 6
end 12s

# button: "Add a fan-out worker" set fan-out instances 2
# button: "Crash the fan-out" crash fan-out

at 1s say "A worker copies each post into ten followers' timelines." "This is fan-out on write: a post costs ten writes, so that reading a feed takes only one query." # point: fan-out # run: this 066821b403
at 5500ms say "A burst of posts arrives faster than the worker can copy them." "Authors get their answers at once, but readers see timelines that lack the waiting posts." # point: posts # run: this 066824ce1b
at 11500ms say "The worker has caught up." "No reader missed a post that was more than 3 s old, which is what this design promises." # run: this 0668206682

expect p99 < 150ms
expect availability >= 99.9%
expect stale-reads > 20 from 4s to 9s
expect staleness is bounded
expect every message is processed
