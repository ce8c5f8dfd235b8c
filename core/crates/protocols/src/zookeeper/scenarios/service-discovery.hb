# chapter: Zab and ZooKeeper
# position: 3310
# summary: Workers list themselves with ephemeral znodes, and a caller learns from a watch that one of them has died.
# keywords: service discovery, service registry, ZooKeeper, group membership, ephemeral node, watch, session expiry, client-side load balancing
# button: "Restart w1" restart w1
# button: "Crash w2" crash w2
# digest: 1c3963749db0eac7 (world 3, registry 2)

scenario "Service discovery"
protocol registry
nodes 3
seed 1
latency 20ms..30ms
set stores 0
client c1 at n3

at 800ms c1 call
at 1s c1 call
at 1200ms crash w1
at 1400ms c1 call
at 2600ms c1 call
at 2750ms c1 call
end 3s

when created of w1 say "w1 registers itself with a znode under /workers." "The znode is ephemeral: it lasts only as long as the worker's session." # run: this 7154034b18
when discover say "c1 reads the list of workers, and sets a watch on it." "It caches the list and calls the workers in turn, without asking the ensemble again." # point: /workers # run: this 7154056d71
when crash say "w1 crashes, but it is still listed." "The ensemble cannot tell a dead worker from a slow one until the session times out." # point: w1 # run: this 71540a2ce0
at 1650ms say "c1's call to w1 times out, so it tries w2." "A registry is always a little out of date, so callers still need timeouts and retries." # run: this 71540f9ad3
when expire say "The leader expires w1's session." "One transaction closes the session and deletes its znode on every server." # run: this 71540f9ad3
when notify say "c1's watch fires, so it will read the list again." "From then on, it calls only w2." # point: c1 # run: this 71540f9ad3

expect c1 workers 2 at 1500ms
expect c1 workers 1
expect answered 5
expect watches fire before newer data
