# chapter: Locks, leases and fencing
# position: 1740
# summary: A new leader must wait out every existing lease, because only the old leader knew when each one ends.
# keywords: lease, failover, leader election, mutual exclusion, etcd
# digest: 96e72f82021f4c08 (world 3, lock 3)
# button: "Restart leases on failover" fix

scenario "Leases across a failover"
protocol lock with bug expire-at-failover
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 200ms
set lease 2s
set work 900ms
set first-token 33
client c1 at n1
client c2 at n2

at 10ms timeout n1
at 200ms c1 edit file one
at 500ms crash n1
at 510ms timeout n2
at 620ms c2 edit file two
end 2s

when hold of c1 say "c1 gets the lock as a lease of 2 seconds." "The grant is in the replicated log, but only the leader, n1, runs the countdown." # run: both 005cc7f2ec 4a5ea0eaeb
when crash of n1 say "n1 crashes, and the lease's countdown is lost with it." "n2 and n3 know that c1 holds the lock, but not for how much longer." # run: both 005cc0ca49 4a5eaec885
when expire say "n2 becomes leader and treats c1's lease as expired." "By c1's clock, the lease still has more than a second to run." # run: buggy 005cc364fb
when leader of n2 say "n2 becomes leader and restarts the 2-second countdown." "n2 cannot know how much of the lease is left, so it assumes that all of it is." # run: fixed 4a5ea7402e
when answer of c1 say "c1 finishes its edit and releases the lock." "The failover did not interrupt its work." # run: fixed 4a5ea4a5ea
when hold of c2 say "c2 gets the lock while c1 still trusts its own lease." "A new leader must let every lease run for its full length again." # point: c1-file c2-file # run: buggy 005cc005cc
when hold of c2 say "Only now does c2 get the lock." "A failover can make a lease last longer, but it must never cut one short." # run: fixed 4a5ea4a5ea

expect violated one holder at a time
