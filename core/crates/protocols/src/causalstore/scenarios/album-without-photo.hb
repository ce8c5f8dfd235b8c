# chapter: Consistency models
# position: 3110
# summary: Shards that replicate independently can show a reference before the thing that it refers to.
# keywords: causal consistency, eventual consistency, dangling reference, referential integrity, dependency, COPS, geo-replication, consistent prefix
# button: "Send dependencies" fix
# button: "Deliver the photo on time" remove delay
# digest: 375fc26fe8cde1e1 (world 3, causal-store 1)

scenario "An album without its photo"
protocol causal-store with bug no-dependencies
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
at 550ms c2 get album
at 700ms c2 get photo
end 1100ms

when write of n2 say "c1 uploads a photo, and then adds it to its album." "The two keys are on different shards, so the writes travel to site B separately. The photo is delayed." # run: both b576b2dc7b f9caf892f9
when show of n4 say "The album reaches site B first, and n4 shows it at once." "The write carries no dependencies, so n4 does not know that it should wait." # point: n4-album # run: buggy b576b2dc7b
when read of n3 say "c2 follows the album's link, and finds no photo." "c2 has seen an effect without its cause. Eventual consistency allows that, but causal consistency does not." # point: n3 # run: buggy b576bb576b
when hide say "The album reaches site B first, and n4 keeps it hidden." "The write depends on photo@1A, which site B does not have yet." # point: n4-hidden-1 # run: fixed f9caf892f9
when read of n3 say "c2 sees neither the album nor the photo." "Its view is stale, so it is not linearizable. But it is causally consistent." # run: fixed f9caff9caf
when show of n4 say "The photo has arrived, so n4 shows the album." "Anyone who sees the album can now see the photo too." # run: fixed f9caff9caf

expect answered 4
expect violated nothing is visible before its cause
expect violated reads respect causality
expect violated one order explains all reads
expect violated linearizable
