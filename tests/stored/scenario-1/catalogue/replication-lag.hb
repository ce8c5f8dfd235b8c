# chapter: Consistency models
# position: 1536
# summary: A lagging replica makes a read wait until it has the client's own write.
# keywords: replication lag, read your writes, read-after-write, session guarantees, session token, follower reads, read replica, secondary, MongoDB, causal session
# digest: 0d264a4f97b6b74d (world 3, replicas 1)

scenario "Replication lag and session tokens"
protocol replicas
nodes 3
seed 1
latency 30ms
disk 1ms
client c1 at n3

at 150ms latency n1->n3 500ms
at 200ms c1 put comment hi
at 400ms c1 get comment
end 1100ms

when write say "c1 posts a comment, and the primary adds it to its log." "Only the primary, n1, accepts writes. It copies its log to n2 and n3, and any of the three may serve reads." # run: this f621efec95
when answer say "A majority has the comment, so n1 acknowledges it." "n3 is behind because its link is slow. That is replication lag. c1 keeps the write's log index, 1, as its session token." # run: this f621efec95
when wait say "c1 reloads the page, and its read goes to n3." "The read carries token 1. n3 does not have index 1 yet, so it waits instead of answering with old data." # run: this f621ef621e
when copy of n3 say "The comment reaches n3." "This is a majority read, so n3 also waits to hear that index 1 is committed and cannot be rolled back." # run: this f621ef621e
when read say "n3 has caught up with the token, and returns the comment." "This guarantee is called read your writes. c1 paid for it with a slower read." # run: this f621ef621e

expect answered 2
expect clients read their own writes
expect linearizable
