# chapter: Locks, leases and fencing
# position: 1620
# summary: Even with perfect clocks, a client that pauses just before its write can overwrite the next holder's edit.
# keywords: Redlock, Redis, process pause, GC pause, garbage collection, fencing token, lost update
# digest: 05100599d96e4ced (world 3, redlock 3)
# button: "Check versions in storage" set store versions
# button: "Leave out the pause" remove when check

scenario "Redlock and a process pause"
protocol redlock
nodes 5
seed 6
latency 20ms..40ms
set client-timeout 150ms
set ttl 500ms
client c1
client c2

at 50ms c1 edit file one
at 800ms c2 edit file two
end 2s

when check of c1: pause c1 for 1200ms
when hold of c1 say "c1 gets a majority, with keys that live for 500 ms." "It follows the algorithm exactly, and subtracts the time that the replies took." # run: this 620fdc55d9
when pause of c1 say "c1 finds its lock valid, then pauses before it writes." "A process can be paused between any two instructions, for example by garbage collection." # run: this 620fdc55d9
when hold of c2 say "c1's keys have expired, and c2 gets the lock." "Every clock is correct, and every instance has done what it should." # run: this 620fd620fd
when answer of c2 say "c2 finishes, and the file contains “{value}”." "c1 is still paused, with its write ready to send." # run: this 620fd620fd
when resume of c1 say "c1 wakes up after its check and sends the write." "Redlock gives it no fencing token, so storage cannot tell that the write is stale." # run: this 620fd620fd
when answer of c1 say "Storage accepts c1's write, and c2's edit is lost." "Any lock that expires has this problem. Only a check in storage can stop a late write." # point: contents # run: this 620fd620fd

expect answered 2
expect one holder at a time
expect violated no update is lost
expect violated linearizable
