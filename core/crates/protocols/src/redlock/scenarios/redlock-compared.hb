# chapter: Locks, leases and fencing
# position: 1628
# summary: Storage can reject a stale write without fencing tokens, by checking that the file has not changed since it was read.
# keywords: Redlock, compare-and-set, CAS, conditional write, optimistic concurrency control, process pause, lost update
# digest: 069389ff551ce0e4 (world 3, redlock 3)
# button: "Leave out the pause" remove when check

scenario "Redlock with compare-and-set"
protocol redlock
nodes 5
seed 6
latency 20ms..40ms
set client-timeout 150ms
set ttl 500ms
set store versions
client c1
client c2

at 50ms c1 edit file one
at 800ms c2 edit file two
end 3s

when check of c1: pause c1 for 1200ms
when hold of c1 say "c1 gets a majority, with keys that live for 500 ms." "Storage uses compare-and-set: it accepts a write only if the file is still at the version that the client read." # run: this 0ded29226c
when pause of c1 say "c1 finds its lock valid, then pauses before it writes." "It has read version 0 of the file, and its write will say so." # run: this 0ded29226c
when answer of c2 say "c1's keys expired, so c2 has locked and edited the file." "The file now contains “{value}” and is at version 1." # run: this 0ded20ded2
when resume of c1 say "c1 wakes up and sends its write, based on version 0." "Redlock's random values have no order, so they cannot tell storage which holder is newer." # run: this 0ded20ded2
when conflict of s1 say "Storage rejects the write, because the file has changed." "Comparing versions needs no token, and no help from the lock." # point: version # run: this 0ded20ded2
when answer of c1 say "c1 starts over, and the file ends up as “{value}”." "Compare-and-set kept the data safe. The lock only makes conflicts and wasted work less likely." # run: this 0ded20ded2

expect answered 2
expect s1 file two one
expect one holder at a time
expect no update is lost
expect linearizable
