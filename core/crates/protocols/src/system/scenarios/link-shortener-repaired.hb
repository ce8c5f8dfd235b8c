# chapter: System design
# position: 5589
# summary: A new link goes into a replicated cache as well, so its first visit never reaches the replica.
# keywords: system design, link shortener, URL shortener, write-through cache, cache replica, read your writes
# digest: 7f20e7d1b0dbe7b8 (world 3, system 1)

scenario "A link shortener with a write-through cache"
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
on app shorten: put links, put cache
on stats clicks: work

set visitors read-back 20ms
set db replicas 1
set cache copies 2
set app->cache timeout 10ms
set app->cache attempts 2
set app->cache backoff 0s

at 3s kill cache-1
end 6s

# button: "Kill the other copy too" at 4s kill cache-2

at 500ms say "The app writes a new link to the database and to the cache." "A link never changes, so its entry cannot become stale." # point: cache # run: this a84ce1a03d
at 3500ms say "One copy of the cache has died, and the other has all its entries." "Without it, new links would be missing until the replica has them." # point: cache # run: this a84cea84ce

expect visit p99 < 100ms
expect users read their own writes
