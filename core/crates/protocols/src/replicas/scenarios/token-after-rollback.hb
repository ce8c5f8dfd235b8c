# chapter: Consistency models
# position: 3050
# summary: A session whose write was rolled back must be told, or its next write builds on data that is gone.
# keywords: monotonic writes, rollback, session token, term, failover, write concern, session guarantees
# digest: e4e398280d2bc9a9 (world 3, replicas 1)
# button: "Refuse the old token" fix
# button: "Write to a majority" set write-concern majority

scenario "Monotonic writes after a rollback"
protocol replicas with bug token-after-rollback
nodes 3
seed 1
latency 30ms
disk 1ms
set write-concern one
set token term-and-index
client c1

at 150ms partition n1 c1 | n2 n3
at 200ms c1 put photo cat
at 400ms timeout n2
at 700ms heal
at 1s c1 put album photo
end 1400ms

when answer say "n1 is cut off, but acknowledges c1's photo by itself." "The write concern is w: 1. c1's token names the entry exactly: term 1, index 1." # run: both e2d9903595 f4c54c229e
when rollback say "n2 has taken over, and n1 rolls the photo back." "Index 1 now holds an entry of term 2. No token can bring the photo back, but c1 should learn of the loss." # point: n1-discarded # run: both e2d9940204 f4c544e17a
when write of n2 say "c1 adds the photo to its album, and n2 accepts that." "The album names a photo that does not exist. Monotonic writes requires a write to follow the session's earlier ones." # point: n2-2 # run: buggy e2d99e2d99
when refuse say "c1 tries to add the photo to its album, and n2 refuses." "The token names term 1, but index 1 has term 2. The guarantee cannot be met, so the request fails and the session ends." # run: fixed f4c54f4c54

expect violated acknowledged writes are not lost
expect violated writes build on earlier writes
