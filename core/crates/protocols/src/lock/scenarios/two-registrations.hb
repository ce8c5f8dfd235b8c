# chapter: Locks, leases and fencing
# position: 1652
# summary: Two clients both find a username free and then both register it, because the check and the write are separate steps.
# keywords: uniqueness constraint, race condition, check-then-act, time-of-check to time-of-use, TOCTOU, linearizability, linearizable
# digest: d9fea50e0c3ab88c (world 3, lock 3)
# button: "Use compare-and-set" set claims cas

scenario "A check-then-act race"
protocol lock
nodes 3
seed 6
latency 20ms..40ms
set claims check-then-put
set client-timeout 5s
client c1 at n1
client c2 at n1

at 10ms timeout n1
at 200ms c1 claim ann first
at 210ms c2 claim ann second
end 1s

when leader say "n1, n2 and n3 keep a register of usernames." "Each name may have only one owner. This is called a uniqueness constraint." # run: this 7aa6f0645e
when request of c1 say "c1 checks whether the name “ann” is free." "If it is, c1 will register it with a second request. c2 is about to do the same." # run: this 7aa6f236b3
when claim of n1 say "Both clients found the name free, so both register it." "Each request went through consensus, but nothing made a client's check and write one atomic step." # run: this 7aa6f7aa6f
when answer of c2 say "c2 is told that it owns the name." "c1's write comes later in the log, and replaces c2's." # run: this 7aa6f7aa6f
when answer of c1 say "c1 is also told that it owns the name." "Its check was out of date by the time it wrote. A single compare-and-set would have had only one winner." # point: c1 c2 # run: this 7aa6f7aa6f

expect answered 2
expect violated linearizable
