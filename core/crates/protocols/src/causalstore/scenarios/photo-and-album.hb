# chapter: Consistency models
# position: 3100
# summary: A site hides a write from another site until the write that it depends on has arrived.
# keywords: causal consistency, causal+, COPS, dependency check, geo-replication, multi-datacenter, shard, client context, consistent prefix
# button: "Send no dependencies" bug no-dependencies
# button: "Read the album in site B" c2 get album
# digest: 1b0859f154efee7c (world 3, causal-store 1)

scenario "Causal consistency across sites"
protocol causal-store
nodes 4
seed 1
latency 30ms
disk 1ms
latency n2->n4 200ms
client c1 at n1
client c2 at n3

delay n1->n3 replicate #1 by 670ms
at 100ms c1 put photo cat
at 250ms c1 put album photo
at 950ms c2 get album
at 1100ms c2 get photo
end 1300ms

when answer of c1 say "c1 uploads a photo, and site A acknowledges it at once." "Each site has all keys, divided between two shards. n1 sends the photo to site B in the background, but that message is delayed." # point: n1-photo # run: this cc0f38faeb
when write of n2 say "c1 adds the photo to its album, which is on shard n2." "c1's context holds what it has written and read, so the new write lists photo@1A as a dependency." # point: n2-album # run: this cc0f3892f9
when hide say "The album reaches site B first, and n4 keeps it hidden." "n4 sends a dependency check to n3, the shard that holds photos in site B." # point: n4-hidden-1 # run: this cc0f3892f9
when show of n3 say "The photo arrives, and n3 answers the check." "Until now, a reader in site B would have seen neither write. That is stale, but it makes sense." # point: n3-photo # run: this cc0f3892f9
when show of n4 say "n4 makes the album visible." "No site shows an effect before its cause. This guarantee is called causal consistency." # point: n4-album # run: this cc0f3892f9
at 1170ms say "c2 reads the album, and then finds the photo." "Both reads stayed inside site B. No operation had to wait for another site." # run: this cc0f3cc0f3

expect answered 4
expect n4 hidden 1 at 800ms
expect nothing is visible before its cause
expect reads respect causality
