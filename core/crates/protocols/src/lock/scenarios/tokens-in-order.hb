# chapter: Locks, leases and fencing
# position: 1588
# summary: Each grant of a lock carries a higher number, and storage remembers the highest one that it has seen.
# keywords: fencing token, fencing, sequencer, monotonic counter, distributed lock, lease
# digest: 832245a771593b6c (world 3, lock 3)
# button: "Pause c1 for 1 s" pause c1 for 1s
# button: "Crash the leader" crash leader

scenario "How storage tracks fencing tokens"
protocol lock
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 200ms
set lease 800ms
set work 200ms
set first-token 33
set look off
client c1 at n1
client c2 at n1

at 10ms timeout n1
at 200ms c1 edit file one
at 400ms c2 edit file two
end 3s

when hold of c1 say "c1 gets the lock, together with fencing token 33." "The token is a counter. The lock service adds one to it every time it grants the lock." # run: this d65db7b295
when work of c1 say "c1 has read the file, and storage has recorded token 33." "A client sends its token with every request. Storage remembers the highest token that it has seen." # point: highest-token # run: this d65dbd65db
when write of s1 say "Storage accepts c1's write with token 33." "The rule is to reject any token lower than the highest one seen. An equal token comes from the same holder." # run: this d65dbd65db
when hold of c2 say "c1 has released the lock, and c2 gets it with token 34." "A higher token always means a more recent holder." # run: this d65dbd65db
when work of c2 say "c2 has read the file, and the highest token is now 34." "From now on, storage would reject any request that still carried token 33." # point: highest-token # run: this d65dbd65db
when answer of c2 say "c2 finishes, and the file contains “{value}”." "Nothing was rejected, because the tokens reached storage in order. They matter only when a request arrives late." # run: this d65dbd65db

expect s1 token 34
expect answered 2
expect s1 file one two
expect one holder at a time
expect no update is lost
expect linearizable
