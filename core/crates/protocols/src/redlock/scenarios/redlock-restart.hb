# chapter: Locks, leases and fencing
# position: 1764
# summary: An instance that forgets its keys when it restarts can be counted in two majorities.
# keywords: Redlock, Redis, crash recovery, persistence, fsync, delayed restart, quorum intersection
# digest: 786824385f94f269 (world 3, redlock 3)
# button: "Keep keys on disk" fix

scenario "Redlock and a restart without persistence"
protocol redlock with bug forget-locks
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 150ms
set ttl 2s
set work 600ms
client c1
client c2

drop c1->n3 set #1
drop c2->n1 set #1
at 50ms c1 edit file one
at 300ms kill n2
at 310ms restart n2
at 350ms c2 edit file two
end 1500ms

when hold of c1 say "n1 and n2 reply OK, so c1 holds the lock." "Two of three is a majority. c1's request to n3 was lost." # run: both 65a044f13b 63837c196e
when kill of n2 say "n2's process dies and restarts without c1's key." "This instance keeps its keys only in memory." # point: n2 # run: buggy 65a049fdd0
when kill of n2 say "n2's process dies and restarts." "It recovers c1's key from its disk." # run: fixed 638376fbf0
when hold of c2 say "n2 and n3 reply OK to c2, so both clients hold the lock." "Both majorities include n2, but that only helps if n2 remembers its first reply." # point: n2 # run: buggy 65a0465a04
when answer of c2 say "c2 overwrites the file, and c1's edit is lost." "An instance must either sync its keys to disk or stay down until all of them have expired." # run: buggy 65a0465a04
when fail of c2 say "n2 still has c1's key, so c2 does not get a majority." "Any two majorities share an instance, and that instance refuses the second client." # run: fixed 6383763837
when hold of c2 say "c1 has released the lock, and now c2 gets it." "The restart did no harm, because n2 had synced the key before it replied." # run: fixed 6383763837

expect violated one holder at a time
expect violated no update is lost
expect violated linearizable
