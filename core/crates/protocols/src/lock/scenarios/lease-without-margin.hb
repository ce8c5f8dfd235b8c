# chapter: Locks, leases and fencing
# position: 1716
# summary: A client with a slow clock trusts its lease for too long, unless it leaves a safety margin for drift.
# keywords: lease, clock drift, drift bound, safety margin, mutual exclusion
# digest: 6346454ca53be983 (world 3, lock 3)
# button: "Allow for clock drift" fix

scenario "A lease and clock drift"
protocol lock with bug lease-without-margin
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 200ms
set lease 600ms
set work 600ms
set clock-drift-bound 1000000
set first-token 33
client c1 at n1
client c2 at n1

at 1ms drift c1 -500000ppm
at 10ms timeout n1
at 200ms c1 edit file one
at 300ms c2 edit file two
end 2s

when drift say "c1's clock starts running at half speed." "Real drift is far smaller, but this system is configured to tolerate one clock running twice as fast as another." # run: both 1253eb8cb4 209ded2e18
when hold of c1 say "c1 gets a 600 ms lease and trusts it for the full time." "On c1's slow clock, 600 ms take 1.2 seconds to pass." # run: buggy 1253e1253e
when hold of c1 say "c1 gets a 600 ms lease, but trusts it for only 300 ms." "The margin allows for n1's clock running twice as fast as c1's." # run: fixed 209de209de
when expire say "The lease expires at n1, but c1 thinks it has time left." "c1 has counted less than 400 ms since it asked for the lock." # run: buggy 1253e1253e
when expire say "The lease expires at n1. By c1's count it ended earlier." "Even on c1's slow clock, 300 ms have passed." # run: fixed 209de209de
when hold of c2 say "c2 gets the lock while c1 still trusts its own lease." "A holder must shorten its lease by the largest drift that the system is meant to tolerate." # point: c1-file c2-file # run: buggy 1253e1253e
when hold of c2 say "c2 gets the lock and has the only valid lease." "The margin works as long as the real drift stays within the assumed bound." # run: fixed 209de209de

expect violated one holder at a time
