# chapter: Unique IDs
# summary: Why a reservation must be on disk before any of its IDs is used.
# keywords: unique ID, sequence, fsync, durability
# digest:

scenario "The same ID twice"
protocol ids with bug reply-before-sync
nodes 1
seed 2
latency 30ms
disk 200ms
set client-timeout 400ms
client c1
client c2

at 50ms c1 next
at 150ms crash n1
at 250ms restart n1
at 300ms c2 next
end 700ms

when reserve say "{node} reserves a batch, and replies before the write is synced."
when crash say "n1 loses power, and with it the reservation."

expect answered 2
expect violated no id is used twice
