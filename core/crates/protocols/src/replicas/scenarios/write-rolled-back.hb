# chapter: Consistency models
# position: 3040
# summary: A failover discards a write that only the old primary had, and the session token does not notice.
# keywords: rollback, write concern, read concern, failover, w:1, lost write, read your writes, MongoDB, Jepsen, causal session
# digest: 68d1dd8b3026bb85 (world 3, replicas 1)
# button: "Write to a majority" set write-concern majority
# button: "Put terms in the token" set token term-and-index

scenario "Write concern and rollback"
protocol replicas
nodes 3
seed 1
latency 30ms
disk 1ms
set write-concern one
set read-concern local
client c1 at n3

at 150ms partition n1 c1 | n2 n3
at 200ms c1 put comment hi
at 400ms timeout n2
at 700ms heal
at 1100ms c1 get comment
end 1400ms

when answer say "n1 is cut off, but acknowledges c1's write by itself." "With write concern w: 1, the primary waits for no other replica. c1's session token is 1." # run: this 3b78eb51a8
when elected of n2 say "n2 is elected primary, without c1's write." "Its log is empty, so its first entry, a no-op, also gets index 1." # run: this 3b78e9653e
when rollback say "n1 hears from the new primary, and rolls the write back." "A replica must discard any entries that the primary does not have." # point: n1-discarded # run: this 3b78ef8e60
at 1161ms say "n3 has reached index 1, so it answers: no comment." "The token is satisfied by a different entry. Read your writes needs majority writes as well as majority reads." # point: c1-answer-2 # run: this 3b78e3b78e

expect answered 2
expect n1 log 2
expect violated acknowledged writes are not lost
expect violated clients read their own writes
expect violated reads respect causality
expect violated one order explains all reads
expect violated linearizable
