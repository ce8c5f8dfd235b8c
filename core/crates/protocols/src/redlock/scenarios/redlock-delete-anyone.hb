# chapter: Locks, leases and fencing
# position: 1772
# summary: A slow client deletes the next holder's keys, unless each instance checks whose value the key holds.
# keywords: Redlock, Redis, lock ownership, unlock, time to live, TTL, mutual exclusion
# digest: a209b6c983c49e65 (world 3, redlock 3)
# button: "Delete only its own key" fix

scenario "Redlock and deleting another client's key"
protocol redlock with bug delete-anyone
nodes 5
seed 6
latency 20ms..40ms
set client-timeout 150ms
set ttl 500ms
set work 250ms
client c1
client c2
client c3

at 50ms c1 edit file one
at 800ms c2 edit file two
at 905ms c3 edit file three
end 2s

when work of c1: pause c1 for 700ms
when hold of c1 say "c1 gets a majority, with keys that live for 500 ms." "It will read the file and then pause for longer than that." # run: both ed41bf7583 7a3ee5094c
when hold of c2 say "c1's keys have expired, and c2 gets the lock." "The key has the same name as before, but it now holds c2's value." # run: both ed41b0accb 7a3ee3c530
when resume of c1 say "c1 wakes up, finds its lock expired and deletes the key." "The instances do not check whose key it is, so they delete c2's." # run: buggy ed41b0accb
when resume of c1 say "c1 wakes up, finds its lock expired and sends a delete." "An instance deletes the key only if it holds c1's value, so c2 keeps its lock." # run: fixed 7a3ee3c530
when hold of c3 say "c3 finds the lock free while c2 is still using it." "This is why each client stores a unique value, and deletes the key only if that value is still there." # point: c2 c3 # run: buggy ed41bed41b
when answer of c3 say "c3 overwrites the file, and c2's edit is lost." "c2 and c3 both did everything right. c1's late delete let them overlap." # run: buggy ed41bed41b
when hold of c3 say "c3 gets the lock after c2 has finished." "Only the current holder was able to delete its keys." # run: fixed 7a3ee7a3ee

expect violated one holder at a time
expect violated no update is lost
expect violated linearizable
