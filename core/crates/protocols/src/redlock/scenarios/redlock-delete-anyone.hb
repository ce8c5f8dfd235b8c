# chapter: Locks, leases and fencing
# position: 1790
# summary: Why every client sets a value of its own, and deletes only that.
# keywords: Redlock, lock ownership, time to live, mutual exclusion
# digest: a209b6c983c49e65 (world 3, redlock 3)

scenario "Deleted in good faith"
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
when hold of c1 say "c1 has the lock and stands still." # run: both ed41bf7583 7a3ee5094c
when hold of c2 say "The lock has run out. c2 has it." # run: both ed41b0accb 7a3ee3c530
when resume of c1 say "c1 wakes up, sees that it is late, and deletes its lock." "On every instance, whatever stands there by now." # run: buggy ed41b0accb
when hold of c3 say "c3 finds the lock free, and c2 relies on it." "The random value is there for this: delete the key only if it is one's own." # run: buggy ed41bed41b
when resume of c1 say "c1 wakes up, sees that it is late, and tries to delete its lock." "Each instance only deletes a lock that holds c1's random value, so c2 keeps its lock." # run: fixed 7a3ee3c530
when hold of c3 say "c3 gets the lock after c2 has finished." # run: fixed 7a3ee7a3ee

expect violated one holder at a time
expect violated no update is lost
expect violated linearizable
