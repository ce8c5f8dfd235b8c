# chapter: Locks, leases and fencing
# position: 1770
# summary: Why the time that it took to get a lock has to be taken off it.
# keywords: Redlock, time to live, process pause, lock validity
# digest: c190122821c456d7 (world 3, redlock 3)

scenario "Answers from before the pause"
protocol redlock with bug ignore-elapsed
nodes 5
seed 6
latency 20ms..40ms
set client-timeout 2s
set ttl 500ms
set work 300ms
client c1
client c2

at 50ms c1 edit file one
at 60ms pause c1 for 900ms
at 700ms c2 edit file two
end 2s

when request of c1 say "c1 asks all five for the lock." # run: both 46b7d9a5bf b3377bfd79
when pause of c1 say "The answers are under way. c1 stands still, and they wait for it." # run: both 46b7d664f7 b3377460f7
when hold of c2 say "At all five the lock has run out. c2 has it." # run: both 46b7d46b7d b3377b3377
when hold of c1 say "c1 wakes up, finds five yeses, and counts from now: two holders." "The answers are as old as the pause was long. That time has to be taken off." # run: buggy 46b7d46b7d
when resume of c1 say "c1 wakes up and finds five grants, but it does not take the lock." "It subtracts the time since it asked, and nothing is left of the 500 ms." # run: fixed b3377b3377
when answer of c2 say "c2 finishes its write as the only holder." # run: fixed b3377b3377

expect violated one holder at a time
expect violated no update is lost
expect violated linearizable
