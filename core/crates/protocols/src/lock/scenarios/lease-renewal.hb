# chapter: Locks, leases and fencing
# position: 1564
# summary: A client keeps a short lease alive by renewing it for as long as its work takes.
# keywords: lease, lease renewal, keep-alive, heartbeat, time to live, TTL, lock timeout, session
# digest: d9a965034401c9ce (world 3, lock 3)
# button: "Stop renewing the lease" set keep-alive off
# button: "Crash c1" crash c1

scenario "Leases and renewal"
protocol lock
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 200ms
set lease 600ms
set work 800ms
set keep-alive on
client c1 at n1
client c2 at n1

at 10ms timeout n1
at 200ms c1 edit file one
at 400ms c2 edit file two
end 3500ms

when hold of c1 say "c1 gets the lock as a lease of 600 ms." "A lease is a lock that expires. If c1 crashes, the others have to wait only until its time is up." # run: this dc1830d1ef
when queue of n1 say "c2 asks for the lock and has to wait." "The service will not grant the lock again until c1 releases it or the lease expires." # run: this dc183dc183
when renew of n1 say "c1 is still working, so it has its lease renewed." "The countdown starts again at 600 ms. c1 asks every 200 ms, so one lost request does no harm." # run: this dc183dc183
at 1s say "The first 600 ms have passed, and c1 still has the lock." "With renewal, a lease can be much shorter than the work that it protects." # point: holder # run: this dc183dc183
when answer of c1 say "c1 finishes its edit and releases the lock." "Releasing the lock saves c2 from waiting for the lease to expire." # run: this dc183dc183
when hold of c2 say "c2 gets a lease of its own." "The two leases do not overlap, so the clients never work on the file at the same time." # run: this dc183dc183
when answer of c2 say "c2 finishes, and the file contains “{value}”." "No lease expired, because each holder kept renewing it until the work was done." # run: this dc183dc183

expect answered 2
expect s1 file one two
expect one holder at a time
expect no update is lost
expect linearizable
