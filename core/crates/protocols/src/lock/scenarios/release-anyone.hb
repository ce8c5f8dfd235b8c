# chapter: Locks, leases and fencing
# position: 1700
# summary: Why who gives a lock back has to say which grant it means.
# keywords: lock ownership, delayed message, mutual exclusion
# digest: 8bb9fbc3abbb6c71 (world 3, lock 3)

scenario "Somebody else's lock, given back"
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
when hold of c1 say "c1 has the lock and will stand still for too long." # run: both c3bfbc98b2 ad94ee07d5
when hold of c2 say "The lease has run out. c2 has the lock." # run: both c3bfbc3bfb ad94ead94e
when resume of c1 say "c1 wakes up, sees that it is late, and gives the lock back." "Well meant. But it is c2's." # run: buggy c3bfbc3bfb
when release say "n1 doesn't ask whose it is: the lock is free." # run: buggy c3bfbc3bfb
when hold of c3 say "c3 has it, and c2 has it." "Who gives a lock back has to say which grant it means: that is what its token is for." # run: buggy c3bfbc3bfb
when resume of c1 say "c1 wakes up, sees that its lease is over, and releases the lock." # run: fixed ad94ead94e
at 1250ms say "n1 ignores the release, because c1's token is not the current one." "c2 keeps the lock, and c3 keeps waiting." # run: fixed ad94ead94e
when hold of c3 say "c3 gets the lock after c2 has finished." # run: fixed ad94ead94e

expect violated one holder at a time
