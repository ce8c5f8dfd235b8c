# chapter: Locks, leases and fencing
# position: 1644
# summary: Two clients claim the same username, and an atomic compare-and-set gives it to exactly one of them.
# keywords: uniqueness constraint, compare-and-set, CAS, atomic operation, consensus, linearizability, linearizable
# digest: 185615c0a225a4fa (world 3, lock 3)
# button: "Check first, then write" set claims check-then-put

scenario "Unique names with compare-and-set"
protocol lock
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 5s
client c1 at n1
client c2 at n1

at 10ms timeout n1
at 200ms c1 claim ann first
at 210ms c2 claim ann second
end 1s

when leader say "n1, n2 and n3 keep a register of usernames." "Each name may have only one owner. This is called a uniqueness constraint." # run: this 52ad316486
when request of c1 say "c1 claims the name “ann”, and c2 is about to do the same." "Each claim is one compare-and-set: take the name only if it is still free." # run: this 52ad3bc3ad
when claim of n1 say "c2's claim comes first in the Raft log, so it wins." "The check and the write are a single log entry, so no other claim can come between them." # run: this 52ad352ad3
when answer of c2 say "c2 is told that it owns the name." "Every server applies the claims in the same order, so they all agree on the winner." # point: owner # run: this 52ad352ad3
when answer of c1 say "c1 is told that the name is taken." "A linearizable compare-and-set is enough to enforce uniqueness. No lock is needed." # run: this 52ad352ad3

expect answered 2
expect linearizable
