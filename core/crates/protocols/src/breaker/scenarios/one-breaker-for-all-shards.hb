# chapter: Circuit breakers
# position: 4450
# summary: One broken shard opens a shared breaker, which cuts off the healthy shard as well.
# keywords: circuit breaker, shard, partial failure, blast radius, breaker granularity
# digest: 1e137fdb7054c33b (world 3, breaker 2)

scenario "Circuit breakers and shards"
protocol breaker with bug one-breaker-for-all-shards
nodes 1
latency 1ms..2ms
set workers 10
set queue 20
set window 10
set minimum-calls 10
set open-time 2s
set probes 3
set shards 2
set checkout-percent 0
client c1

at 2s set d2 error-percent 100
end 5s

# button: "Use a breaker per shard" fix

at 1s say "The database has two shards, and each page needs one of them." "Both are behind the same breaker." # point: breaker-d1 # run: buggy 5bf08da5a7
at 2s say "d2 starts to answer every call with an error." "Half of the pages fail. The other half need only d1, which is healthy." # point: d2 # run: both 5bf085bf08 3b0d63b0d6
when open say "Half of the calls have failed, so the breaker opens for both shards." "It turns a partial outage into a total one. Each shard needs its own breaker." # point: breaker-d1 d1 # run: buggy 5bf085bf08
at 4s say "Only the breaker of d2 has opened." "Pages that need d1 still succeed, so the outage stays partial." # point: breaker-d2 # run: fixed 3b0d63b0d6

expect goodput = 0 at 4s
expect violated a healthy shard is never cut off
