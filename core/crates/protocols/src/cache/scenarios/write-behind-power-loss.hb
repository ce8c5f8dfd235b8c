# chapter: Caching
# position: 4630
# summary: A cache acknowledges a write from memory, and loses power before it has updated the database.
# keywords: write-behind, write-back cache, write-through, durability, lost write, data loss, write coalescing
# digest: 9c8a948afde56712 (world 3, cache 1)

scenario "A cache loses power"
protocol cache with bug ack-from-cache
nodes 1
latency 30ms
disk 5ms
set service-times constant
set writes write-behind
client c1

at 20ms c1 put x 1
at 130ms c1 put x 2
at 280ms crash n1
at 380ms restart n1
at 520ms c1 get x
end 760ms

# button: "Log writes first" fix
# button: "Write through the cache" set writes write-through

at 200ms say "n1 acknowledges two writes that the database lacks." "It plans to send only the latest value, after half a second." # point: n1-x d1-x # run: both 8ea26cd786 afb220b002
when crash say "The cache loses power." "x = 2 was only in its memory." # point: n1-x # run: buggy 8ea26c750b
when recover say "The cache restarts, and finds x = 2 in its log." "It acknowledged each write only once that was on its own disk." # run: fixed afb22ce25e
at 680ms say "c1 reads x = 0. Both acknowledged writes are gone." "A write-behind cache holds the only copy, so it must be as durable as a database." # run: buggy 8ea268ea26
at 680ms say "c1 reads x = 2, and the database has it too." "The two writes cost the database only one." # run: fixed afb22afb22

expect n1 x 0
expect violated no acknowledged write is lost
