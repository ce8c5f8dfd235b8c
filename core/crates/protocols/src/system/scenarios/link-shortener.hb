# chapter: System design
# position: 5588
# summary: A new link is not found, because the replica lacks it and the cache then remembers that.
# keywords: system design, link shortener, URL shortener, replication lag, read your writes, negative caching
# digest: a87ae81068bac315 (world 3, system 1)

scenario "A link shortener loses sight of new links"
protocol system

part visitors users
part app service
part cache cache
part db database
part clicks queue
part stats worker

table links in db keys 500

request visitors visit 90% -> app for links
request visitors shorten 10% -> app for new links
on app visit: get cache, else get links replica, fill cache, publish clicks for 10%
on app shorten: put links
on stats clicks: work

set visitors read-back 20ms
set db replicas 1

end 6s

# button: "Replicate synchronously" set db replication sync

at 500ms say "People try their new link 20 ms after they have made it." "The replica is 50 ms behind, so it does not have the link yet." # point: replicas:db # run: this 451bd451bd
at 3s say "The cache remembers that the link was not found." "A lag of 50 ms has become an error that lasts for the entry's time to live." # point: cache # run: this 451bd451bd

expect visit p99 < 100ms
expect violated users read their own writes
