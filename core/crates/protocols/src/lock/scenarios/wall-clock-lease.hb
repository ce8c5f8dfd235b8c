# chapter: Locks, leases and fencing
# position: 1670
# summary: Why leases are counted by a clock that nobody sets.
# keywords: lease, wall clock, monotonic clock, clock jump
# digest: dbe85b05f589ab39 (world 3, lock 3)

scenario "A lease by a clock that is set"
protocol lock with bug wall-clock-lease
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 200ms
set lease 2s
set work 600ms
set first-token 33
client c1 at n1
client c2 at n1

at 10ms timeout n1
at 200ms c1 edit file one
at 600ms step n1 by 10s
at 620ms c2 edit file two
end 2s

when hold of c1 say "c1 has a lease of two seconds. n1 counts them by the time of day." # run: buggy 2f81ce168b
when step of n1 say "Somebody sets n1's clock: ten seconds ahead." "A leap of the time server, a hand that corrects it. It happens." # run: both 2f81c1bd37 875c6418ce
when expire say "For n1 the lease is over, after a quarter of a second." # run: buggy 2f81c1bd37
when hold of c2 say "c2 has the lock, and c1 relies on it for more than a second yet." "Only tokens keep them apart now. Leases need a clock that nobody sets." # run: buggy 2f81c2f81c
when hold of c1 say "c1 has a two-second lease, which n1 times with a monotonic clock." # run: fixed 875c694abf
at 740ms say "The lease continues, and c2 has to wait." "Setting the wall clock does not move the monotonic clock." # run: fixed 875c6875c6
when hold of c2 say "c1 has released the lock, and now c2 gets it." # run: fixed 875c6875c6

expect violated one holder at a time
