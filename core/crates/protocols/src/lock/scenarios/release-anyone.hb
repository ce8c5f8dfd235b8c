# chapter: Locks, leases and fencing
# position: 1724
# summary: A late release frees the next holder's lock, unless the service checks which grant it refers to.
# keywords: lock ownership, unlock, lease, process pause, mutual exclusion
# digest: 8bb9fbc3abbb6c71 (world 3, lock 3)
# button: "Check who releases" fix

scenario "Releasing another client's lock"
protocol lock with bug release-anyone
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 200ms
set lease 600ms
set work 400ms
set first-token 33
client c1 at n1
client c2 at n1
client c3 at n1

at 10ms timeout n1
at 200ms c1 edit file one
at 300ms c2 edit file two
at 1s c3 edit file three
end 2s

when work of c1: pause c1 for 700ms
when hold of c1 say "c1 gets the lock as a lease of 600 ms." "It will read the file and then pause for longer than its lease." # run: both c3bfbc98b2 ad94ee07d5
when hold of c2 say "c1's lease has expired, and c2 gets the lock." "c3 is waiting for the same lock." # run: both c3bfbc3bfb ad94ead94e
when resume of c1 say "c1 wakes up, finds its lease expired and sends a release." "c1 is only cleaning up, but the lock now belongs to c2." # run: both c3bfbc3bfb ad94ead94e
when release say "n1 frees the lock without checking who holds it." "c2 is not told, and carries on with its edit." # run: buggy c3bfbc3bfb
when hold of c3 say "c3 gets the lock while c2's lease is still valid." "A release must name the grant that it ends, so that the service can ignore a late one." # point: c2-file c3-file # run: buggy c3bfbc3bfb
at 1250ms say "n1 has ignored the release, which names an earlier grant." "c2 keeps the lock, and c3 keeps waiting." # run: fixed ad94ead94e
when hold of c3 say "c3 gets the lock after c2 has finished." "Only the current holder was able to release the lock." # run: fixed ad94ead94e

expect violated one holder at a time
