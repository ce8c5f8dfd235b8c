# chapter: Locks, leases and fencing
# position: 1710
# summary: Why a leader asks a majority before it renews a lease.
# keywords: lease renewal, stale leader, partition, read index
# digest: fbbdce68aaea70dd (world 3, lock 3)

scenario "Renewed by an old leader"
protocol lock with bug renew-unconfirmed
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 200ms
set lease 600ms
set keep-alive on
set first-token 33
client c1 at n1
client c2 at n2

at 10ms timeout n1
at 200ms c1 edit file one
at 420ms partition n1 c1 | n2 n3 s1 c2
at 440ms timeout n2
at 600ms c2 edit file two
end 2s

when hold of c1 say "c1 has the lock and keeps it alive: it asks for more time, often." # run: both e8fb5afe04 fb792e909b
when partition say "n1 and c1 are cut off from the others." # run: both e8fb56f399 fb79289edb
when leader of n2 say "n2 leads now. It lets c1's lease run out before it gives the lock away." "A whole lease from now on: n1 may have renewed it until just before." # run: both e8fb5f5260 fb79264793
when renew of n1 say "n1 believes that it leads, and renews." "It asks nobody. So it can do that for ever." # run: buggy e8fb5e8fb5
when expire of n2 say "n2 has waited long enough." # run: both e8fb5e8fb5 fb792fb792
when hold of c2 say "c2 has the lock from n2, and c1 has it from n1." "A renewal is a promise like a grant: only who still has a majority may make it." # run: buggy e8fb5e8fb5
at 620ms say "n1 cannot reach a majority, so it does not renew c1's lease." # run: fixed fb792fb792
when hold of c2 say "c2 gets the lock. c1's lease has run out by now." "A renewal needs a majority, just like a grant." # run: fixed fb792fb792

expect violated one holder at a time
