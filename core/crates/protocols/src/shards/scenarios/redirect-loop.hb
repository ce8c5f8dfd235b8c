# chapter: Sharding
# position: 3855
# summary: The source learns of the new owner before the target does, and each sends the client to the other.
# keywords: sharding, redirect loop, too many redirections, MOVED, Redis Cluster, SETSLOT
# digest: 2b158cb7cebd4f23 (world 3, shards 2)

scenario "Redirections in a circle"
protocol shards with bug source-first
nodes 3
latency 30ms
set placement ranges
set spares 1
set keys 8
set resend 1s
set service-times constant
client c1
delay m1->n3 configure #2 by 400ms

at 0s tell n3 join
at 250ms c1 get user4
end 1s

# button: "Tell the target first" fix

when drained say "n2's keys have moved. Now both nodes need the new map." "The manager's message to n3 will be 400 ms late." # run: both f13f7e660a c736b1a215
when moved of n3 say "n2 says MOVED n3, and n3 says MOVED n2." "n2 already has the new map and n3 has not, so neither regards itself as the owner." # point: n2 n3 # run: buggy f13f7f13f7
when ask say "n2 keeps the old map until n3 has the new one." "Meanwhile it answers ASK, and n3 serves the request." # run: fixed c736bc736b

expect violated redirections end
