# chapter: Locks, leases and fencing
# position: 1780
# summary: Why a lock of a majority must survive the restart of each machine.
# keywords: Redlock, crash recovery, persistence, quorum intersection
# digest: 786824385f94f269 (world 3, redlock 3)

scenario "An instance that comes back empty"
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

when hold of c1 say "n1 and n2 said yes: c1 has the lock." # run: both 65a044f13b 63837c196e
when kill of n2 say "n2's process dies and starts again. Its locks were in memory." # run: buggy 65a049fdd0
when hold of c2 say "n2 says yes again, and n3 does: c2 has a majority, too." "A majority holds only as long as nobody in it forgets." # run: buggy 65a0465a04
when kill of n2 say "n2's process dies and restarts. Its locks are on disk." # run: fixed 638376fbf0
when fail of c2 say "n2 still holds c1's lock, so c2 does not get a majority." # run: fixed 6383763837
when hold of c2 say "c1 has released the lock, and now c2 gets it." # run: fixed 6383763837

expect violated one holder at a time
expect violated no update is lost
expect violated linearizable
