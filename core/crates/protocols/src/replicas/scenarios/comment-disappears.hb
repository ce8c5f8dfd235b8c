# chapter: Consistency models
# position: 3000
# summary: Without a session token, a client can read from a replica that does not have its write yet.
# keywords: read your writes, read-after-write, replication lag, stale read, session token, read replica, Grapevine
# digest: 4f1a35bff7949f19 (world 3, replicas 1)
# button: "Send the session token" fix

scenario "Read your writes: the missing comment"
protocol replicas with bug no-token
nodes 3
seed 1
latency 30ms
disk 1ms
client c1 at n3

at 150ms latency n1->n3 500ms
at 200ms c1 put comment hi
at 400ms c1 get comment
end 1100ms

when answer say "c1 posts a comment, and the primary acknowledges it." "n1 and n2 have the write, which makes a majority. n3 lags behind because its link is slow." # run: both efab86556f f621efec95
at 461ms say "c1 reloads the page, and n3 finds no comment." "The request has no session token, so n3 cannot know that it is missing a write that c1 has made." # point: c1-answer-2 # run: buggy efab8efab8
when copy of n3 say "The comment reaches n3 too late." "It was never lost, but to c1 it looked that way. Read your writes forbids this anomaly." # point: n3-1 # run: buggy efab8efab8
when wait say "c1 reloads the page, and sends token 1 with its read." "The token is the log index of c1's write. n3 has not reached it, so the read waits." # run: fixed f621ef621e
when read say "n3 catches up and returns the comment." "With the token, c1 reads its own write at any replica." # run: fixed f621ef621e

expect answered 2
expect violated clients read their own writes
expect violated reads respect causality
expect violated one order explains all reads
expect violated linearizable
