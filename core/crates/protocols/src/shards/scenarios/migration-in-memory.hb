# chapter: Sharding
# position: 3845
# summary: The source crashes halfway through a migration and forgets it, so a key that has already moved seems not to exist.
# keywords: sharding, resharding, crash during migration, lost key, Redis Cluster, migrating state
# digest: bc4b8d26b407bee6 (world 3, shards 2)

scenario "The source crashes halfway"
protocol shards with bug migration-in-memory
nodes 3
latency 30ms
set placement ranges
set spares 1
set keys 8
set batch 1
set batch-pause 400ms
set service-times constant
set resend 700ms
client c1

at 0s c1 put user4 A
at 100ms tell n3 join
at 400ms crash n2
at 500ms restart n2
at 550ms c1 get user4
end 1200ms

# button: "Keep the state on disk" fix

when delete say "user4 has moved to n3, and user5 is still on n2." "Only n2's migrating state leads clients to the key that has moved." # point: n3-user4 # run: both 4a6bd6b067 c97848d680
when crash say "n2 crashes halfway through the migration." # run: both 4a6bd3cc0d c9784b7054
at 620ms say "n2 has forgotten the migration, and says that user4 does not exist." "The value is safe on n3, but no client can find it." # point: n2 # run: buggy 4a6bd4a6bd
when ask say "n2 has read its migrating state from disk, and answers ASK." "The client finds its value on n3, and the migration carries on." # run: fixed c9784c9784

expect violated no key goes missing
expect violated linearizable
