# chapter: Locks, leases and fencing
# position: 1556
# summary: If locks never expire, a client that crashes while it holds one blocks every other client.
# keywords: distributed lock, lease, client crash, liveness, lock timeout, orphaned lock
# digest: 41f79d8f63848ae2 (world 3, lock 3)
# button: "Let locks expire" set leases on

scenario "A lock holder crashes"
protocol lock
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 500ms
set client-tries 5
set leases off
client c1 at n1
client c2 at n1

at 10ms timeout n1
at 200ms c1 edit file one
at 600ms c2 edit file two
end 4s

when work of c1: crash c1
when hold of c1 say "c1 gets a lock that never expires." "Leases are turned off, so the lock stays with c1 until c1 releases it." # point: holder # run: this 901243fdd9
when crash of c1 say "c1 crashes while it holds the lock." "Only the holder may release a lock, and c1 will never send another message." # run: this 901243fdd9
when queue of n1 say "c2 asks for the lock and has to wait for c1." "The service cannot tell whether c1 has crashed or is only slow, so it cannot safely take the lock away." # run: this 9012490124
when give-up of c2 say "c2 gives up. No one will ever get this lock again." "This is why real locks expire. A lock with a time limit is called a lease." # point: holder # run: this 9012490124

expect answered 0
expect one holder at a time
