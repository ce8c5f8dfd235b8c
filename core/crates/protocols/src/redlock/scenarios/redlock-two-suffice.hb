# chapter: Locks, leases and fencing
# position: 1780
# summary: If two of five instances count as the lock, two clients can hold it at the same time.
# keywords: Redlock, Redis, majority, quorum, quorum intersection, mutual exclusion
# digest: dc2c7d079577e71f (world 3, redlock 3)
# button: "Require a majority" fix

scenario "Redlock without a majority"
protocol redlock with bug two-suffice
nodes 5
seed 6
latency 20ms..40ms
set client-timeout 150ms
set ttl 2s
set work 600ms
client c1
client c2

drop c1->n3 set #1
drop c1->n4 set #1
drop c1->n5 set #1
drop c2->n1 set #1
drop c2->n2 set #1
at 50ms c1 edit file one
at 100ms c2 edit file two
end 1500ms

when hold of c1 say "c1 reaches only n1 and n2, and treats that as the lock." "Its other requests were lost. Two of five is not a majority." # point: n1 n2 # run: buggy 05a4c05a4c
when hold of c2 say "c2 reaches the other instances and takes the lock too." "No instance heard from both clients. Two majorities always share an instance, but smaller groups need not." # run: buggy 05a4c05a4c
when answer of c2 say "c2 overwrites the file, and c1's edit is lost." "Both clients read the empty file before either of them wrote." # run: buggy 05a4c05a4c
when hold of c2 say "c2 reaches three of five instances and gets the lock." "c1 reached only two, which is not a majority." # run: fixed 54d6554d65
when hold of c1 say "c1 gets the lock after c2 has released it." "Requiring a majority made the clients take turns." # run: fixed 54d6554d65

expect violated one holder at a time
expect violated no update is lost
expect violated linearizable
