# chapter: Locks, leases and fencing
# position: 1708
# summary: A client must time its lease from when it sent the request, because the grant may be delayed.
# keywords: lease, message delay, network delay, mutual exclusion
# digest: 6413fe4e071e626d (world 3, lock 3)
# button: "Count from the request" fix

scenario "A lease timed from a delayed grant"
protocol lock with bug lease-from-answer
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 5s
set lease 600ms
set work 600ms
set first-token 33
client c1 at n1
client c2 at n1

delay n1->c1 grant #1 by 400ms
at 10ms timeout n1
at 200ms c1 edit file one
at 300ms c2 edit file two
end 2s

when grant of n1 say "n1 grants c1 a 600 ms lease and starts its countdown." "The grant is delayed in the network for an extra 400 ms." # run: both a61b4a61b4 7a66e7a66e
when hold of c1 say "The grant arrives, and c1 starts counting 600 ms from now." "c1 does not know that n1 has already been counting for more than 400 ms." # run: buggy a61b4a61b4
when hold of c1 say "The grant arrives, but c1's lease is almost over." "c1 counts the 600 ms from the moment it asked for the lock." # run: fixed 7a66e7a66e
when expire say "The lease expires at n1, but c1 thinks it has time left." "A lease is only safe if it ends for the holder before it ends for the service." # run: buggy a61b4a61b4
when expire say "The lease expires at n1. By c1's count it ended earlier." "c1 asked before n1 granted, so c1's countdown always finishes first." # run: fixed 7a66e7a66e
when hold of c2 say "c2 gets the lock while c1 still trusts its own lease." "c1 should have counted from when it sent its request, which is always before the service starts counting." # point: c1-file c2-file # run: buggy a61b4a61b4
when hold of c2 say "c2 gets the lock and has the only valid lease." "The delay shortened c1's lease, but it did not make the two overlap." # run: fixed 7a66e7a66e

expect violated one holder at a time
