# chapter: Sharding
# position: 3850
# summary: A server trusts a client with an old map, and accepts a write for a key that has moved away.
# keywords: sharding, stale routing, shard map, MOVED, epoch, ownership, lost write
# digest: 94fc4a12bb53fa7a (world 3, shards 2)

scenario "A client with an old map"
protocol shards with bug serve-when-moved
nodes 3
latency 30ms
set placement ranges
set spares 1
set keys 8
set service-times constant
client c1

at 0s tell n3 join
at 500ms c1 put user4 A
end 800ms

# button: "Redirect old clients" fix

when balanced say "user4 has moved from n2 to n3." "Nobody tells the clients. c1 still has the map of epoch 1." # point: c1 n3-user4 # run: both 55db60a173 630af907d8
at 600ms say "n2 has accepted the write, so user4 now exists twice." "Clients with the new map read from n3, and will never see this value." # point: n2-user4 n3-user4 # run: buggy 55db655db6
when moved say "n2 checks its own map, and answers MOVED n3." "An old map costs the client one more round trip, and nothing else." # run: fixed 630af630af

expect violated only the owner serves a key
