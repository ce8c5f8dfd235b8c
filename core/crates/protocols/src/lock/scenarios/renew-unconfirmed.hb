# chapter: Locks, leases and fencing
# position: 1732
# summary: A leader that is cut off by a partition keeps renewing a lease that its successor has already expired.
# keywords: lease renewal, keep-alive, stale leader, network partition, split brain, read index, etcd
# digest: fbbdce68aaea70dd (world 3, lock 3)
# button: "Ask a majority to renew" fix
# button: "Heal the network" heal

scenario "A stale leader renews a lease"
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

when hold of c1 say "c1 gets a 600 ms lease from the leader, n1." "It will ask n1 to renew the lease every 200 ms." # run: both e8fb5afe04 fb792e909b
when partition say "A partition cuts n1 and c1 off from everyone else." "n1 no longer has a majority, but it still thinks that it is the leader." # run: both e8fb56f399 fb79289edb
when leader of n2 say "n2 becomes leader and waits a full 600 ms for c1's lease." "n1 may have renewed the lease just before it lost its majority." # run: both e8fb5f5260 fb79264793
when renew of n1 say "n1 renews c1's lease without asking the other servers." "It never finds out that it has been replaced, so it can keep renewing forever." # run: buggy e8fb5e8fb5
at 620ms say "n1 cannot reach a majority, so it does not renew the lease." "Before each renewal, a leader must confirm with a majority that it still leads." # run: fixed fb792fb792
when expire of n2 say "n2 has received no renewal, so it expires c1's lease." "This is safe only if n1 has stopped renewing it." # run: both e8fb5e8fb5 fb792fb792
when hold of c2 say "c2 gets a lease from n2, while c1 still has one from n1." "A renewal makes the same promise as a grant, so it also needs a majority." # point: c1-file c2-file # run: buggy e8fb5e8fb5
when hold of c2 say "c2 gets the lock and has the only valid lease." "Without a renewal, c1's lease has also expired by c1's own clock." # run: fixed fb792fb792

expect violated one holder at a time
