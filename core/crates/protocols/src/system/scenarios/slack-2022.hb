# chapter: Public outages
# position: 5610
# summary: Emptied cache nodes overload the database with scatter queries, which time out and so never refill the cache.
# keywords: outage, postmortem, incident, Slack, Memcached, Vitess, cold cache, scatter query, cascading failure, metastable failure
# digest: a572d96b74246f79 (world 3, system 1)

scenario "Slack, February 2022"
protocol system

# From "Slack's Incident on 2-22-22": https://slack.engineering/slacks-incident-on-2-22-22/
# and its summary: https://postmortems.app/postmortem/a50e7b06-2f2c-4d13-a340-9a1e7eed59d7
# Rates, sizes and times are made up. Four parallel reads stand for a query to every shard,
# and a restart for the replacement of a cache node by an empty spare.
# Consul, and all requests but the clients' boots, are left out.
# Slack made the query read only the missing data. Here that is one read in place of four.

part clients users
part webapp service
part memcached cache
part vitess database

request clients boot 100% -> webapp
on webapp boot: get memcached, else get vitess times 4, fill memcached

set warm-up 6s
set clients rate 15
set clients ramp 6s
set clients keys 80
set clients popularity uniform
set clients attempts 2
set webapp workers 100
set memcached shards 4
set vitess shards 2
set vitess workers 1
set vitess time 15ms
set vitess distribution constant
set vitess connections 60
set webapp->vitess timeout 300ms

at 1s set clients rate 90
at 9s kill memcached-1
at 9100ms restart memcached-1
at 9200ms kill memcached-2
at 9300ms restart memcached-2
at 9400ms kill memcached-3
at 9500ms restart memcached-3
end 20s

# button: "Throttle the boots" at 12s set webapp rate-limit 20; at 15s set webapp rate-limit 50; at 17s set webapp rate-limit off
# button: "Fix the scatter query" on webapp boot: get memcached, else get vitess, fill memcached

at 7s say "At the daily peak, the cache answers nearly every boot." "That hides an expensive query: after a miss, the app has to read from all over the database." # point: memcached # run: this 3530d8ec13
at 9500ms say "An upgrade replaces cache nodes with empty ones." "Each miss becomes four queries, which is more than the database can serve." # point: memcached # run: this 3530d3530d
at 15s say "Every node is up, but the outage goes on." "The queries time out, so nothing refills the cache, and the next boots miss as well." # point: vitess # run: this 3530d3530d

expect p99 < 300ms from 7s to 9s
expect availability >= 99% from 7s to 9s
expect availability < 70% from 17s to 20s
